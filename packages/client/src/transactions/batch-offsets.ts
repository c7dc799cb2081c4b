import { firstAndLastOf } from "../consumer/batch-ends.ts";
import type { ConsumerBatch } from "../consumer/consumer-batch.ts";
import type { OffsetToCommit } from "../consumer/group/group-member.ts";
import type { ConsumerRecord } from "../records/consumer-record.ts";

/**
 * Returns the offset to commit for a batch. Throws if its consumer auto-commits or has no group.
 */
export function batchOffsets({
  topic,
  partition,
  records,
  origin,
}: ConsumerBatch<ConsumerRecord<string, unknown, unknown>>): OffsetToCommit[] {
  if (origin.groupId === null) {
    throw new TypeError(
      "the batch's offsets cannot be committed because its consumer has no groupId. Set " +
        "groupId on the consumer.",
    );
  }
  if (origin.enableAutoCommit) {
    throw new TypeError(
      "the batch's consumer commits offsets automatically, outside the transaction. Set " +
        "its enableAutoCommit to false.",
    );
  }

  const { offset, leaderEpoch } = firstAndLastOf(records).last!;
  return [{ topic, partition, offset: offset + 1, leaderEpoch }];
}
