import type { PartitionRecords } from "./assignment.ts";
import { firstAndLastOf } from "./batch-ends.ts";
import type { ConsumerOrigin } from "./consumer-batch.ts";
import type { ConsumerSettings } from "./consumer-settings.ts";
import type { Membership } from "./membership.ts";

/** Returns the operations by which a transaction commits or rewinds a delivered batch. */
export function originOf(
  { partition, records }: PartitionRecords,
  membership: Membership,
  { groupId, enableAutoCommit }: ConsumerSettings,
): ConsumerOrigin {
  const memberAtDelivery = membership.metadata;
  return {
    groupId,
    enableAutoCommit,
    isOwned: () => !partition.isGone && !partition.isRecreated,
    groupMetadata: () => {
      const member = membership.metadata;
      // A fenced member has no generation before its partitions are reported lost. The coordinator
      // would accept its offsets as an administrative commit.
      return member.generationId < 0 ? memberAtDelivery : member;
    },
    giveBack: () => membership.reader.assignment.unprocessed.rewind(),
    committed: () => {
      partition.commitFloor = firstAndLastOf(records).last!.offset + 1;
      partition.doneUpTo(partition.commitFloor);
    },
  };
}
