import {
  hasCommittedRecords,
  ToolAdmin,
  type Cluster,
  type TopicPartition,
} from "@naru/client/tools";
import { nameOf } from "../name-of.ts";

const POLL_MS = 250;

/** A partition in which committed records follow an open transaction, and so cannot be read yet. */
interface BlockedPartition extends TopicPartition {
  readonly lastStableOffset: number;
  readonly highWatermark: number;
}

interface BlockedSearch {
  readonly topic: string;
  readonly partitions: readonly number[];
  /** Maximum wait for the transactions to end. */
  readonly waitMs: number;
  readonly signal: AbortSignal;
}

/** Returns the partitions that are blocked now, and still hide the same records after the wait. */
export async function findBlockedPartitions(
  cluster: Cluster,
  { topic, partitions, waitMs, signal }: BlockedSearch,
): Promise<BlockedPartition[]> {
  const { clock } = cluster.runtime;
  const admin = new ToolAdmin(cluster);
  const highWatermarks = await admin.listOffsets(topic, "latest");
  const deadlineMs = clock.monotonicMs() + waitMs;

  // The offset from which each partition was found to be blocked, so that it is read only once.
  const scanned = new Map<number, number>();
  for (let candidates = partitions; ; await clock.after(POLL_MS)) {
    const stable = await admin.listOffsets(topic, "latest", { isolationLevel: "read_committed" });
    const blocked: BlockedPartition[] = [];
    for (const partition of candidates) {
      const lastStableOffset = stable.get(partition)!;
      const highWatermark = highWatermarks.get(partition)!;
      const range = { topic, partition, lastStableOffset, highWatermark };
      const isKnown = scanned.get(partition) === lastStableOffset;
      if (!isKnown && !(await hasCommittedRecords(cluster, range))) continue;

      scanned.set(partition, lastStableOffset);
      blocked.push(range);
    }

    if (blocked.length === 0 || signal.aborted || clock.monotonicMs() >= deadlineMs) return blocked;
    candidates = blocked.map(({ partition }) => partition);
  }
}

/** Returns the message for a blocked partition. */
export function blockedText(blocked: BlockedPartition): string {
  return (
    `${nameOf(blocked)}: a transaction is open at offset ${blocked.lastStableOffset}, so the committed ` +
    "records after it cannot be read yet. Run 'naru transaction list' to find it."
  );
}
