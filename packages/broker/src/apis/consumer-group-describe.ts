// ConsumerGroupDescribe, api key 69, versions 0-1 (KIP-848).
//   v1  the member type (classic or consumer protocol)
import type { ErrorName } from "@naru/protocol";
import {
  decodeConsumerGroupDescribeRequest,
  encodeConsumerGroupDescribeResponse,
  type ConsumerGroupDescribeRequest,
  type ConsumerGroupDescribeResponseDescribedGroupDraft as DescribedGroup,
  type ConsumerGroupDescribeResponseDraft,
} from "@naru/protocol/messages/consumer-group-describe";
import {
  describeConsumerGroup,
  consumerGroupErrorResult,
} from "../coordinator/group/consumer/describe-consumer-group.ts";
import { isAuthorized, type Caller } from "../security/access.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { Api } from "./api.ts";
import { OPERATIONS_OMITTED, authorizedOperations } from "./authorized-operations.ts";
import { isConsumerProtocolEnabled } from "./consumer-protocol.ts";
import { sendGroupRequest } from "./group-request.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "groups" | "image" | "config">;

/** Describes the state, epochs, members and assignments of consumer groups. */
export function consumerGroupDescribeApi(
  broker: Broker,
): Api<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponseDraft> {
  return {
    key: 69,
    name: "ConsumerGroupDescribe",
    minVersion: 0,
    maxVersion: 1,
    requiredAcls: [
      checkedInHandler("DESCRIBE", "GROUP"),
      checkedInHandler("DESCRIBE", "TOPIC", "for every topic assigned to a member"),
    ],
    decode: decodeConsumerGroupDescribeRequest,
    handle: async ({ groupIds, includeAuthorizedOperations }, context) => {
      if (!isConsumerProtocolEnabled(broker)) return errorResponse(groupIds, "UNSUPPORTED_VERSION");

      const groups = await Promise.all(
        groupIds.map((groupId) => describeOne(broker, groupId, context)),
      );

      return {
        throttleTimeMs: 0,
        groups: groups.map((group) => ({
          ...group,
          authorizedOperations:
            includeAuthorizedOperations && group.errorCode === 0
              ? authorizedOperations(context.access, "GROUP", group.groupId)
              : OPERATIONS_OMITTED,
        })),
      };
    },
    encode: encodeConsumerGroupDescribeResponse,
    errorResponse: ({ groupIds }, error) => errorResponse(groupIds, error),
  };
}

async function describeOne(
  broker: Broker,
  groupId: string,
  caller: Caller,
): Promise<DescribedGroup> {
  if (!isAuthorized(caller, "DESCRIBE", "GROUP", groupId)) {
    return consumerGroupErrorResult(groupId, "GROUP_AUTHORIZATION_FAILED");
  }
  if (groupId === "") return consumerGroupErrorResult(groupId, "INVALID_GROUP_ID");

  const errorResult = (error: ErrorName): DescribedGroup =>
    consumerGroupErrorResult(groupId, error);
  const response = await sendGroupRequest<DescribedGroup>(broker, groupId, {
    run: ({ state, step }, to) => step.reply(to, describeConsumerGroup(state, groupId)),
    errorResponse: errorResult,
  });
  if (response === undefined) return errorResult("UNKNOWN_SERVER_ERROR");

  const topics = response.members.flatMap(({ assignment, targetAssignment }) => [
    ...assignment.topicPartitions,
    ...targetAssignment.topicPartitions,
  ]);
  if (topics.every(({ topicName }) => isAuthorized(caller, "DESCRIBE", "TOPIC", topicName)))
    return response;
  const errorMessage =
    "The group has described topic(s) that the client is not authorized to describe.";
  return { ...errorResult("TOPIC_AUTHORIZATION_FAILED"), errorMessage };
}

function errorResponse(
  groupIds: readonly string[],
  error: ErrorName,
): ConsumerGroupDescribeResponseDraft {
  const groups = groupIds.map((groupId) => consumerGroupErrorResult(groupId, error));
  return { throttleTimeMs: 0, groups };
}
