import { apiCall } from "@naru/connection";
import { apis } from "@naru/protocol";
import {
  decodeLeaveGroupResponse,
  encodeLeaveGroupRequest,
} from "@naru/protocol/messages/leave-group";
import type { GroupCoordinator } from "../group-coordinator.ts";

// Version 3 has a list of members: brokers older than Kafka 2.4 do not have it.
export const leaveCall = apiCall(
  { ...apis.LeaveGroup, minVersion: 3 },
  encodeLeaveGroupRequest,
  decodeLeaveGroupResponse,
);

/** Says goodbye, so that the others need not wait for the end of the session. */
export async function leaveGroup(
  coordinator: GroupCoordinator,
  group: { readonly groupId: string; readonly groupInstanceId: string | null },
  member: { readonly memberId: string; readonly reason: string },
): Promise<void> {
  const { groupId, groupInstanceId } = group;
  const request = { groupId, members: [{ ...member, groupInstanceId }] };
  try {
    await coordinator.ask(leaveCall, request, { timeoutMs: LEAVE_MS });
  } catch {
    // The group finds out by itself when the session is over.
  }
}

/** How long it is tried. */
const LEAVE_MS = 5_000;
