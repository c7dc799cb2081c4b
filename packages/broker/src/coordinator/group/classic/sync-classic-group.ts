import { EMPTY_BYTES, codeOf, type ErrorName } from "@naru/protocol";
import type { SyncGroupRequest, SyncGroupResponseDraft } from "@naru/protocol/messages/sync-group";
import type { ReplyTo } from "../../runtime/step.ts";
import type { GroupContext } from "../group-step.ts";
import { groupRecord } from "./classic-group-record.ts";
import type { ClassicGroup } from "./classic-group.ts";
import type { ClassicMember } from "./classic-member.ts";
import { memberError } from "./member-error.ts";
import { cancelSyncTimer, failSyncs, prepareRebalance } from "./rebalance.ts";
import { renewSession } from "./sessions.ts";

export interface SyncCall {
  readonly request: SyncGroupRequest;
  readonly to: ReplyTo<SyncGroupResponseDraft>;
}

/** Handles SyncGroup for a classic group. Followers wait until the leader sends the assignments. */
export function syncClassicGroup(
  context: GroupContext,
  group: ClassicGroup,
  { request, to }: SyncCall,
): void {
  const { step } = context;
  const error = syncError(group, request);
  if (error !== undefined) return step.reply(to, failedSync(error));

  const member = group.members.get(request.memberId)!;
  group.pendingSyncs.delete(member.memberId);
  if (group.state === "Stable") {
    step.reply(to, syncResponse(group, member));
  } else {
    if (member.awaitingSync !== undefined) {
      step.reply(member.awaitingSync, failedSync("REBALANCE_IN_PROGRESS"));
    }
    member.awaitingSync = to;
    if (group.leaderId === member.memberId) assign(context, group, request);
  }

  if (group.pendingSyncs.size === 0) cancelSyncTimer(step, group);
}

export function failedSync(error: ErrorName): SyncGroupResponseDraft {
  return { errorCode: codeOf(error), assignment: EMPTY_BYTES };
}

function syncError(group: ClassicGroup, request: SyncGroupRequest): ErrorName | undefined {
  const error = memberError(group, request);
  if (error !== undefined) return error;
  if (request.generationId !== group.generationId) return "ILLEGAL_GENERATION";
  const { protocolType, protocolName } = request;
  const isOtherProtocol =
    (protocolType !== null && protocolType !== group.protocolType) ||
    (protocolName !== null && protocolName !== group.protocolName);
  if (isOtherProtocol) return "INCONSISTENT_GROUP_PROTOCOL";
  if (group.state === "Empty") return "UNKNOWN_MEMBER_ID";
  return group.state === "PreparingRebalance" ? "REBALANCE_IN_PROGRESS" : undefined;
}

/**
 * Writes the leader's assignments, which makes the group Stable, and responds to each waiting
 * member.
 */
function assign(context: GroupContext, group: ClassicGroup, request: SyncGroupRequest): void {
  const { step } = context;
  const byMember = new Map(
    request.assignments.map(({ memberId, assignment }) => [memberId, Uint8Array.from(assignment)]),
  );

  const record = groupRecord(group, step.nowMs, byMember);
  if (!step.fits(record, `group ${group.groupId} with ${group.members.size} members`)) {
    failSyncs(step, group, "UNKNOWN_SERVER_ERROR");
    const reason = "its members and their assignments are too large for a batch";
    return prepareRebalance(context, group, reason);
  }

  step.write(record);
  step.logInfo(
    `group ${group.groupId} is stable with generation ${group.generationId} ` +
      `and ${group.members.size} members.`,
  );
  for (const member of group.members.values()) {
    if (member.awaitingSync === undefined) continue;
    step.reply(member.awaitingSync, syncResponse(group, member));
    member.awaitingSync = undefined;
    renewSession(step, group, member);
  }
}

function syncResponse(
  { protocolType, protocolName }: ClassicGroup,
  { assignment }: ClassicMember,
): SyncGroupResponseDraft {
  return { errorCode: 0, protocolType, protocolName, assignment };
}
