import type { ApiError } from "@naru/protocol";
import { chooseProtocol } from "../classic/choose-protocol.ts";
import { groupTombstone } from "../classic/classic-group-record.ts";
import type { ClassicGroup } from "../classic/classic-group.ts";
import { metadataOf, type ClassicMember } from "../classic/classic-member.ts";
import { cancelSyncTimer, failedJoin, failSyncs, replyToJoin } from "../classic/rebalance.ts";
import { endSession } from "../classic/sessions.ts";
import {
  currentAssignmentRecord,
  groupEpochRecord,
  memberRecord,
  targetEpochRecord,
  targetAssignmentRecord,
} from "../consumer/consumer-group-records.ts";
import { ConsumerGroup } from "../consumer/consumer-group.ts";
import { newConsumerMember, type ConsumerMember } from "../consumer/consumer-member.ts";
import { renewConsumerSession } from "../consumer/consumer-sessions.ts";
import { existingTopics } from "../consumer/group-epoch.ts";
import { metadataHash } from "../consumer/metadata-hash.ts";
import { toOwnedPartitions, withoutEpochs } from "../consumer/owned-partitions.ts";
import { isConsumerGroupRecord, replayConsumerGroup } from "../consumer/replay-consumer-group.ts";
import type { GroupShardState } from "../group-shard-state.ts";
import type { GroupContext, GroupRecord } from "../group-step.ts";
import { timerKeys } from "../group-timer.ts";
import { readAssignment, readSubscription } from "./consumer-protocol.ts";

/** A planned upgrade of a classic group, triggered when a consumer protocol member joins. */
export interface Upgrade {
  /** The group after the upgrade. No records have been written yet. */
  readonly group: ConsumerGroup;
  readonly records: readonly GroupRecord[];
}

/** Plans the upgrade of a classic group, or returns the error that prevents it. */
export function planUpgrade(state: GroupShardState, classic: ClassicGroup): Upgrade | ApiError {
  const { groupId } = classic;
  const members = problemOf(state, classic) ?? toConsumerMembers(state, classic);
  if (typeof members === "string") {
    const message = `Cannot upgrade classic group ${groupId} to consumer group because ${members}`;
    return { error: "GROUP_ID_NOT_FOUND", message };
  }
  if (isAnyAssignedTwice(members)) {
    // Kafka also fails in this case, when it registers the partition owners.
    const message = `Cannot upgrade classic group ${groupId} whose members share partitions.`;
    return { error: "UNKNOWN_SERVER_ERROR", message };
  }
  const records = upgradeRecords(state, classic, members);
  const group = new ConsumerGroup(groupId);
  // The records have no timestamp until they are written.
  for (const record of records)
    if (isConsumerGroupRecord(record)) replayConsumerGroup(group, record, 0);
  return { group, records };
}

/**
 * Upgrades a classic group to a consumer group. Its members keep their assignments, and the
 * generation id becomes their member epoch. They are asked to rejoin through their heartbeats.
 */
export function convertToConsumerGroup(
  context: GroupContext,
  classic: ClassicGroup,
  upgrade: Upgrade,
): void {
  const { step } = context;
  const { groupId } = classic;

  for (const member of classic.members.values()) {
    replyToJoin(step, member, failedJoin(member.memberId, "REBALANCE_IN_PROGRESS"));
  }
  failSyncs(step, classic, "REBALANCE_IN_PROGRESS");
  for (const memberId of classic.pendingMembers) endSession(step, classic, memberId);
  cancelSyncTimer(step, classic);
  step.cancelTimer(timerKeys.join(groupId));

  step.write(groupTombstone(groupId));
  for (const record of upgrade.records) step.write(record);

  for (const member of upgrade.group.members.values()) {
    renewConsumerSession(context, groupId, member);
  }
  step.logInfo(`group ${groupId} was converted to a consumer group.`);
}

/** Returns Kafka's reason why the group cannot be upgraded, or undefined if it can. */
function problemOf({ config }: GroupShardState, classic: ClassicGroup): string | undefined {
  const { consumerMigrationPolicy: policy } = config;
  if (policy !== "UPGRADE" && policy !== "BIDIRECTIONAL") return "online upgrade is disabled.";
  if (!classic.usesConsumerProtocol) {
    return "the group does not use the consumer embedded protocol.";
  }
  if (classic.members.size > config.consumerGroupSizeMax) {
    return "the group size exceeds the consumer group maximum size.";
  }
  return undefined;
}

/**
 * Returns whether a partition is assigned to two members. A classic group's leader can do that, but
 * a consumer group cannot represent it.
 */
function isAnyAssignedTwice(members: readonly ConsumerMember[]): boolean {
  const seen = new Set<string>();
  for (const { assigned } of members) {
    for (const [topicId, partitions] of assigned) {
      for (const partition of partitions.keys()) {
        const name = `${topicId}-${partition}`;
        if (seen.has(name)) return true;
        seen.add(name);
      }
    }
  }
  return false;
}

function toConsumerMembers(
  state: GroupShardState,
  classic: ClassicGroup,
): ConsumerMember[] | string {
  // A group has no protocol before its first generation.
  const protocol = classic.protocolName ?? chooseProtocol(classic);
  const members: ConsumerMember[] = [];
  for (const member of classic.members.values()) {
    const converted = toConsumerMember(
      state,
      member,
      metadataOf(member, protocol),
      classic.generationId,
    );
    if (typeof converted === "string") return converted;
    members.push(converted);
  }
  return members;
}

function toConsumerMember(
  { topics }: GroupShardState,
  member: ClassicMember,
  bytes: Uint8Array,
  epoch: number,
): ConsumerMember | string {
  const assignment = readAssignment(member.assignment, topics);
  const subscription = readSubscription(bytes);
  if (assignment === undefined || subscription === undefined) {
    return "the embedded consumer protocol is malformed.";
  }
  if (assignment.hasUserData) {
    return (
      "an unsupported custom assignor is in use. Please refer to the documentation or switch " +
      "to a default assignor before re-attempting the upgrade."
    );
  }

  return {
    ...newConsumerMember(member.memberId),
    memberEpoch: epoch,
    previousMemberEpoch: epoch,
    instanceId: member.groupInstanceId,
    rackId: subscription.rackId === "" ? null : subscription.rackId,
    clientId: member.clientId,
    clientHost: member.clientHost,
    rebalanceTimeoutMs: member.rebalanceTimeoutMs,
    subscribedTopicNames: [...new Set(subscription.topics)].toSorted(),
    classic: { sessionTimeoutMs: member.sessionTimeoutMs, supportedProtocols: member.protocols },
    assigned: toOwnedPartitions(assignment.partitions, epoch),
  };
}

function upgradeRecords(
  state: GroupShardState,
  { groupId, generationId }: ClassicGroup,
  members: readonly ConsumerMember[],
): GroupRecord[] {
  const topicNames = new Set(members.flatMap(({ subscribedTopicNames }) => subscribedTopicNames));
  const hash = metadataHash(existingTopics(state, topicNames));
  return [
    ...members.map((member) => memberRecord(groupId, member)),
    groupEpochRecord(groupId, generationId, hash),
    ...members.map(({ memberId, assigned }) =>
      targetAssignmentRecord(groupId, memberId, withoutEpochs(assigned)),
    ),
    // With timestamp 0 the assignment interval does not delay the next assignment.
    targetEpochRecord(groupId, generationId, 0),
    ...members.map((member) => currentAssignmentRecord(groupId, member)),
  ];
}
