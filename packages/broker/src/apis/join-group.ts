// JoinGroup, api key 11, versions 0-9.
//   v1  rebalanceTimeoutMs
//   v4  a new member must rejoin with its assigned id: MEMBER_ID_REQUIRED (KIP-394)
//   v5  groupInstanceId, for static members (KIP-345)
//   v6  flexible versions
//   v7  protocolType in the response
//   v8  the reason for joining (KIP-800)
//   v9  skipAssignment, for a static leader that rejoins (KIP-814)
import type { ErrorName } from "@naru/protocol";
import {
  decodeJoinGroupRequest,
  encodeJoinGroupResponse,
  type JoinGroupRequest,
  type JoinGroupResponseDraft,
} from "@naru/protocol/messages/join-group";
import { MEMBER_ID_REQUIRED_SINCE_VERSION } from "../coordinator/group/classic/joining-member.ts";
import { failedJoin } from "../coordinator/group/classic/rebalance.ts";
import { joinGroup } from "../coordinator/group/requests/join-group.ts";
import type { DeferredResponse } from "../network/deferred-response.ts";
import { onGroup } from "../security/required-acls.ts";
import type { Api, RequestContext } from "./api.ts";
import { sendMemberRequest } from "./group-request.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "groups" | "config">;

const NULL_PROTOCOL_SINCE_VERSION = 7;

/** Joins a member to a classic group. Responds when the next generation begins. */
export function joinGroupApi(broker: Broker): Api<JoinGroupRequest, JoinGroupResponseDraft> {
  return {
    key: 11,
    name: "JoinGroup",
    minVersion: 0,
    maxVersion: 9,
    requiredAcls: [onGroup("READ")],
    decode: decodeJoinGroupRequest,
    handle: (request, context) => handleJoinGroup(broker, request, context),
    encode: (writer, response, version) =>
      encodeJoinGroupResponse(writer, adaptToVersion(response, version), version),
    errorResponse: (_request, error) => failedJoin("", error),
  };
}

function handleJoinGroup(
  broker: Broker,
  request: JoinGroupRequest,
  connection: RequestContext,
): JoinGroupResponseDraft | DeferredResponse<JoinGroupResponseDraft> {
  const error = requestError(broker, request);
  if (error !== undefined) return failedJoin(request.memberId, error);

  const { apiVersion, clientId, clientHost, access } = connection;
  const member = { ...request, isJoin: true, connection };
  return sendMemberRequest<JoinGroupResponseDraft>(broker, member, {
    run: (context, to) => {
      const client = { clientId: clientId ?? "", clientHost: `/${clientHost}` };
      const mayDescribe = (topic: string): boolean => access.allows("DESCRIBE", "TOPIC", topic);
      joinGroup(context, { request, apiVersion, ...client, mayDescribe, to });
    },
    // As in Kafka, a new member ID is returned without waiting for replication. If that wait timed
    // out, the next rebalance would wait a session timeout for an ID that no client has.
    dependsOn: asksForMemberId(request, apiVersion) ? () => false : undefined,
    errorResponse: (failure) => failedJoin(request.memberId, failure),
  });
}

function asksForMemberId(
  { memberId, groupInstanceId }: JoinGroupRequest,
  version: number,
): boolean {
  return memberId === "" && groupInstanceId === null && version >= MEMBER_ID_REQUIRED_SINCE_VERSION;
}

function requestError(broker: Broker, request: JoinGroupRequest): ErrorName | undefined {
  if (request.groupId === "") return "INVALID_GROUP_ID";
  const { groupMinSessionTimeoutMs, groupMaxSessionTimeoutMs } = broker.config();
  const { sessionTimeoutMs } = request;
  const isAllowed =
    sessionTimeoutMs >= groupMinSessionTimeoutMs && sessionTimeoutMs <= groupMaxSessionTimeoutMs;
  return isAllowed ? undefined : "INVALID_SESSION_TIMEOUT";
}

/** Replaces a null protocol name with "" in versions where the field is not nullable. */
function adaptToVersion(response: JoinGroupResponseDraft, version: number): JoinGroupResponseDraft {
  if (version >= NULL_PROTOCOL_SINCE_VERSION || response.protocolName !== null) return response;
  return { ...response, protocolName: "" };
}
