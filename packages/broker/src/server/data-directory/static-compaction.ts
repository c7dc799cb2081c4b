/**
 * The empty file `naru-compact-by-default` marks a broker whose static `log.cleanup.policy` lacks
 * "delete", so that `naru free-space` does not delete the state in its topics. Apache Kafka ignores
 * the file.
 */
import type { Disk } from "@naru/runtime";
import type { BrokerConfig } from "../../config/broker-config.ts";
import type { DataDirectory } from "./data-directory.ts";

const FILE_NAME = "naru-compact-by-default";

/** Returns whether the static `log.cleanup.policy` of the last start lacked "delete". */
export function hasStaticCompaction(disk: Disk, path: string): boolean {
  return disk.stat(`${path}/${FILE_NAME}`) !== undefined;
}

/** Creates or removes the marker, to match the static configuration. */
export async function recordStaticCompaction(
  disk: Disk,
  directory: Pick<DataDirectory, "path" | "writeOrPostpone">,
  { logCleanupPolicy }: Pick<BrokerConfig, "logCleanupPolicy">,
): Promise<void> {
  const isCompacted = !logCleanupPolicy.includes("delete");
  if (isCompacted === hasStaticCompaction(disk, directory.path)) return;

  if (isCompacted) await directory.writeOrPostpone(FILE_NAME, "");
  else await disk.unlink(`${directory.path}/${FILE_NAME}`);
}
