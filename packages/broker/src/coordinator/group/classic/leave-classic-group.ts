import { EMPTY_BYTES, codeOf, type ErrorName } from "@naru/protocol";
import type { LeaveGroupResponseDraft } from "@naru/protocol/messages/leave-group";
import type { ReplyTo } from "../../runtime/step.ts";
import type { GroupContext, GroupStep } from "../group-step.ts";
import type { ClassicGroup } from "./classic-group.ts";
import { memberError } from "./member-error.ts";
import { completeIfAllJoined, failedJoin, prepareRebalance, replyToJoin } from "./rebalance.ts";
import { endSession } from "./sessions.ts";

/** A member listed in a LeaveGroup request. */
export interface LeavingMember {
  /** Empty when an admin client removes a static member by its instance id alone. */
  readonly memberId: string;
  readonly groupInstanceId: string | null;
}

/** Handles LeaveGroup for a classic group. All leaving members share one rebalance. */
export function leaveClassicGroup(
  context: GroupContext,
  group: ClassicGroup,
  leavers: readonly LeavingMember[],
  to: ReplyTo<LeaveGroupResponseDraft>,
): void {
  const { step } = context;
  const errors = leavers.map((leaver) => leaveOne(step, group, leaver));
  step.reply(to, leaveResponse(leavers, errors));
  rebalanceAfterLeave(context, group, errors.filter((error) => error === "NONE").length);
}

export function rebalanceAfterLeave(
  context: GroupContext,
  group: ClassicGroup,
  leftCount: number,
): void {
  const { step } = context;
  if (leftCount === 0) return;
  if (group.state === "PreparingRebalance") completeIfAllJoined(step, group);
  else if (group.state !== "Empty") {
    prepareRebalance(context, group, `${leftCount} members have left`);
  }
}

export function leaveResponse(
  leavers: readonly LeavingMember[],
  errors: readonly ErrorName[],
): LeaveGroupResponseDraft {
  const members = leavers.map(({ memberId, groupInstanceId }, index) => ({
    memberId,
    groupInstanceId,
    errorCode: codeOf(errors[index]!),
  }));
  return { errorCode: codeOf("NONE"), members };
}

function leaveOne(step: GroupStep, group: ClassicGroup, leaver: LeavingMember): ErrorName {
  const { memberId, groupInstanceId } = leaver;
  if (memberId === "") {
    const current = group.staticMembers.get(groupInstanceId ?? "");
    if (groupInstanceId === null || current === undefined) return "UNKNOWN_MEMBER_ID";
    removeMember(step, group, current);
    return "NONE";
  }
  const error = group.pendingMembers.has(memberId) ? undefined : memberError(group, leaver);
  if (error !== undefined) return error;
  removeMember(step, group, memberId);
  return "NONE";
}

/** Removes a member and fails its pending requests with UNKNOWN_MEMBER_ID. */
export function removeMember(step: GroupStep, group: ClassicGroup, memberId: string): void {
  const member = group.members.get(memberId);
  if (member !== undefined) {
    replyToJoin(step, member, failedJoin("", "UNKNOWN_MEMBER_ID"));
    if (member.awaitingSync !== undefined) {
      const errorCode = codeOf("UNKNOWN_MEMBER_ID");
      step.reply(member.awaitingSync, { errorCode, assignment: EMPTY_BYTES });
      member.awaitingSync = undefined;
    }
  }
  group.remove(memberId);
  endSession(step, group, memberId);
}
