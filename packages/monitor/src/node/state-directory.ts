import { createHash } from "node:crypto";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { PRIVATE_FILE_MODE } from "@naru/runtime/node";

/**
 * Returns a cluster's history file in the user's state directory. The cluster id last seen at each
 * address is stored there, so that a monitor that starts during an outage finds its history and
 * alerts.
 */
export function historyFileOf(
  clusterId: string | null,
  bootstrapServers: string,
): string | undefined {
  const directory = path.join(stateDirectory(), "naru");
  const clusterIdFile = path.join(
    directory,
    `cluster-at-${createHash("sha256").update(bootstrapServers).digest("hex").slice(0, 16)}`,
  );

  let id = clusterId;
  try {
    if (id === null) {
      id = fs.readFileSync(clusterIdFile, "utf8");
    } else {
      fs.mkdirSync(directory, { recursive: true, mode: 0o700 });
      fs.writeFileSync(clusterIdFile, id, { mode: PRIVATE_FILE_MODE });
    }
  } catch {
    // No id is stored yet, or the directory is not writable, which `HistoryFile` reports.
  }

  // The id comes from a broker, so sanitize it to prevent path traversal.
  return id === null ? undefined : path.join(directory, `lag-${id.replace(/[^\w-]/g, "_")}.sqlite`);
}

function stateDirectory(): string {
  const configured = process.env["XDG_STATE_HOME"] || process.env["LOCALAPPDATA"];
  if (configured) return configured;
  return path.join(
    homeDirectory(),
    process.platform === "darwin" ? "Library/Application Support" : ".local/state",
  );
}

/** A container's user often has no home directory. */
function homeDirectory(): string {
  try {
    return os.homedir();
  } catch {
    return path.sep;
  }
}
