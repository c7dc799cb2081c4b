// ShareGroupDescribe, api key 77, version 1 (KIP-932).
import {
  decodeShareGroupDescribeRequest,
  encodeShareGroupDescribeResponse,
  type ShareGroupDescribeRequest,
  type ShareGroupDescribeResponseDescribedGroupDraft as DescribedGroup,
  type ShareGroupDescribeResponseDraft,
} from "@naru/protocol/messages/share-group-describe";
import {
  describeShareGroup,
  shareGroupErrorResult,
} from "../../coordinator/group/share/describe-share-group.ts";
import { isAuthorized, type Caller } from "../../security/access.ts";
import { checkedInHandler } from "../../security/required-acls.ts";
import type { ApiBroker } from "../api-broker.ts";
import type { Api } from "../api.ts";
import { authorizedOperations } from "../authorized-operations.ts";
import { runGroupRequest } from "../group-request.ts";
import { shareGroupsDisabled, type ShareFeature } from "./share-feature.ts";

type Broker = Pick<ApiBroker, "groups">;

/** Returns the state, members and assignments of share groups. */
export function shareGroupDescribeApi(
  broker: Broker,
  feature: ShareFeature,
): Api<ShareGroupDescribeRequest, ShareGroupDescribeResponseDraft> {
  return {
    key: 77,
    name: "ShareGroupDescribe",
    minVersion: 1,
    maxVersion: 1,
    requiredAcls: [
      checkedInHandler("DESCRIBE", "GROUP"),
      checkedInHandler("DESCRIBE", "TOPIC", "for every topic assigned to a member"),
    ],
    decode: decodeShareGroupDescribeRequest,
    handle: async ({ groupIds, includeAuthorizedOperations }, caller) => {
      const groups = groupIds.map(async (groupId) => {
        if (!feature.isAvailable)
          return shareGroupErrorResult(
            groupId,
            shareGroupsDisabled.error,
            shareGroupsDisabled.message,
          );

        const group = await describeOne(broker, groupId, caller);
        if (!includeAuthorizedOperations || group.errorCode !== 0) return group;
        return {
          ...group,
          authorizedOperations: authorizedOperations(caller.access, "GROUP", groupId),
        };
      });
      return { throttleTimeMs: 0, groups: await Promise.all(groups) };
    },
    encode: encodeShareGroupDescribeResponse,
    errorResponse: ({ groupIds }, error) => ({
      throttleTimeMs: 0,
      groups: groupIds.map((groupId) => shareGroupErrorResult(groupId, error)),
    }),
  };
}

async function describeOne(
  broker: Broker,
  groupId: string,
  caller: Caller,
): Promise<DescribedGroup> {
  const errorResult = shareGroupErrorResult.bind(undefined, groupId);
  if (!isAuthorized(caller, "DESCRIBE", "GROUP", groupId))
    return errorResult("GROUP_AUTHORIZATION_FAILED");
  if (groupId === "") return errorResult("INVALID_GROUP_ID");

  const group = await runGroupRequest<DescribedGroup>(broker, groupId, {
    run: ({ state, step }, to) => step.reply(to, describeShareGroup(state, groupId)),
    errorResponse: errorResult,
  });

  const topics = group.members.flatMap(({ assignment }) => assignment.topicPartitions);
  if (topics.every(({ topicName }) => isAuthorized(caller, "DESCRIBE", "TOPIC", topicName)))
    return group;
  return errorResult(
    "TOPIC_AUTHORIZATION_FAILED",
    "The group has described topic(s) that the client is not authorized to describe.",
  );
}
