import { codeOf, type ApiError } from "@naru/protocol";
import type {
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponseDraft,
} from "@naru/protocol/messages/consumer-group-heartbeat";
import type { GroupShardState } from "../group-shard-state.ts";
import type { GroupContext } from "../group-step.ts";
import type { PartitionsByTopic } from "./assignor.ts";
import { currentAssignmentRecord } from "./consumer-group-records.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import { JOIN_EPOCH, isReconciled, type ConsumerMember } from "./consumer-member.ts";
import { renewConsumerSession, armRevocationTimeout } from "./consumer-sessions.ts";
import { findMember } from "./find-member.ts";
import { refreshGroupEpoch } from "./group-epoch.ts";
import { partitionsToResponse, samePartitions } from "./owned-partitions.ts";
import type { TopicFilter } from "./pattern-search.ts";
import { reconcile } from "./reconcile.ts";
import { replaceStaticMember, type FoundMember } from "./replace-static-member.ts";
import { schedulePatternResolution } from "./resolve-patterns.ts";
import {
  patternError,
  recordSizeError,
  withSubscription,
  writeSubscription,
} from "./subscription.ts";
import { updateTarget } from "./update-target.ts";

/** A ConsumerGroupHeartbeat request and the client that sent it. */
export interface ConsumerHeartbeatCall {
  readonly request: ConsumerGroupHeartbeatRequest;
  readonly clientId: string;
  readonly clientHost: string;
  /** Limits regex subscriptions to the topics that the client may describe. Defaults to all. */
  readonly mayDescribe?: TopicFilter;
}

/** A heartbeat that has passed all checks. */
export interface CheckedHeartbeat {
  readonly call: ConsumerHeartbeatCall;
  readonly found: FoundMember;
  /** The member, updated with the fields of the request. */
  readonly updated: ConsumerMember;
  /** The owned partitions that the member reported, or null if the request omits them. */
  readonly reported: PartitionsByTopic | null;
}

/** Validates the heartbeat of a joining or existing member, without writing any records. */
export function checkMember(
  { state, step }: GroupContext,
  group: ConsumerGroup,
  call: ConsumerHeartbeatCall,
): CheckedHeartbeat | ApiError {
  const { request } = call;
  const capacityError = groupSizeError(state, group, request.memberId);
  if (capacityError !== undefined) return capacityError;
  const memberId = request.memberId === "" ? state.newShortUuid() : request.memberId;
  const { instanceId, memberEpoch } = request;
  const reported = reportedPartitions(request);
  const found = findMember(group, { memberId, instanceId, memberEpoch, reported });
  if ("error" in found) return found;
  const updated = withSubscription(found.member, call);
  const error =
    patternError(group, updated) ?? recordSizeError(step, group, { before: found.member, updated });
  return error ?? { call, found, updated, reported };
}

/**
 * Handles the ConsumerGroupHeartbeat of a joining or existing member. As needed, it updates the
 * member's subscription, the group epoch and the target assignment, and then moves the member's
 * current assignment one step towards its target.
 */
export function consumerHeartbeat(
  context: GroupContext,
  group: ConsumerGroup,
  { call, found, updated, reported }: CheckedHeartbeat,
): ConsumerGroupHeartbeatResponseDraft {
  const { request } = call;
  const { memberId } = updated;

  replaceStaticMember(context.step, group, found);
  const lastResolved = group.lastResolved;
  const change = writeSubscription(context.step, group, { before: found.member, updated });
  schedulePatternResolution(context, group, {
    isNew: change.isNewPattern,
    lastResolved,
    mayDescribe: call.mayDescribe,
  });
  const { isResolved: hasChanged } = change;

  if (hasChanged || group.isMetadataStale) {
    const reason = `${memberId} joined or changed its subscription`;
    refreshGroupEpoch(context, group, { hasChanged, reason });
  }
  updateTarget(context, group);

  const hasSubscriptionChanged = change.hasChanged;
  const member = reconcileMember(context, group, { memberId, reported, hasSubscriptionChanged });
  renewConsumerSession(context, group.groupId, member);

  const sendsAssignment =
    request.memberEpoch === JOIN_EPOCH ||
    isFullRequest(request) ||
    !samePartitions(found.member.assigned, member.assigned);
  return heartbeatResponse(context.state, group, { member, sendsAssignment });
}

