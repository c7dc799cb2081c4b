import { ProtocolError } from "@naru/protocol";
import { toError } from "@naru/runtime";
import type { Cluster } from "../../cluster/cluster.ts";
import type { Coordinator, CoordinatorKey } from "../../cluster/coordinators.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import { coordinatorOf, type Route } from "../calls/routing.ts";
import type { AclOperation } from "../security/acl-operations.ts";
import type { DescribeOptions } from "../topics/describe-topics.ts";
import { describeClassicGroup, describeGroupWithFallback } from "./describe-groups.ts";
import type { GroupDescription, GroupMember, GroupQuery } from "./group-description.ts";

interface DescribedGroup {
  readonly groupId: string;
  /** Whether the group has committed offsets but no consumer has joined it. */
  readonly isSimpleConsumerGroup: boolean;
  readonly coordinator: Coordinator;
  readonly members: readonly GroupMember[];
  /** Undefined unless authorized operations were requested. */
  readonly authorizedOperations: readonly (AclOperation | "unknown")[] | undefined;
}

/** A consumer group of either rebalance protocol, with its members. */
export interface ConsumerGroupDescription extends DescribedGroup {
  /** The group's rebalance protocol. */
  readonly type: "classic" | "consumer";
  /** Kafka's name for the state, such as Empty, Stable, PreparingRebalance or Assigning. */
  readonly groupState: string;
  readonly partitionAssignor: string;
  /** Undefined for a classic group, as is the target assignment epoch. */
  readonly groupEpoch: number | undefined;
  readonly targetAssignmentEpoch: number | undefined;
}

/** A classic group with members of any kind, such as consumers or Kafka Connect workers. */
export interface ClassicGroupDescription extends DescribedGroup {
  /** The protocol type, such as `consumer` or `connect`. Empty if no member has joined. */
  readonly protocol: string;
  /** The protocol that the members selected. For consumers, this is the assignor. */
  readonly protocolData: string;
  readonly state: string;
}

export function groupKey(id: string): CoordinatorKey {
  return { type: "group", id };
}

/** Routes to the coordinator of each group. */
export const groupCoordinator: Route<string> = coordinatorOf(groupKey);

export function describeConsumerGroupsOf(
  cluster: Cluster,
  options: DescribeOptions,
): BatchedCall<string, ConsumerGroupDescription> {
  return describeWith(cluster, options, async (query) => {
    const group = await describeGroupWithFallback(cluster, query);
    const { groupId, protocolType } = group;
    if (protocolType === "consumer" || protocolType === "") return consumerGroupOf(group);
    throw new ProtocolError(
      "GROUP_ID_NOT_FOUND",
      `group ${groupId}: its protocol is ${protocolType}, expected consumer. See describeClassicGroups.`,
    );
  });
}

export function describeClassicGroupsOf(
  cluster: Cluster,
  options: DescribeOptions,
): BatchedCall<string, ClassicGroupDescription> {
  return describeWith(cluster, options, async (query) => {
    const group = await describeClassicGroup(cluster, query);
    return {
      ...commonFields(group),
      protocol: group.protocolType,
      protocolData: group.assignor,
      state: group.state,
    };
  });
}

function describeWith<Description>(
  cluster: Cluster,
  { includeAuthorizedOperations }: DescribeOptions,
  describe: (query: GroupQuery) => Promise<Description>,
): BatchedCall<string, Description> {
  return {
    failureText: "groups were not described",
    route: groupCoordinator,
    send: (_, groupIds) =>
      Promise.all(
        groupIds.map(async (groupId) => {
          try {
            const coordinator = await cluster.coordinators.find(groupKey(groupId));
            return await describe({ groupId, coordinator, includeAuthorizedOperations });
          } catch (error) {
            return toError(error);
          }
        }),
      ),
  };
}

function consumerGroupOf(group: GroupDescription): ConsumerGroupDescription {
  return {
    ...commonFields(group),
    type: group.groupEpoch === null ? "classic" : "consumer",
    groupState: group.state,
    partitionAssignor: group.assignor,
    groupEpoch: group.groupEpoch ?? undefined,
    targetAssignmentEpoch: group.assignmentEpoch ?? undefined,
  };
}

function commonFields(group: GroupDescription): DescribedGroup {
  const { groupId, protocolType, coordinator, members, authorizedOperations } = group;
  const isSimpleConsumerGroup = protocolType === "";
  return { groupId, isSimpleConsumerGroup, coordinator, members, authorizedOperations };
}
