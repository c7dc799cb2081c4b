import type { GroupShardState } from "../group-shard-state.ts";
import type { GroupContext } from "../group-step.ts";
import type { ClassicGroup } from "./classic-group.ts";
import { hasProtocols, type ClassicMember } from "./classic-member.ts";
import {
  MEMBER_ID_REQUIRED_SINCE_VERSION,
  newMember,
  updateMember,
  type JoinCall,
} from "./joining-member.ts";
import { removeMember } from "./leave-classic-group.ts";
import { memberError } from "./member-error.ts";
import {
  completeIfAllJoined,
  failedJoin,
  joinResponse,
  rebalanceOrComplete,
  replyToJoin,
} from "./rebalance.ts";
import { replaceStaticMember } from "./replace-static-member.ts";
import { renewSession } from "./sessions.ts";

/**
 * The session timeout of a new member, which cannot send heartbeats until its first JoinGroup
 * completes. It keeps a dead member from blocking rebalances forever. Kafka uses the same value.
 */
const NEW_MEMBER_JOIN_TIMEOUT_MS = 300_000;

/** Handles JoinGroup for a classic group. */
export function joinClassicGroup(context: GroupContext, group: ClassicGroup, call: JoinCall): void {
  const { state, step } = context;
  const { request, to } = call;
  const { memberId } = request;
  if (!hasCapacityFor(state, group, memberId)) {
    removeMember(step, group, memberId);
    step.reply(to, failedJoin("", "GROUP_MAX_SIZE_REACHED"));
    if (group.state === "PreparingRebalance") completeIfAllJoined(step, group);
    return;
  }
  if (!group.supports(request.protocolType, request.protocols)) {
    return step.reply(to, failedJoin(memberId, "INCONSISTENT_GROUP_PROTOCOL"));
  }
  if (memberId === "") joinAsNew(context, group, call);
  else joinAsExisting(context, group, call);
}

function hasCapacityFor(
  { config }: GroupShardState,
  group: ClassicGroup,
  memberId: string,
): boolean {
  const { groupSizeMax } = config;
  switch (group.state) {
    case "Empty":
      return true;
    case "PreparingRebalance":
      // Count only members that have rejoined, so that a lowered limit evicts the last to rejoin.
      return (
        group.members.get(memberId)?.awaitingJoin !== undefined || group.joiningCount < groupSizeMax
      );
    default:
      return group.members.has(memberId) || group.members.size < groupSizeMax;
  }
}

function joinAsNew(context: GroupContext, group: ClassicGroup, call: JoinCall): void {
  const { state, step } = context;
  const { groupInstanceId, sessionTimeoutMs } = call.request;
  const memberId = state.newMemberId(groupInstanceId ?? call.clientId);
  if (groupInstanceId !== null) {
    const replacedId = group.staticMembers.get(groupInstanceId);
    if (replacedId === undefined) return addMember(context, group, call, memberId);
    return replaceStaticMember(context, group, call, { replacedId, memberId });
  }
  if (call.apiVersion < MEMBER_ID_REQUIRED_SINCE_VERSION) {
    return addMember(context, group, call, memberId);
  }
  group.pendingMembers.add(memberId);
  renewSession(step, group, { memberId, sessionTimeoutMs });
  step.reply(call.to, failedJoin(memberId, "MEMBER_ID_REQUIRED"));
}

function joinAsExisting(context: GroupContext, group: ClassicGroup, call: JoinCall): void {
  const { step } = context;
  const { request, to } = call;
  const { memberId } = request;

  if (group.pendingMembers.has(memberId)) {
    return addMember(context, group, call, memberId);
  }
  const error = memberError(group, request);
  if (error !== undefined) return step.reply(to, failedJoin(memberId, error));

  const member = group.members.get(memberId)!;
  const hasSameProtocols = hasProtocols(member, request.protocols);
  switch (group.state) {
    case "PreparingRebalance":
      return rejoin(context, group, { call, member, reason: `${memberId} joins` });
    case "CompletingRebalance":
      // The member may have missed the previous response, so send it again.
      if (hasSameProtocols) return step.reply(to, joinResponse(group, member));
      return rejoin(context, group, { call, member, reason: `${memberId} has changed` });
    case "Stable":
      // A leader's rejoin always triggers a rebalance, because the leader may have seen a metadata
      // change such as new partitions.
      if (group.leaderId !== memberId && hasSameProtocols)
        return step.reply(to, joinResponse(group, member));
      return rejoin(context, group, { call, member, reason: `${memberId} joins again` });
    case "Empty":
      return step.reply(to, failedJoin(memberId, "UNKNOWN_MEMBER_ID"));
  }
}

function addMember(
  context: GroupContext,
  group: ClassicGroup,
  call: JoinCall,
  memberId: string,
): void {
  const member = { ...newMember(call, memberId), awaitingJoin: call.to };
  if (group.isInitialRebalance) group.newMemberAdded = true;
  if (group.members.size === 0) group.protocolType = call.request.protocolType;
  group.add(member);
  renewSession(context.step, group, member, NEW_MEMBER_JOIN_TIMEOUT_MS);
  rebalanceOrComplete(context, group, `${memberId} joins`);
}

interface Rejoin {
  readonly call: JoinCall;
  readonly member: ClassicMember;
  readonly reason: string;
}

function rejoin(
  context: GroupContext,
  group: ClassicGroup,
  { call, member, reason }: Rejoin,
): void {
  const { step } = context;
  // This request supersedes any pending JoinGroup from the member, so fail that one.
  replyToJoin(step, member, failedJoin(member.memberId, "REBALANCE_IN_PROGRESS"));
  updateMember(member, call);
  if (group.state === "PreparingRebalance") completeIfAllJoined(step, group);
  else rebalanceOrComplete(context, group, reason);
}
