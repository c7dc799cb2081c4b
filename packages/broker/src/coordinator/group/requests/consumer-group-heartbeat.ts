import { codeOf, type ApiError } from "@naru/protocol";
import type { ConsumerGroupHeartbeatResponseDraft } from "@naru/protocol/messages/consumer-group-heartbeat";
import type { ReplyTo } from "../../runtime/step.ts";
import { groupTombstone } from "../classic/classic-group-record.ts";
import { ConsumerGroup } from "../consumer/consumer-group.ts";
import {
  checkMember,
  consumerHeartbeat,
  type ConsumerHeartbeatCall,
} from "../consumer/consumer-heartbeat.ts";
import { JOIN_EPOCH, LEAVE_EPOCH, STATIC_LEAVE_EPOCH } from "../consumer/consumer-member.ts";
import { leaveHeartbeat } from "../consumer/leave-consumer-group.ts";
import { convertToConsumerGroup, planUpgrade, type Upgrade } from "../conversion/upgrade.ts";
import type { GroupContext } from "../group-step.ts";

type Response = ConsumerGroupHeartbeatResponseDraft;

/** Handles ConsumerGroupHeartbeat, with which a member joins, stays in or leaves a group. */
export function consumerGroupHeartbeat(
  context: GroupContext,
  call: ConsumerHeartbeatCall,
  to: ReplyTo<Response>,
): void {
  const { memberEpoch } = call.request;
  const isLeaving = memberEpoch === LEAVE_EPOCH || memberEpoch === STATIC_LEAVE_EPOCH;
  const response = isLeaving
    ? leaveHeartbeat(context, call.request)
    : handleActiveHeartbeat(context, call);
  context.step.reply(to, "error" in response ? failedHeartbeat(response) : response);
}

export function failedHeartbeat({ error, message }: ApiError): Response {
  return {
    throttleTimeMs: 0,
    errorCode: codeOf(error),
    errorMessage: message,
    memberEpoch: 0,
    heartbeatIntervalMs: 0,
  };
}

/** Handles a non-leave heartbeat. A join can create the group or upgrade a classic group. */
function handleActiveHeartbeat(
  context: GroupContext,
  call: ConsumerHeartbeatCall,
): Response | ApiError {
  const { groupId, memberEpoch } = call.request;
  const existing = context.state.groups.get(groupId);
  if (existing?.type === "consumer") return applyHeartbeat(context, existing, call);
  if (memberEpoch !== JOIN_EPOCH || existing?.type === "share") {
    const message =
      existing === undefined
        ? `Consumer group ${groupId} not found.`
        : `Group ${groupId} is not a consumer group.`;
    return { error: "GROUP_ID_NOT_FOUND", message };
  }
  if (existing === undefined || existing.state === "Empty") {
    return applyHeartbeat(context, new ConsumerGroup(groupId), call);
  }
  const upgrade = planUpgrade(context.state, existing);
  return "error" in upgrade ? upgrade : applyHeartbeat(context, upgrade.group, call, upgrade);
}

/** Validates the heartbeat first, so that a rejected one neither creates nor converts a group. */
function applyHeartbeat(
  context: GroupContext,
  group: ConsumerGroup,
  call: ConsumerHeartbeatCall,
  upgrade?: Upgrade,
): Response | ApiError {
  const { state, step } = context;
  const { groupId } = group;
  const checked = checkMember(context, group, call);
  if ("error" in checked) return checked;
  const existing = state.groups.get(groupId);
  if (existing?.type === "classic") {
    if (upgrade === undefined) step.write(groupTombstone(groupId));
    else convertToConsumerGroup(context, existing, upgrade);
  }
  return consumerHeartbeat(context, state.getOrCreateConsumerGroup(groupId), checked);
}
