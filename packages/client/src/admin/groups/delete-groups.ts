import { isProtocolError } from "@naru/protocol";
import { deleteGroupsCall } from "@naru/protocol/messages/delete-groups";
import type { Cluster } from "../../cluster/cluster.ts";
import { valuesOrErrors } from "../calls/item-results.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import type { Outcome } from "../outcome.ts";
import { groupCoordinator } from "./consumer-groups.ts";
import { withCoordinator } from "./coordinator.ts";

/** Deletes empty groups and their offsets. Returns an outcome for each group, in order. */
export async function deleteGroups(
  cluster: Cluster,
  groupIds: readonly string[],
): Promise<Outcome[]> {
  const outcomes: Outcome[] = [];
  for (const groupId of groupIds) outcomes.push(await deleteOne(cluster, groupId));
  return outcomes;
}

async function deleteOne(cluster: Cluster, groupId: string): Promise<Outcome> {
  try {
    await withCoordinator(cluster, groupId, async ({ nodeId }) => {
      const [error] = await deleteConsumerGroupsOf(cluster).send(nodeId, [groupId]);
      if (error !== undefined) throw error;
    });
    return { name: groupId, error: "NONE", message: null };
  } catch (error) {
    if (!isProtocolError(error)) throw error;
    return { name: groupId, error: error.code, message: null };
  }
}

export function deleteConsumerGroupsOf(cluster: Cluster): BatchedCall<string, void> {
  return {
    failureText: "groups were not deleted",
    route: groupCoordinator,
    async send(nodeId, groupIds) {
      const request = { groupsNames: groupIds };
      const response = await cluster.requestNode(nodeId, deleteGroupsCall, request);
      return valuesOrErrors(groupIds, {
        describe: (groupId) => `group ${groupId}`,
        resultFor: (groupId) => response.results.find((each) => each.groupId === groupId),
        valueOf: () => undefined,
      });
    },
  };
}
