// ConsumerGroupHeartbeat, api key 68, versions 0-1 (KIP-848).
//   v1  regex subscriptions; client-generated member ids
import { codeOf } from "@naru/protocol";
import type { ErrorName } from "@naru/protocol";
import {
  decodeConsumerGroupHeartbeatRequest,
  encodeConsumerGroupHeartbeatResponse,
  type ConsumerGroupHeartbeatRequest,
  type ConsumerGroupHeartbeatResponseDraft,
} from "@naru/protocol/messages/consumer-group-heartbeat";
import { checkHeartbeat } from "../coordinator/group/consumer/check-heartbeat.ts";
import { JOIN_EPOCH } from "../coordinator/group/consumer/consumer-member.ts";
import { isMemberAhead } from "../coordinator/group/member-ahead.ts";
import {
  consumerGroupHeartbeat,
  failedHeartbeat,
} from "../coordinator/group/requests/consumer-group-heartbeat.ts";
import type { DeferredResponse } from "../network/deferred-response.ts";
import { isAuthorized } from "../security/access.ts";
import { checkedInHandler, onGroup } from "../security/required-acls.ts";
import type { Api, RequestContext } from "./api.ts";
import { isConsumerProtocolEnabled } from "./consumer-protocol.ts";
import { isMembershipRecord } from "../coordinator/group/group-step.ts";
import { sendMemberRequest } from "./group-request.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "groups" | "image" | "config">;

type Response = ConsumerGroupHeartbeatResponseDraft;

/**
 * Handles the heartbeat with which a member joins a consumer group, keeps its session alive,
 * receives its assignment and leaves.
 */
export function consumerGroupHeartbeatApi(
  broker: Broker,
): Api<ConsumerGroupHeartbeatRequest, Response> {
  return {
    key: 68,
    name: "ConsumerGroupHeartbeat",
    minVersion: 0,
    maxVersion: 1,
    requiredAcls: [
      onGroup("READ"),
      checkedInHandler("DESCRIBE", "TOPIC", "for every subscribed topic"),
    ],
    decode: decodeConsumerGroupHeartbeatRequest,
    handle: (request, context) => handleHeartbeat(broker, request, context),
    encode: encodeConsumerGroupHeartbeatResponse,
    errorResponse: (_request, error) => errorResponse(error),
  };
}

function handleHeartbeat(
  broker: Broker,
  request: ConsumerGroupHeartbeatRequest,
  caller: RequestContext,
): Response | DeferredResponse<Response> {
  if (!isConsumerProtocolEnabled(broker)) return errorResponse("UNSUPPORTED_VERSION");
  const { apiVersion, clientId, clientHost, access } = caller;
  const isUnauthorized = (topic: string): boolean =>
    !isAuthorized(caller, "DESCRIBE", "TOPIC", topic);
  if (request.subscribedTopicNames?.some(isUnauthorized) === true)
    return errorResponse("TOPIC_AUTHORIZATION_FAILED");
  const mayDescribe = (topic: string): boolean => access.allows("DESCRIBE", "TOPIC", topic);
  const { groupConsumerAssignors: assignors } = broker.config();
  const problem = checkHeartbeat(request, { apiVersion, assignors });
  if (problem !== undefined) return failedHeartbeat(problem);

  const { groupId, memberId, memberEpoch } = request;
  const member = { groupId, memberId, isJoin: memberEpoch === JOIN_EPOCH, connection: caller };
  return sendMemberRequest<Response>(broker, member, {
    run: (context, to) =>
      consumerGroupHeartbeat(
        context,
        { request, clientId: clientId ?? "", clientHost: `/${clientHost}`, mayDescribe },
        to,
      ),
    dependsOn: (record) => isMembershipRecord(record, request.groupId),
    isAhead: (state) => isMemberAhead(state, request.groupId, request.memberEpoch),
    errorResponse,
  });
}

function errorResponse(error: ErrorName): Response {
  return { throttleTimeMs: 0, errorCode: codeOf(error), memberEpoch: 0, heartbeatIntervalMs: 0 };
}
