import * as fs from "node:fs";
import * as path from "node:path";
import { makePrivateDirectory } from "@naru/runtime/node";

/** An incomplete first start leaves node directories, which would pass for an existing cluster. */
export const MARKER_FILE = "first-start-incomplete";
const MARKER_TEXT =
  "This cluster has never started completely. While this file exists, " +
  "'naru start --brokers' fails unless every broker starts.\n";

/** Returns whether the cluster has never run. A cluster without a directory is always new. */
export function isFirstStart(dataDir: string | undefined, brokerNames: readonly string[]): boolean {
  if (dataDir === undefined || fs.existsSync(path.join(dataDir, MARKER_FILE))) return true;
  return !brokerNames.some((name) => fs.existsSync(path.join(dataDir, name, "meta.properties")));
}

/** Marks the cluster as new before its brokers write anything, because they can be interrupted. */
export function beginFirstStart(dataDir: string | undefined): void {
  if (dataDir === undefined) return;

  makePrivateDirectory(dataDir);
  fs.writeFileSync(path.join(dataDir, MARKER_FILE), MARKER_TEXT);
}

/** Marks the cluster as existing, after all its brokers have started. */
export function completeFirstStart(dataDir: string | undefined): void {
  if (dataDir !== undefined) fs.rmSync(path.join(dataDir, MARKER_FILE), { force: true });
}
