// DescribeGroups, api key 15, versions 0-6.
//   v3  authorized operations
//   v4  groupInstanceId (KIP-345)
//   v5  flexible versions
//   v6  GROUP_ID_NOT_FOUND with a message (KIP-1043)
import type { ErrorName } from "@naru/protocol";
import {
  decodeDescribeGroupsRequest,
  encodeDescribeGroupsResponse,
  type DescribeGroupsRequest,
  type DescribeGroupsResponseDescribedGroupDraft as DescribedGroup,
  type DescribeGroupsResponseDraft,
} from "@naru/protocol/messages/describe-groups";
import { describeGroup, errorDescription } from "../coordinator/group/requests/describe-groups.ts";
import { isAuthorized } from "../security/access.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { Api, RequestContext } from "./api.ts";
import { OPERATIONS_OMITTED, authorizedOperations } from "./authorized-operations.ts";
import { sendGroupRequest } from "./group-request.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Describes the state and members of classic groups. */
export function describeGroupsApi(
  broker: Pick<ApiBroker, "groups">,
): Api<DescribeGroupsRequest, DescribeGroupsResponseDraft> {
  return {
    key: 15,
    name: "DescribeGroups",
    minVersion: 0,
    maxVersion: 6,
    requiredAcls: [checkedInHandler("DESCRIBE", "GROUP")],
    decode: decodeDescribeGroupsRequest,
    handle: async ({ groups, includeAuthorizedOperations }, context) => {
      const described = await Promise.all(
        groups.map((groupId) => describeOne(broker, groupId, context)),
      );
      return {
        groups: described.map((group) => ({
          ...group,
          authorizedOperations:
            includeAuthorizedOperations && group.errorCode === 0
              ? authorizedOperations(context.access, "GROUP", group.groupId)
              : OPERATIONS_OMITTED,
        })),
      };
    },
    encode: encodeDescribeGroupsResponse,
    errorResponse: ({ groups }, error) => ({
      groups: groups.map((groupId) => errorDescription(groupId, error)),
    }),
  };
}

async function describeOne(
  broker: Pick<ApiBroker, "groups">,
  groupId: string,
  context: RequestContext,
): Promise<DescribedGroup> {
  const errorResult = (error: ErrorName): DescribedGroup => errorDescription(groupId, error);
  if (!isAuthorized(context, "DESCRIBE", "GROUP", groupId))
    return errorResult("GROUP_AUTHORIZATION_FAILED");
  const { apiVersion } = context;
  const response = await sendGroupRequest<DescribedGroup>(broker, groupId, {
    run: ({ state, step }, to) => step.reply(to, describeGroup(state, groupId, apiVersion)),
    errorResponse: errorResult,
  });
  return response ?? errorResult("UNKNOWN_SERVER_ERROR");
}