export function groupSizeError(
  { config }: GroupShardState,
  { members }: ConsumerGroup,
  memberId: string,
): ApiError | undefined {
  const { consumerGroupSizeMax } = config;
  if (members.size < consumerGroupSizeMax || members.has(memberId)) return undefined;
  return {
    error: "GROUP_MAX_SIZE_REACHED",
    message: `The consumer group has reached its maximum capacity of ${consumerGroupSizeMax} members.`,
  };
}

/** Moves a member one step towards its target assignment, and writes the change. */
export function reconcileMember(
  { state, step }: GroupContext,
  group: ConsumerGroup,
  heartbeat: {
    memberId: string;
    reported: PartitionsByTopic | null;
    hasSubscriptionChanged: boolean;
  },
): ConsumerMember {
  const { memberId, reported, hasSubscriptionChanged } = heartbeat;
  const member = group.members.get(memberId)!;
  // Fast path: most heartbeats return here, without any topic lookup.
  if (!hasSubscriptionChanged && isReconciled(member, group.assignmentEpoch)) return member;

  const next = reconcile(member, {
    target: group.targetOf(memberId),
    targetEpoch: group.assignmentEpoch,
    // Called only for assigned topics, so that a heartbeat does not scan the whole subscription.
    isSubscribed: (topicId) => {
      const topic = state.topics.byId(topicId);
      return topic !== undefined && group.isMemberSubscribedTo(member, topic.name);
    },
    hasSubscriptionChanged,
    reported,
    isHeld: (topicId, partition) => group.partitionEpochs.isHeld(topicId, partition),
  });
  if (isSameAssignmentState(member, next)) return member;

  step.write(currentAssignmentRecord(group.groupId, next));
  armRevocationTimeout(step, group.groupId, next);
  return next;
}

function isSameAssignmentState(a: ConsumerMember, b: ConsumerMember): boolean {
  return (
    a === b ||
    (a.memberEpoch === b.memberEpoch &&
      a.previousMemberEpoch === b.previousMemberEpoch &&
      a.state === b.state &&
      samePartitions(a.assigned, b.assigned) &&
      samePartitions(a.pendingRevocation, b.pendingRevocation))
  );
}

/** Returns whether the request sets all fields. Its response must then include the assignment. */
function isFullRequest(request: ConsumerGroupHeartbeatRequest): boolean {
  const { rebalanceTimeoutMs, subscribedTopicNames, subscribedTopicRegex } = request;
  return (
    rebalanceTimeoutMs !== -1 &&
    (subscribedTopicNames !== null || subscribedTopicRegex !== null) &&
    request.topicPartitions !== null
  );
}

function reportedPartitions(request: ConsumerGroupHeartbeatRequest): PartitionsByTopic | null {
  if (request.topicPartitions === null) return null;
  return new Map(
    request.topicPartitions.map(({ topicId, partitions }) => [topicId, new Set(partitions)]),
  );
}

function heartbeatResponse(
  state: GroupShardState,
  { groupId }: ConsumerGroup,
  { member, sendsAssignment }: { member: ConsumerMember; sendsAssignment: boolean },
): ConsumerGroupHeartbeatResponseDraft {
  const { heartbeatIntervalMs } = state.consumerGroupConfig(groupId);
  return {
    throttleTimeMs: 0,
    errorCode: codeOf("NONE"),
    memberId: member.memberId,
    memberEpoch: member.memberEpoch,
    heartbeatIntervalMs,
    assignment: sendsAssignment ? { topicPartitions: partitionsToResponse(member.assigned) } : null,
  };
}
