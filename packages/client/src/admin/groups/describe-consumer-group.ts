import { ProtocolError } from "@naru/protocol";
import {
  consumerGroupDescribeCall,
  type ConsumerGroupDescribeResponseAssignment as Assignment,
  type ConsumerGroupDescribeResponseMember as DescribedMember,
} from "@naru/protocol/messages/consumer-group-describe";
import type { Cluster } from "../../cluster/cluster.ts";
import { authorizedOperationsOf } from "../security/acl-operations.ts";
import { missingGroupError, throwGroupError } from "./coordinator.ts";
import type {
  AssignedTopic,
  GroupDescription,
  GroupMember,
  GroupQuery,
} from "./group-description.ts";

/** The `memberType` of a member that uses the classic protocol. */
const CLASSIC_MEMBER = 0;

/** Describes a KIP-848 group. Returns undefined if there is none or the API is not supported. */
export async function describeConsumerGroup(
  cluster: Cluster,
  { groupId, coordinator, includeAuthorizedOperations = false }: GroupQuery,
): Promise<GroupDescription | undefined> {
  const request = { groupIds: [groupId], includeAuthorizedOperations };
  try {
    const response = await cluster.requestNode(
      coordinator.nodeId,
      consumerGroupDescribeCall,
      request,
    );

    const group = response.groups.find((each) => each.groupId === groupId);
    if (group === undefined) throw missingGroupError(groupId);
    throwGroupError(groupId, group.errorCode, group.errorMessage);

    return {
      groupId,
      state: group.groupState,
      protocolType: "consumer",
      assignor: group.assignorName,
      coordinator,
      authorizedOperations: authorizedOperationsOf(group.authorizedOperations),
      groupEpoch: group.groupEpoch,
      assignmentEpoch: group.assignmentEpoch,
      members: group.members.map(consumerMemberOf),
    };
  } catch (error) {
    if (isOtherGroupType(error)) return undefined;
    throw error;
  }
}

export function consumerMemberOf(member: DescribedMember): GroupMember {
  return {
    memberId: member.memberId,
    groupInstanceId: member.instanceId,
    clientId: member.clientId,
    host: member.clientHost,
    assignment: topicsOf(member.assignment),
    memberEpoch: member.memberEpoch,
    targetAssignment: topicsOf(member.targetAssignment),
    isClassic: member.memberType === CLASSIC_MEMBER,
  };
}

/** Converts an assignment in a describe response. */
export function topicsOf({ topicPartitions }: Assignment): AssignedTopic[] {
  return topicPartitions.map(({ topicName, partitions }) => ({ topic: topicName, partitions }));
}

/** Returns whether a group is missing, has another type, or its type is not supported. */
export function isOtherGroupType(error: unknown): boolean {
  const { code } = error as Partial<ProtocolError>;
  return code === "GROUP_ID_NOT_FOUND" || code === "UNSUPPORTED_VERSION";
}
