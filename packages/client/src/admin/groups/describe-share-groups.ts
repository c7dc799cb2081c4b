import {
  shareGroupDescribeCall,
  type ShareGroupDescribeResponseMember,
} from "@naru/protocol/messages/share-group-describe";
import type { Cluster } from "../../cluster/cluster.ts";
import type { Coordinator } from "../../cluster/coordinators.ts";
import { callForOne, type BatchedCall } from "../calls/batched-call.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import { valuesOrErrors } from "../calls/item-results.ts";
import { authorizedOperationsOf, type AclOperation } from "../security/acl-operations.ts";
import type { DescribeOptions } from "../topics/describe-topics.ts";
import { groupCoordinator, groupKey } from "./consumer-groups.ts";
import { isOtherGroupType, topicsOf } from "./describe-consumer-group.ts";
import type { AssignedTopic } from "./group-description.ts";

/** A member of a share group. Several members can be assigned the same partition. */
export interface ShareMemberDescription {
  readonly memberId: string;
  readonly memberEpoch: number;
  readonly rackId: string | null;
  readonly clientId: string;
  readonly host: string;
  readonly assignment: readonly AssignedTopic[];
}

/** A share group as its coordinator describes it. */
export interface ShareGroupDescription {
  readonly groupId: string;
  /** Empty or Stable. */
  readonly groupState: string;
  readonly groupEpoch: number;
  readonly targetAssignmentEpoch: number;
  readonly partitionAssignor: string;
  readonly coordinator: Coordinator;
  readonly members: readonly ShareMemberDescription[];
  /** Undefined unless authorized operations were requested. */
  readonly authorizedOperations: readonly (AclOperation | "unknown")[] | undefined;
}

/** Returns the call that describes share groups, with one request per coordinator. */
export function describeShareGroupsOf(
  cluster: Cluster,
  { includeAuthorizedOperations = false }: DescribeOptions,
): BatchedCall<string, ShareGroupDescription> {
  return {
    failureText: "share groups were not described",
    route: groupCoordinator,
    async send(_, groupIds) {
      const coordinator = await cluster.coordinators.find(groupKey(groupIds[0]!));
      const { groups } = await cluster.requestNode(coordinator.nodeId, shareGroupDescribeCall, {
        groupIds,
        includeAuthorizedOperations,
      });

      return valuesOrErrors(groupIds, {
        describe: (groupId) => `share group ${groupId}`,
        resultFor: (groupId) => groups.find((each) => each.groupId === groupId),
        valueOf: (group) => ({
          groupId: group.groupId,
          groupState: group.groupState,
          groupEpoch: group.groupEpoch,
          targetAssignmentEpoch: group.assignmentEpoch,
          partitionAssignor: group.assignorName,
          coordinator,
          members: group.members.map(shareMemberOf),
          authorizedOperations: authorizedOperationsOf(group.authorizedOperations),
        }),
      });
    },
  };
}

/** Converts a member in a ShareGroupDescribe response. */
export function shareMemberOf(member: ShareGroupDescribeResponseMember): ShareMemberDescription {
  const { memberId, memberEpoch, rackId, clientId, clientHost: host } = member;
  return { memberId, memberEpoch, rackId, clientId, host, assignment: topicsOf(member.assignment) };
}

/** Describes a share group. Returns undefined if the group is missing or has another type. */
export async function findShareGroup(
  cluster: Cluster,
  groupId: string,
  options: AdminCallOptions,
): Promise<ShareGroupDescription | undefined> {
  try {
    return await callForOne(cluster, groupId, describeShareGroupsOf(cluster, {}), options);
  } catch (error) {
    if (isOtherGroupType(error)) return undefined;
    throw error;
  }
}
