import { apiCall } from "@naru/connection";
import { apis } from "@naru/protocol";
import {
  decodeLeaveGroupResponse,
  encodeLeaveGroupRequest,
} from "@naru/protocol/messages/leave-group";
import type { GroupCoordinator } from "../group-coordinator.ts";

// Version 3 added the member list. Brokers older than Kafka 2.4 do not support it.
export const leaveCall = apiCall(
  { ...apis.LeaveGroup, minVersion: 3 },
  encodeLeaveGroupRequest,
  decodeLeaveGroupResponse,
);

/** Sends LeaveGroup, so that the group can rebalance without waiting for the session timeout. */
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
    // The coordinator removes the member when its session expires.
  }
}

/** How long LeaveGroup is retried. */
const LEAVE_MS = 5_000;
