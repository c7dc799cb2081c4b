import type { GroupStep } from "../group-step.ts";
import { timerKeys } from "../group-timer.ts";
import type { ClassicGroup } from "./classic-group.ts";
import type { ClassicMember } from "./classic-member.ts";

/** Renews the session of a member. */
export function renewSession(
  step: GroupStep,
  { groupId }: ClassicGroup,
  { memberId, sessionTimeoutMs }: Pick<ClassicMember, "memberId" | "sessionTimeoutMs">,
  timeoutMs: number = sessionTimeoutMs,
): void {
  step.armTimer(timerKeys.session(groupId, memberId), timeoutMs, {
    kind: "session",
    groupId,
    memberId,
  });
}

export function endSession(step: GroupStep, { groupId }: ClassicGroup, memberId: string): void {
  step.cancelTimer(timerKeys.session(groupId, memberId));
}
