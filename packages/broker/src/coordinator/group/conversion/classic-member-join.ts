import { codeOf, type ApiError } from "@naru/protocol";
import type { ConsumerProtocolSubscription } from "@naru/protocol/messages/consumer-protocol-subscription";
import type { JoinGroupResponseDraft } from "@naru/protocol/messages/join-group";
import { hasProtocols, type ClassicProtocol } from "../classic/classic-member.ts";
import {
  MEMBER_ID_REQUIRED_SINCE_VERSION,
  copyProtocols,
  rebalanceTimeoutOf,
  type JoinCall,
} from "../classic/joining-member.ts";
import { failedJoin } from "../classic/rebalance.ts";
import type { ConsumerGroup } from "../consumer/consumer-group.ts";
import { groupSizeError, reconcileMember } from "../consumer/consumer-heartbeat.ts";
import type { ConsumerMember } from "../consumer/consumer-member.ts";
import {
  renewConsumerSession,
  armSyncTimeout,
  cancelRejoinTimeout,
} from "../consumer/consumer-sessions.ts";
import { findClassicMember } from "../consumer/find-member.ts";
import { refreshGroupEpoch } from "../consumer/group-epoch.ts";
import { replaceStaticMember, type FoundMember } from "../consumer/replace-static-member.ts";
import { schedulePatternResolution } from "../consumer/resolve-patterns.ts";
import { recordSizeError, writeSubscription } from "../consumer/subscription.ts";
import { updateTarget } from "../consumer/update-target.ts";
import type { GroupShardState } from "../group-shard-state.ts";
import type { GroupContext } from "../group-step.ts";
import { protocolOf } from "./classic-member.ts";
import { partitionsById, readSubscription } from "./consumer-protocol.ts";
import { canDowngrade, convertToClassicGroup } from "./downgrade.ts";

/**
 * Handles a classic JoinGroup to a consumer group. It is treated like a ConsumerGroupHeartbeat and
 * completes immediately, because the group has no leader and members do not wait for each other.
 */
export function joinConsumerGroup(
  context: GroupContext,
  group: ConsumerGroup,
  call: JoinCall,
): void {
  const response = join(context, group, call);
  context.step.reply(call.to, "error" in response ? failedJoin("", response.error) : response);
}

function join(
  context: GroupContext,
  group: ConsumerGroup,
  call: JoinCall,
): JoinGroupResponseDraft | ApiError {
  const { state, step } = context;
  const { request, apiVersion } = call;
  const isUnknown = request.memberId === "";
  const memberId = isUnknown ? state.newShortUuid() : request.memberId;

  const rejection = joinError(state, group, call, memberId);
  if (rejection !== undefined) return rejection;
  const isDynamic = request.groupInstanceId === null;
  if (isUnknown && isDynamic && apiVersion >= MEMBER_ID_REQUIRED_SINCE_VERSION) {
    return failedJoin(memberId, "MEMBER_ID_REQUIRED");
  }

  const found = findClassicMember(group, {
    memberId,
    instanceId: request.groupInstanceId,
    isNew: isUnknown,
  });
  if ("error" in found) return found;

  const subscription = readSubscription(request.protocols[0]!.metadata);
  if (subscription === undefined) {
    const message = "Malformed embedded consumer protocol in subscription deserialization.";
    return { error: "UNKNOWN_SERVER_ERROR", message };
  }

  const updated = withJoinRequest(found.member, call, subscription);
  const sizeError = recordSizeError(step, group, { before: found.member, updated });
  if (sizeError !== undefined) return sizeError;

  // All checks have passed. No records are written before this point.
  const member = applyJoin(context, group, { call, found, updated, subscription });
  return {
    errorCode: codeOf("NONE"),
    memberId,
    generationId: member.memberEpoch,
    protocolType: "consumer",
    protocolName: protocolOf(updated),
    leader: "",
    members: [],
  };
}

