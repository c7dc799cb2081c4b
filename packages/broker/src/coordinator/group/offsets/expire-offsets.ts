import type { ClassicGroup } from "../classic/classic-group.ts";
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
  step.arm(timerKeys.expireOffsets, offsetsRetentionCheckIntervalMs, { kind: "expire-offsets" });
}

/**
 * Deletes offsets after `offsets.retention.minutes`, and empty groups that have no offsets left.
 *
 * The retention of an offset begins with its commit. In a classic group that had members it begins
 * when the last member left, so that offsets are kept while the group is in use. Offsets of topics
 * that members subscribe to never expire. Neither do share groups.
 */
export function expireOffsets(
  context: GroupContext,
  remaining: IterableIterator<Group> = context.state.groups.values(),
): void {
  const { step } = context;
  step.isDivisible = true;
  let groupCount = 0;
  for (const group of remaining) {
    if (group.type !== "share") expireGroup(context, group);
    groupCount += 1;
    if (groupCount === GROUPS_PER_STEP || step.records.length >= RECORDS_PER_STEP) {
      return step.arm(timerKeys.expireOffsets, 1, { kind: "expire-offsets", remaining });
    }
  }
  armExpiry(context);
}

function expireGroup({ state, step }: GroupContext, group: Group): void {
  const { groupId } = group;
  const { offsets, config } = state;
  const due: { topic: string; partition: number }[] = [];
  for (const [topic, partitions] of offsets.topicsOf(groupId)) {
    if (group.isSubscribedTo(topic)) continue;
    for (const [partition, committed] of partitions) {
      const isDue = isExpired(group, committed, {
        nowMs: step.nowMs,
        retentionMs: config.offsetsRetentionMs,
      });
      if (isDue && !offsets.isPending(groupId, topic, partition)) due.push({ topic, partition });
    }
  }
  for (const { topic, partition } of due) step.write(offsetTombstone(groupId, topic, partition));
  if (due.length > 0) step.note(`group ${groupId}: ${due.length} offsets have expired.`);
  const isUseless = offsets.topicsOf(groupId).size === 0 && !offsets.hasPending(groupId);
  if (isUseless && group.state === "Empty" && !isAwaited(group)) removeEmptyGroup(step, group);
}

/** Whether a new member has got its id and has not joined with it yet. */
function isAwaited(group: Group): boolean {
  return group.type === "classic" && group.pendingMembers.size > 0;
}

function isExpired(
  group: Group,
  committed: CommittedOffset,
  { nowMs, retentionMs }: { nowMs: number; retentionMs: number },
): boolean {
  const sinceMs =
    group.type === "classic" ? retentionBegin(group, committed) : committed.commitTimestampMs;
  if (sinceMs === undefined) return false;
  if (committed.expireTimestampMs >= 0) return nowMs >= committed.expireTimestampMs;
  return nowMs - sinceMs >= retentionMs;
}

/** When the retention of an offset began; undefined while it cannot expire. */
function retentionBegin(
  group: ClassicGroup,
  { commitTimestampMs }: CommittedOffset,
): number | undefined {
  if (group.protocolType === null) return commitTimestampMs;
  if (group.state === "Empty") return group.stateSinceMs ?? commitTimestampMs;
  const knowsTopics = group.usesConsumerProtocol && group.subscribedTopics !== undefined;
  return knowsTopics && group.state === "Stable" ? commitTimestampMs : undefined;
}
