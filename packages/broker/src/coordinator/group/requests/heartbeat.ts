import { codeOf, type ErrorName } from "@naru/protocol";
import type { HeartbeatRequest, HeartbeatResponseDraft } from "@naru/protocol/messages/heartbeat";
import type { ReplyTo } from "../../runtime/step.ts";
import type { ClassicGroup } from "../classic/classic-group.ts";
import { memberError } from "../classic/member-error.ts";
import { renewSession } from "../classic/sessions.ts";
import { heartbeatInConsumerGroup } from "../conversion/classic-member-heartbeat.ts";
import type { GroupContext, GroupStep } from "../group-step.ts";

/** Handles Heartbeat. Renews the member's session and reports whether it must rejoin. */
export function heartbeat(
  context: GroupContext,
  { request, to }: { request: HeartbeatRequest; to: ReplyTo<HeartbeatResponseDraft> },
): void {
  context.step.reply(to, { errorCode: codeOf(heartbeatError(context, request)) });
}

function heartbeatError(context: GroupContext, request: HeartbeatRequest): ErrorName {
  const group = context.state.groups.get(request.groupId);
  if (group === undefined || group.type === "share") return "UNKNOWN_MEMBER_ID";
  return group.type === "consumer"
    ? heartbeatInConsumerGroup(context, group, request)
    : heartbeatInClassicGroup(context.step, group, request);
}

function heartbeatInClassicGroup(
  step: GroupStep,
  group: ClassicGroup,
  request: HeartbeatRequest,
): ErrorName {
  const error = memberError(group, request);
  if (error !== undefined) return error;
  if (request.generationId !== group.generationId) return "ILLEGAL_GENERATION";
  if (group.state === "Empty") return "UNKNOWN_MEMBER_ID";
  renewSession(step, group, group.members.get(request.memberId)!);
  return group.state === "PreparingRebalance" ? "REBALANCE_IN_PROGRESS" : "NONE";
}
