import type { RecordBatch } from "@naru/protocol";

/** The header fields that a leader sets on appended batches. Follower appends have no stamp. */
export interface LeaderHeaderFields {
  readonly leaderEpoch: number;
  /** The LogAppendTime timestamp, or undefined to keep the producer's timestamps. */
  readonly appendTimeMs: number | undefined;
  /** The largest record timestamp, used to correct the header's maxTimestamp. */
  readonly maxTimestamp: number | undefined;
}

/** Sets the base offset, the leader epoch and the timestamp in a batch's header, in place. */
export function stampBatch(
  batch: RecordBatch,
  baseOffset: number,
  stamp: LeaderHeaderFields,
): void {
  const { leaderEpoch, appendTimeMs, maxTimestamp } = stamp;
  batch.baseOffset = baseOffset;
  batch.partitionLeaderEpoch = leaderEpoch;

  if (appendTimeMs !== undefined) batch.setLogAppendTime(appendTimeMs);
  else if (maxTimestamp !== undefined && !hasCreateTime(batch, maxTimestamp)) {
    // Like Kafka, correct a wrong maxTimestamp in the producer's header.
    batch.setMaxTimestamp("CreateTime", maxTimestamp);
  }
}

/** Returns whether the header already has the type CreateTime and the given maxTimestamp. */
function hasCreateTime(batch: RecordBatch, maxTimestamp: number): boolean {
  return batch.timestampType === "CreateTime" && batch.maxTimestamp === maxTimestamp;
}
