import type { Logger } from "@naru/runtime";
import { electionOf } from "../metadata/elections.ts";
import { changedPartitions } from "../metadata/metadata-delta.ts";
import type { MetadataDelta, PartitionDelta } from "../metadata/metadata-delta.ts";
import { NO_LEADER } from "../metadata/partition-image.ts";

/**
 * Logs each change of a leader or an ISR. A controller logs all partitions. A broker passes its id,
 * and logs the partitions of which it has a replica.
 */
export function logPartitionChanges(delta: MetadataDelta, logger: Logger, brokerId?: number): void {
  const isSingleNode = brokerId === undefined && delta.image.brokers.size < 2;
  for (const change of changedPartitions(delta)) {
    const { replicas } = change.after;
    // A single node loses and regains leadership of every partition at each restart.
    if (isSingleNode && replicas.length === 1) continue;
    if (brokerId === undefined || replicas.includes(brokerId)) logPartitionChange(change, logger);
  }
}

function logPartitionChange(change: PartitionDelta, logger: Logger): void {
  const { topic, partition, before, after } = change;
  if (before === undefined) return;
  const parts: string[] = [];
  if (before.leader !== after.leader) {
    const [from, to] = [before, after].map(({ leader }) =>
      leader === NO_LEADER ? "none" : leader,
    );
    parts.push(`leader changed from ${from} to ${to} (leader epoch ${after.leaderEpoch})`);
  }
  const [from, to] = [before, after].map(({ isr }) => isr.toSorted((a, b) => a - b).join());
  if (from !== to) parts.push(`ISR changed from [${from}] to [${to}]`);
  if (parts.length === 0) return;
  const line = `${topic.name}-${partition}: ${parts.join(", ")}.`;
  if ((electionOf(change) ?? "clean") === "clean") return logger.info(line);
  logger.warn(
    `${line} This was an unclean leader election: acknowledged records that broker ${after.leader} lacks are lost.`,
  );
}
