import type { GroupContext } from "../group-step.ts";
import type { GroupTimer } from "../group-timer.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import type { ConsumerMember } from "./consumer-member.ts";
import { renewConsumerSession, armRevocationTimeout } from "./consumer-sessions.ts";
import { removeConsumerMembers } from "./leave-consumer-group.ts";
import { resolvePatterns } from "./resolve-patterns.ts";

/** Restarts the session and revocation timers of all members after the coordinator loads. */
export function resumeConsumerGroup(context: GroupContext, group: ConsumerGroup): void {
  const { step } = context;
  const { groupId } = group;
  for (const member of group.members.values()) {
    renewConsumerSession(context, groupId, member);
    armRevocationTimeout(step, groupId, member);
  }
}

export function onConsumerTimer(
  context: GroupContext,
  group: ConsumerGroup,
  timer: GroupTimer,
): void {
  switch (timer.kind) {
    case "resolve-patterns":
      return resolvePatterns(context, group);
    case "session": {
      const member = group.members.get(timer.memberId);
      if (member !== undefined) removeTimedOutMember(context, group, member, "was silent");
      return;
    }
    case "revocation": {
      const member = group.members.get(timer.memberId);
      if (member?.memberEpoch !== timer.memberEpoch) return;
      return removeTimedOutMember(context, group, member, "did not revoke its partitions in time");
    }
    case "member-join":
    case "member-sync": {
      const member = group.members.get(timer.memberId);
      // The member may have since switched to the consumer protocol.
      if (member === undefined || member.classic === null) return;
      const action = timer.kind === "member-join" ? "join again" : "request its assignment";
      return removeTimedOutMember(context, group, member, `did not ${action} in time`);
    }
    default:
      // The timer was armed when the group was a classic group.
      return;
  }
}

function removeTimedOutMember(
  context: GroupContext,
  group: ConsumerGroup,
  member: ConsumerMember,
  reason: string,
): void {
  const { step } = context;
  step.logInfo(`group ${group.groupId}: ${member.memberId} ${reason} and is removed.`);
  removeConsumerMembers(context, group, [member]);
}
