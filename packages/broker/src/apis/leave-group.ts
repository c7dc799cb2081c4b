// LeaveGroup, api key 13, versions 0-5.
//   v3  several members in one request, static ones by their instance id (KIP-345)
//   v4  flexible versions
//   v5  the reason for leaving (KIP-800)
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeLeaveGroupRequest,
  encodeLeaveGroupResponse,
  type LeaveGroupRequest,
  type LeaveGroupResponseDraft,
} from "@naru/protocol/messages/leave-group";
import { leaveGroup } from "../coordinator/group/requests/leave-group.ts";
import type { AuditedChange } from "../security/guard.ts";
import { onGroup } from "../security/required-acls.ts";
import type { Api } from "./api.ts";
import { sendGroupRequest } from "./group-request.ts";
import type { ApiBroker } from "./api-broker.ts";

const MEMBERS_SINCE_VERSION = 3;

/** Removes members from a classic group. */
export function leaveGroupApi(
  broker: Pick<ApiBroker, "groups">,
): Api<LeaveGroupRequest, LeaveGroupResponseDraft> {
  return {
    key: 13,
    name: "LeaveGroup",
    minVersion: 0,
    maxVersion: 5,
    requiredAcls: [onGroup("READ")],
    decode: decodeLeaveGroupRequest,
    handle: ({ groupId, memberId, members }, caller) => {
      if (groupId === "") return errorResponse("INVALID_GROUP_ID");

      const leavers =
        caller.apiVersion < MEMBERS_SINCE_VERSION ? [{ memberId, groupInstanceId: null }] : members;
      const pendingResponse = sendGroupRequest<LeaveGroupResponseDraft>(broker, groupId, {
        run: (context, to) => leaveGroup(context, { groupId, leavers, to }),
        errorResponse,
      });

      if (!caller.guard.hasAuditFile || !members.some(isRemovedByAdmin)) return pendingResponse;
      return pendingResponse.then((response) => {
        caller.guard.auditChanges(caller, removedMembers(groupId, response?.members ?? []));
        return response;
      });
    },
    encode: (writer, response, version) =>
      encodeLeaveGroupResponse(writer, adaptToVersion(response, version), version),
    errorResponse: (_request, error) => errorResponse(error),
  };
}

/** Detects a removal by an admin client, which omits the member id or sends a known reason. */
function isRemovedByAdmin({ memberId, reason }: LeaveGroupRequest["members"][number]): boolean {
  return memberId === "" || reason?.includes("by an admin") === true;
}

function removedMembers(
  groupId: string,
  results: NonNullable<LeaveGroupResponseDraft["members"]>,
): AuditedChange[] {
  return results
    .filter(({ errorCode }) => errorCode === 0)
    .map(({ memberId, groupInstanceId }) => ({
      what: "member",
      name: groupId,
      before: groupInstanceId ?? memberId,
      after: null,
    }));
}

function errorResponse(error: ErrorName): LeaveGroupResponseDraft {
  return { errorCode: codeOf(error), members: [] };
}

/** Before version 3, the error of the only member becomes the top-level error. */
function adaptToVersion(
  response: LeaveGroupResponseDraft,
  version: number,
): LeaveGroupResponseDraft {
  if (version >= MEMBERS_SINCE_VERSION || response.errorCode !== 0) return response;
  return { errorCode: response.members?.[0]?.errorCode ?? 0 };
}
