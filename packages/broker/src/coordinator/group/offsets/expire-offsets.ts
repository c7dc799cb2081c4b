import type { GroupContext } from "../group-step.ts";
import { timerKeys } from "../group-timer.ts";
import type { Group } from "../group.ts";
import { removeEmptyGroup } from "../remove-empty-group.ts";
import type { CommittedOffset } from "./committed-offset.ts";
import { offsetTombstone } from "./delete-offsets.ts";

/** A pass yields to the event loop after this much work. All 50 shards may run in one iteration. */
const GROUPS_PER_STEP = 200;
const RECORDS_PER_STEP = 20;

/** Schedules the next pass of `expireOffsets`. */
export function armExpiry({ state, step }: GroupContext): void {
  const { offsetsRetentionCheckIntervalMs } = state.config;
  step.armTimer(timerKeys.expireOffsets, offsetsRetentionCheckIntervalMs, {
    kind: "expire-offsets",
  });
}

/**
 * Deletes offsets that are past their retention time, and empty groups that have no offsets left.
 *
 * Retention is measured from the commit time. For a group that had members, it is measured
 * from when the group became empty, so offsets are kept while the group is in use. Offsets of
 * subscribed topics never expire, and neither do share groups.
 */
export function expireOffsets(
  context: GroupContext,
  remaining: IterableIterator<Group> = context.state.groups.values(),
): void {
  const { step } = context;
  step.canSplitBatch = true;
  let groupCount = 0;
  for (const group of remaining) {
    if (group.type !== "share") expireGroup(context, group);
    groupCount += 1;
    if (groupCount === GROUPS_PER_STEP || step.records.length >= RECORDS_PER_STEP) {
      return step.armTimer(timerKeys.expireOffsets, 1, { kind: "expire-offsets", remaining });
    }
  }
  armExpiry(context);
}

function expireGroup({ state, step }: GroupContext, group: Group): void {
  const { groupId } = group;
  const { offsets } = state;
  const { restoredAtMs } = state.config;
  const expiredOffsets: { topic: string; partition: number }[] = [];
  for (const [topic, partitions] of offsets.topicsOf(groupId)) {
    if (group.isSubscribedTo(topic)) continue;
    const retentionMs = state.config.offsetsRetentionMs(topic);
    for (const [partition, committed] of partitions) {
      const isDue = isExpired(group, committed, { nowMs: step.nowMs, retentionMs, restoredAtMs });
      if (isDue && !offsets.isPending(groupId, topic, partition))
        expiredOffsets.push({ topic, partition });
    }
  }

  for (const { topic, partition } of expiredOffsets)
    step.write(offsetTombstone(groupId, topic, partition));
  if (expiredOffsets.length > 0)
    step.logInfo(`group ${groupId}: ${expiredOffsets.length} offsets have expired.`);

  const hasNoOffsets = offsets.topicsOf(groupId).size === 0 && !offsets.hasPending(groupId);
  if (hasNoOffsets && group.state === "Empty" && !hasPendingMembers(group))
    removeEmptyGroup(step, group);
}

/** Returns whether the group has pending members, which have an id but have not joined yet. */
function hasPendingMembers(group: Group): boolean {
  return group.type === "classic" && group.pendingMembers.size > 0;
}

function isExpired(
  group: Group,
  committed: CommittedOffset,
  { nowMs, retentionMs, restoredAtMs }: Record<"nowMs" | "retentionMs" | "restoredAtMs", number>,
): boolean {
  const sinceMs = retentionStartMs(group, committed);
  if (sinceMs === undefined) return false;
  if (committed.expireTimestampMs >= 0) return nowMs >= committed.expireTimestampMs;
  return nowMs - Math.max(sinceMs, restoredAtMs) >= retentionMs;
}

/** Returns the start of an offset's retention period, or undefined if it cannot expire now. */
function retentionStartMs(
  group: Group,
  { commitTimestampMs }: CommittedOffset,
): number | undefined {
  // This follows Kafka's documentation. Its code uses only the commit time for a KIP-848 group, so
  // a short downtime of the consumers loses the offsets of idle partitions.
  if (group.type === "consumer" && group.state === "Empty")
    return Math.max(commitTimestampMs, group.epochTimestampMs);

  if (group.type !== "classic" || group.protocolType === null) return commitTimestampMs;
  if (group.state === "Empty") return group.stateSinceMs ?? commitTimestampMs;
  const hasKnownSubscription = group.usesConsumerProtocol && group.subscribedTopics !== undefined;
  return hasKnownSubscription && group.state === "Stable" ? commitTimestampMs : undefined;
}
