import { apiCall } from "@naru/connection";
import { apis, codeOf } from "@naru/protocol";
import {
  decodeLeaveGroupResponse,
  encodeLeaveGroupRequest,
  type LeaveGroupRequestDraft,
} from "@naru/protocol/messages/leave-group";
import type { GroupCoordinator } from "../group-coordinator.ts";

/** The first version with a list of members (KIP-345, Kafka 2.4). */
const BATCHED_VERSION = 3;

/** LeaveGroup for one member, in either the single-member or the batched format. */
export const leaveCall = apiCall(
  apis.LeaveGroup,
  (writer, { groupId, members }: LeaveGroupRequestDraft, version) => {
    const leaving = version < BATCHED_VERSION ? { memberId: members?.[0]?.memberId } : { members };
    encodeLeaveGroupRequest(writer, { groupId, ...leaving }, version);
  },
  decodeLeaveGroupResponse,
);

/**
 * Sends LeaveGroup, so that the group can rebalance without waiting for the session timeout.
 * Returns false if the request was denied or got no response.
 */
export async function leaveGroup(
  coordinator: GroupCoordinator,
  group: { readonly groupId: string; readonly groupInstanceId: string | null },
  member: { readonly memberId: string; readonly reason: string },
): Promise<boolean> {
  const { groupId, groupInstanceId } = group;
  const request = { groupId, members: [{ ...member, groupInstanceId }] };
  try {
    const { errorCode } = await coordinator.requestLeave(leaveCall, request);
    return errorCode !== codeOf("GROUP_AUTHORIZATION_FAILED");
  } catch {
    // The coordinator removes the member when its session expires.
    return false;
  }
}
