// Heartbeat, api key 12, versions 0-4.
//   v3  groupInstanceId, for static members (KIP-345)
//   v4  flexible versions
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeHeartbeatRequest,
  encodeHeartbeatResponse,
  type HeartbeatRequest,
  type HeartbeatResponseDraft,
} from "@naru/protocol/messages/heartbeat";
import { isMembershipRecord } from "../coordinator/group/group-step.ts";
import { heartbeat } from "../coordinator/group/requests/heartbeat.ts";
import { onGroup } from "../security/required-acls.ts";
import type { Api } from "./api.ts";
import { sendMemberRequest } from "./group-request.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Keeps a classic group member's session alive, and signals when the member must rejoin. */
export function heartbeatApi(
  broker: Pick<ApiBroker, "groups" | "config">,
): Api<HeartbeatRequest, HeartbeatResponseDraft> {
  return {
    key: 12,
    name: "Heartbeat",
    minVersion: 0,
    maxVersion: 4,
    requiredAcls: [onGroup("READ")],
    decode: decodeHeartbeatRequest,
    handle: (request, connection) => {
      const { groupId, memberId } = request;
      if (groupId === "") return errorResponse("INVALID_GROUP_ID");

      const member = { groupId, memberId, isJoin: false, connection };
      return sendMemberRequest<HeartbeatResponseDraft>(broker, member, {
        run: (context, to) => heartbeat(context, { request, to }),
        dependsOn: (record) => isMembershipRecord(record, request.groupId),
        // Heartbeats succeed while the coordinator is loading, because session timers start
        // only after the load.
        errorResponse: (error) =>
          errorResponse(error === "COORDINATOR_LOAD_IN_PROGRESS" ? "NONE" : error),
      });
    },
    encode: encodeHeartbeatResponse,
    errorResponse: (_request, error) => errorResponse(error),
  };
}

function errorResponse(error: ErrorName): HeartbeatResponseDraft {
  return { errorCode: codeOf(error) };
}