function joinError(
  state: GroupShardState,
  group: ConsumerGroup,
  { request }: JoinCall,
  memberId: string,
): ApiError | undefined {
  if (state.config.consumerMigrationPolicy === "DISABLED") {
    return {
      error: "INCONSISTENT_GROUP_PROTOCOL",
      message:
        `Cannot join the consumer group ${group.groupId} with the classic protocol ` +
        "because the group migration is disabled.",
    };
  }

  const capacityError = groupSizeError(state, group, memberId);
  if (capacityError !== undefined) return capacityError;

  if (hasCommonProtocol(group, request.protocolType, request.protocols)) return undefined;
  return {
    error: "INCONSISTENT_GROUP_PROTOCOL",
    message: `Member ${memberId}'s protocols are not supported.`,
  };
}

/** Returns whether one of these protocols is supported by all classic members of the group. */
function hasCommonProtocol(
  { members }: ConsumerGroup,
  protocolType: string,
  protocols: readonly ClassicProtocol[],
): boolean {
  if (protocolType !== "consumer") return false;
  const others = [...members.values()].flatMap(({ classic }) => classic ?? []);
  return protocols.some(({ name }) =>
    others.every(({ supportedProtocols }) =>
      supportedProtocols.some((protocol) => protocol.name === name),
    ),
  );
}

function withJoinRequest(
  member: ConsumerMember,
  { request, clientId, clientHost }: JoinCall,
  { topics, rackId }: ConsumerProtocolSubscription,
): ConsumerMember {
  const { sessionTimeoutMs } = request;
  const isSame =
    member.classic?.sessionTimeoutMs === sessionTimeoutMs &&
    hasProtocols({ protocols: member.classic.supportedProtocols }, request.protocols);

  return {
    ...member,
    instanceId: request.groupInstanceId ?? member.instanceId,
    rackId: rackId === null || rackId === "" ? member.rackId : rackId,
    rebalanceTimeoutMs: rebalanceTimeoutOf(request),
    subscribedTopicNames: [...new Set(topics)].toSorted(),
    subscribedTopicRegex: "",
    clientId,
    clientHost,
    classic: isSame
      ? member.classic
      : { sessionTimeoutMs, supportedProtocols: copyProtocols(request.protocols) },
  };
}

/**
 * Updates the subscription, the group epoch, the target assignment and the member's current
 * assignment, as a heartbeat of the consumer protocol does.
 */
function applyJoin(
  context: GroupContext,
  group: ConsumerGroup,
  join: {
    readonly call: JoinCall;
    readonly found: FoundMember;
    readonly updated: ConsumerMember;
    readonly subscription: ConsumerProtocolSubscription;
  },
): ConsumerMember {
  const { state, step } = context;
  const { call, found, updated, subscription } = join;
  const { groupId, groupEpoch: generationId } = group;
  const { memberId, instanceId } = updated;
  // A classic member may replace the last static member of the consumer protocol.
  const last = instanceId === null ? undefined : group.staticMember(instanceId);
  const isDowngrade =
    last?.classic === null &&
    canDowngrade(state, group, { leavingMembers: [last], joiningCount: 1 });

  replaceStaticMember(step, group, found);
  const lastResolved = group.lastResolved;
  const change = writeSubscription(step, group, { before: found.member, updated });
  schedulePatternResolution(context, group, {
    isNew: change.isNewPattern,
    lastResolved,
    mayDescribe: call.mayDescribe,
  });
  const { hasChanged } = change;
  if (hasChanged || group.isMetadataStale) {
    const reason = `${memberId} joined or changed its subscription`;
    refreshGroupEpoch(context, group, { hasChanged, reason });
  }

  const reported = partitionsById(subscription.ownedPartitions, state.topics);
  const next = { memberId, reported, hasSubscriptionChanged: hasChanged };

  if (isDowngrade) {
    const isStale = group.assignmentEpoch < group.groupEpoch;
    const member = isStale ? found.member : reconcileMember(context, group, next);
    const reason = isStale ? "its assignment is older than its members" : undefined;
    convertToClassicGroup(context, group, { leavingMembers: [], generationId, reason });
    return member;
  }

  updateTarget(context, group);
  const member = reconcileMember(context, group, next);

  cancelRejoinTimeout(step, group, memberId);
  renewConsumerSession(context, groupId, member);
  armSyncTimeout(step, group, member);
  return member;
}
