import { EMPTY_BYTES, codeOf } from "@naru/protocol";
import type { GroupContext, GroupStep } from "../group-step.ts";
import { chooseProtocol } from "./choose-protocol.ts";
import { groupRecord } from "./classic-group-record.ts";
import type { ClassicGroup } from "./classic-group.ts";
import type { ClassicMember } from "./classic-member.ts";
import { newMember, type JoinCall } from "./joining-member.ts";
import {
  completeIfAllJoined,
  failedJoin,
  joinResponse,
  membersFor,
  prepareRebalance,
  replyToJoin,
} from "./rebalance.ts";
import { renewSession, endSession } from "./sessions.ts";

/** The first JoinGroup version with the `skipAssignment` response field (KIP-814). */
const SKIP_ASSIGNMENT_SINCE_VERSION = 9;

/**
 * Replaces a static member that has restarted (KIP-345). It gets a new member id and keeps its
 * assignment, and the old member id is fenced. A stable group rebalances only if the protocol
 * changes.
 */
export function replaceStaticMember(
  context: GroupContext,
  group: ClassicGroup,
  call: JoinCall,
  { replacedId, memberId }: { readonly replacedId: string; readonly memberId: string },
): void {
  const { step } = context;
  const leaderBefore = group.leaderId;
  const old = group.members.get(replacedId)!;
  const member = { ...newMember(call, memberId), assignment: old.assignment, isNew: old.isNew };

  fence(step, old);
  endSession(step, group, replacedId);
  swapMember(group, replacedId, member);
  member.awaitingJoin = call.to;
  renewSession(step, group, member);

  switch (group.state) {
    case "Stable":
      if (chooseProtocol(group) === group.protocolName) {
        replaceWithoutRebalance(context, group, { member, call, leaderBefore });
      } else {
        const reason = `static member ${memberId} changed the protocol`;
        prepareRebalance(context, group, reason);
      }
      break;
    case "CompletingRebalance":
      // The leader is computing an assignment for the old member id, so all members must rejoin.
      prepareRebalance(context, group, `static member ${memberId} rejoined`);
      break;
    default:
      completeIfAllJoined(step, group);
  }
}

function fence(step: GroupStep, old: ClassicMember): void {
  replyToJoin(step, old, failedJoin(old.memberId, "FENCED_INSTANCE_ID"));
  if (old.awaitingSync === undefined) return;
  const errorCode = codeOf("FENCED_INSTANCE_ID");
  step.reply(old.awaitingSync, { errorCode, assignment: EMPTY_BYTES });
}

/** Replaces a member, keeping the member order. The new member inherits the leader role. */
function swapMember(group: ClassicGroup, replacedId: string, member: ClassicMember): void {
  const { memberId, groupInstanceId } = member;
  group.members = new Map(
    Array.from(group.members, ([id, other]) =>
      id === replacedId ? [memberId, member] : [id, other],
    ),
  );
  if (groupInstanceId !== null) group.staticMembers.set(groupInstanceId, memberId);
  if (group.pendingSyncs.delete(replacedId)) group.pendingSyncs.add(memberId);
  if (group.leaderId === replacedId) group.leaderId = memberId;
}

function replaceWithoutRebalance(
  context: GroupContext,
  group: ClassicGroup,
  replacement: {
    readonly member: ClassicMember;
    readonly call: JoinCall;
    readonly leaderBefore: string | null;
  },
): void {
  const { step } = context;
  const { member, call, leaderBefore } = replacement;

  const assignments = new Map(
    Array.from(group.members.values(), ({ memberId, assignment }) => [memberId, assignment]),
  );
  const record = groupRecord(group, step.nowMs, assignments);
  if (!step.fits(record, `group ${group.groupId} with ${group.members.size} members`)) {
    const reason = `static member ${member.memberId} rejoined, and the group's metadata is too large for a batch`;
    return prepareRebalance(context, group, reason);
  }

  step.write(record);
  const response = joinResponse(group, member);
  if (call.apiVersion < SKIP_ASSIGNMENT_SINCE_VERSION) {
    // Return the old leader id so that the member does not act as leader and compute an assignment,
    // which a stable group would ignore.
    return replyToJoin(step, member, { ...response, leader: leaderBefore ?? "", members: [] });
  }

  const isLeader = group.leaderId === member.memberId;
  const members = isLeader ? membersFor(group) : [];
  replyToJoin(step, member, { ...response, skipAssignment: isLeader, members });
}
