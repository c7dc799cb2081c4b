import {
  deleteGroupsCall,
  describeConsumerGroup,
  listGroupsCall,
  type Cluster,
} from "@naru/client/parts";
import { apis } from "@naru/protocol";
import { describeGroupsCall } from "@naru/protocol/messages/describe-groups";
import type {
  Admin,
  ConsumerGroupState,
  CoordinatorMetadata,
  DeleteGroupsResult,
  GroupDescription,
  GroupDescriptions,
} from "../../types/index.js";
import { AssignerProtocol } from "../assigners/assigner-protocol.ts";
import type { ClusterLink } from "../cluster/cluster-link.ts";
import { checkArray, checkEach, isText } from "../errors/check.ts";
import { KafkaJSDeleteGroupsError } from "../errors/error-classes.ts";
import { protocolError, throwFirstError } from "../errors/translate.ts";
import { withCoordinator, COORDINATOR_ERRORS } from "./brokers.ts";

// From version 6, an unknown group is reported as an error instead of with the state Dead.
const describeCall = {
  ...describeGroupsCall,
  api: { ...apis.DescribeGroups, maxStableVersion: 5 },
};

/** Maps the consumer protocol's states to the closest states that KafkaJS knows. */
const classicStates: Readonly<Record<string, ConsumerGroupState>> = {
  Assigning: "PreparingRebalance",
  Reconciling: "CompletingRebalance",
};

export function listGroups(link: ClusterLink): ReturnType<Admin["listGroups"]> {
  return link.call(async (cluster) => {
    const { brokers } = await cluster.refresh([]);
    const responses = await Promise.all(
      Array.from(brokers.keys(), (nodeId) => cluster.requestNode(nodeId, listGroupsCall, {})),
    );
    throwFirstError(responses);
    return {
      groups: responses.flatMap(({ groups }) =>
        groups.map(({ groupId, protocolType }) => ({ groupId, protocolType })),
      ),
    };
  }, COORDINATOR_ERRORS);
}

export async function describeGroups(
  link: ClusterLink,
  groupIds: string[],
): Promise<GroupDescriptions> {
  return { groups: await Promise.all(groupIds.map((groupId) => describeGroup(link, groupId))) };
}

export function describeGroup(link: ClusterLink, groupId: string): Promise<GroupDescription> {
  return withCoordinator(link, groupId, async (cluster, coordinator) => {
    const { groups } = await cluster.requestNode(coordinator.nodeId, describeCall, {
      groups: [groupId],
    });
    throwFirstError(groups);

    const { errorCode, groupState, protocolType, protocolData, members } = groups[0]!;
    return {
      errorCode,
      groupId,
      state: groupState as ConsumerGroupState,
      protocolType,
      protocol: protocolData,
      members: members.map(
        ({ memberId, clientId, clientHost, memberMetadata, memberAssignment }) => ({
          memberId,
          clientId,
          clientHost,
          memberMetadata: Buffer.from(memberMetadata),
          memberAssignment: Buffer.from(memberAssignment),
        }),
      ),
      ...(groupState === "Dead" &&
        (await describeConsumerProtocolGroup(cluster, groupId, coordinator))),
    };
  });
}

export async function deleteGroups(
  link: ClusterLink,
  groupIds: string[],
): Promise<DeleteGroupsResult[]> {
  checkArray(groupIds, "Invalid groupIds array");
  // Matches KafkaJS's message, which has "true" where the id should be.
  checkEach(groupIds, isText, "Invalid groupId name: true");

  const results = await Promise.all(
    groupIds.map((groupId) =>
      withCoordinator(link, groupId, async (cluster, { nodeId }) => {
        const response = await cluster.requestNode(nodeId, deleteGroupsCall, {
          groupsNames: [groupId],
        });
        const { errorCode } = response.results[0]!;
        if (COORDINATOR_ERRORS.includes(protocolError(errorCode).type))
          throw protocolError(errorCode);
        return { groupId, errorCode };
      }),
    ),
  );

  const failed = results.filter(({ errorCode }) => errorCode !== 0);
  if (failed.length === 0) return results;

  throw new KafkaJSDeleteGroupsError(
    "Error in DeleteGroups",
    failed.map((each) => ({ ...each, error: protocolError(each.errorCode) })),
  );
}

/** Describes a KIP-848 group, which DescribeGroups reports as Dead. */
async function describeConsumerProtocolGroup(
  cluster: Cluster,
  groupId: string,
  coordinator: CoordinatorMetadata["coordinator"],
): Promise<Omit<GroupDescription, "groupId"> | undefined> {
  const group = await describeConsumerGroup(cluster, { groupId, coordinator });
  if (group === undefined) return undefined;

  const members = group.members.map(
    ({ memberId, clientId, host: clientHost, assignment: assigned }) => {
      const assignment = Object.fromEntries(
        assigned.map(({ topic, partitions }) => [topic, [...partitions]]),
      );
      return {
        memberId,
        clientId,
        clientHost,
        memberMetadata: AssignerProtocol.MemberMetadata.encode({
          version: 0,
          topics: Object.keys(assignment),
        }),
        memberAssignment: AssignerProtocol.MemberAssignment.encode({ version: 0, assignment }),
      };
    },
  );

  return {
    state: classicStates[group.state] ?? (group.state as ConsumerGroupState),
    protocolType: group.protocolType,
    protocol: group.assignor,
    members,
  };
}
