// ShareGroupHeartbeat, api key 76, version 1 (KIP-932).
import type { ErrorName } from "@naru/protocol";
import {
  decodeShareGroupHeartbeatRequest,
  encodeShareGroupHeartbeatResponse,
  type ShareGroupHeartbeatRequest,
  type ShareGroupHeartbeatResponseDraft as Response,
} from "@naru/protocol/messages/share-group-heartbeat";
import { JOIN_EPOCH } from "../../coordinator/group/consumer/consumer-member.ts";
import { isMembershipRecord } from "../../coordinator/group/group-step.ts";
import { isMemberAhead } from "../../coordinator/group/member-ahead.ts";
import { failedHeartbeat } from "../../coordinator/group/requests/consumer-group-heartbeat.ts";
import { shareHeartbeatProblem } from "../../coordinator/group/share/check-share-heartbeat.ts";
import { shareGroupHeartbeat } from "../../coordinator/group/share/share-heartbeat.ts";
import { isAuthorized } from "../../security/access.ts";
import { checkedInHandler, onGroup } from "../../security/required-acls.ts";
import type { ApiBroker } from "../api-broker.ts";
import type { Api } from "../api.ts";
import { sendMemberRequest } from "../group-request.ts";
import type { ShareFeature } from "./share-feature.ts";

/** Lets a member join, stay in or leave a share group, and returns its assignment. */
export function shareGroupHeartbeatApi(
  broker: Pick<ApiBroker, "groups" | "config">,
  feature: ShareFeature,
): Api<ShareGroupHeartbeatRequest, Response> {
  return {
    key: 76,
    name: "ShareGroupHeartbeat",
    minVersion: 1,
    maxVersion: 1,
    requiredAcls: [
      onGroup("READ"),
      checkedInHandler("DESCRIBE", "TOPIC", "for every subscribed topic"),
    ],
    decode: decodeShareGroupHeartbeatRequest,
    handle: async (request, caller) => {
      const { groupId, memberId, memberEpoch, subscribedTopicNames } = request;
      if (
        !(subscribedTopicNames ?? []).every((topic) =>
          isAuthorized(caller, "DESCRIBE", "TOPIC", topic),
        )
      ) {
        return errorResponse("TOPIC_AUTHORIZATION_FAILED");
      }

      const problem = shareHeartbeatProblem(request);
      if (problem !== undefined) return errorResponse("INVALID_REQUEST", problem);

      const featureError = await feature.enable();
      if (featureError !== undefined) return failedHeartbeat(featureError);

      const call = {
        request,
        clientId: caller.clientId ?? "",
        clientHost: `/${caller.clientHost}`,
      };
      const member = { groupId, memberId, isJoin: memberEpoch === JOIN_EPOCH, connection: caller };
      return sendMemberRequest<Response>(broker, member, {
        run: (context, to) => shareGroupHeartbeat(context, call, to),
        dependsOn: (record) => isMembershipRecord(record, groupId),
        isAhead: (state) => isMemberAhead(state, groupId, memberEpoch),
        errorResponse,
      });
    },
    encode: encodeShareGroupHeartbeatResponse,
    errorResponse: (_request, error) => errorResponse(error),
  };
}

function errorResponse(error: ErrorName, message: string | null = null): Response {
  return failedHeartbeat({ error, message });
}
