import type { ShareGroupConfig } from "../config/share-group-config.ts";
import type { Partition } from "../partition/partition.ts";

/** Returns the offset at which a group without a stored start offset begins. */
export async function resetOffset(
  partition: Partition,
  reset: ShareGroupConfig["autoOffsetReset"],
  nowMs: number,
): Promise<number> {
  if (reset === "earliest") return partition.log.logStartOffset;
  const latest = partition.highWatermark;
  if (reset === "latest") return latest;
  const timestampMs = Math.max(0, nowMs - reset.durationMs);
  const found = await partition.lookUp((log) => log.offsetForTimestamp(timestampMs));
  return Math.min(found?.offset ?? latest, latest);
}
