import * as fs from "node:fs";
import * as path from "node:path";

/** A failed first start leaves node directories, which would pass for an existing cluster. */
const MARKER_FILE = "first-start-failed";
const MARKER_TEXT =
  "This cluster has never started completely. While this file exists, " +
  "'naru start --brokers' fails unless every broker starts.\n";

/** Returns whether the cluster has never run. A cluster without a directory is always new. */
export function isFirstStart(dataDir: string | undefined, brokerNames: readonly string[]): boolean {
  if (dataDir === undefined || fs.existsSync(path.join(dataDir, MARKER_FILE))) return true;
  return !brokerNames.some((name) => fs.existsSync(path.join(dataDir, name, "meta.properties")));
}

/** Records the outcome of a first start, so that the start after a failed one is also a first. */
export function recordFirstStart(
  dataDir: string | undefined,
  outcome: "complete" | "failed",
): void {
  if (dataDir === undefined || !fs.existsSync(dataDir)) return;

  const marker = path.join(dataDir, MARKER_FILE);
  if (outcome === "failed") fs.writeFileSync(marker, MARKER_TEXT);
  else fs.rmSync(marker, { force: true });
}
