import { ProtocolError, Reader } from "@naru/protocol";
import { decodeConsumerProtocolAssignment } from "@naru/protocol/messages/consumer-protocol-assignment";
import {
  describeGroupsCall,
  type DescribeGroupsResponseDescribedGroup as DescribedGroup,
  type DescribeGroupsResponseDescribedGroupMember as DescribedMember,
} from "@naru/protocol/messages/describe-groups";
import type { Cluster } from "../../cluster/cluster.ts";
import { authorizedOperationsOf } from "../security/acl-operations.ts";
import { describeConsumerGroup } from "./describe-consumer-group.ts";
import type { Coordinator } from "../../cluster/coordinators.ts";
import type {
  AssignedTopic,
  GroupDescription,
  GroupMember,
  GroupQuery,
} from "./group-description.ts";
import { missingGroupError, throwGroupError } from "./coordinator.ts";

/** Describes a group with ConsumerGroupDescribe, falling back to DescribeGroups. */
export async function describeGroupWithFallback(
  cluster: Cluster,
  query: GroupQuery,
): Promise<GroupDescription> {
  return (
    (await describeConsumerGroup(cluster, query)) ?? (await describeClassicGroup(cluster, query))
  );
}

export async function describeClassicGroup(
  cluster: Cluster,
  { groupId, coordinator, includeAuthorizedOperations = false }: GroupQuery,
): Promise<GroupDescription> {
  const request = { groups: [groupId], includeAuthorizedOperations };
  const response = await cluster.requestNode(coordinator.nodeId, describeGroupsCall, request);
  const group = response.groups.find((each) => each.groupId === groupId);
  if (group === undefined) throw missingGroupError(groupId);
  throwGroupError(groupId, group.errorCode, group.errorMessage);
  // Before version 6, a missing group is reported with the state Dead and no error.
  if (group.groupState === "Dead") {
    throw new ProtocolError("GROUP_ID_NOT_FOUND", `Group ${groupId} not found.`);
  }
  return descriptionOf(group, coordinator);
}

function descriptionOf(group: DescribedGroup, coordinator: Coordinator): GroupDescription {
  const { groupId, groupState, protocolType, protocolData } = group;
  return {
    groupId,
    state: groupState,
    protocolType,
    assignor: protocolData,
    groupEpoch: null,
    assignmentEpoch: null,
    coordinator,
    authorizedOperations: authorizedOperationsOf(group.authorizedOperations),
    members: classicMembersOf(group),
  };
}

/** Converts the members of a classic group. Throws a DecodeError for a malformed assignment. */
export function classicMembersOf({ protocolType, members }: DescribedGroup): GroupMember[] {
  return members.map((member) => ({
    memberId: member.memberId,
    groupInstanceId: member.groupInstanceId,
    clientId: member.clientId,
    host: member.clientHost,
    assignment: protocolType === CONSUMER_PROTOCOL_TYPE ? assignmentOf(member) : [],
    memberEpoch: null,
    targetAssignment: null,
    isClassic: true,
  }));
}

/** Other protocol types, such as Kafka Connect, have their own assignment formats. */
const CONSUMER_PROTOCOL_TYPE = "consumer";

/** Decodes a member's assignment, which is empty until the first rebalance completes. */
function assignmentOf({ memberAssignment }: DescribedMember): AssignedTopic[] {
  if (memberAssignment.length === 0) return [];
  const reader = new Reader(memberAssignment);
  const version = reader.int16("version");
  const decodeVersion = Math.min(version, MAX_ASSIGNMENT_VERSION);
  return decodeConsumerProtocolAssignment(reader, decodeVersion).assignedPartitions;
}

/** Later versions only append fields, so they are read as this one. */
const MAX_ASSIGNMENT_VERSION = 3;
