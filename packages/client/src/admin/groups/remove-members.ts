import type { Cluster } from "../../cluster/cluster.ts";
import { leaveCall } from "../../consumer/group/classic/leave-group.ts";
import { throwErrorOf, valuesOrErrors } from "../calls/item-results.ts";
import { callForEach, callForOne, type BatchedCall } from "../calls/batched-call.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import { coordinatorOf } from "../calls/routing.ts";
import { fromVersion } from "../calls/version-fallback.ts";
import { describeConsumerGroupsOf, groupKey } from "./consumer-groups.ts";

/** Version 3 is the first that can remove several members in one request (KIP-345). */
const leaveGroupCall = fromVersion(leaveCall, 3);

/** Options of `removeMembersFromConsumerGroup`. */
export interface RemoveMembersOptions extends AdminCallOptions {
  /** The `group.instance.id` of each static member to remove. Default: all members. */
  readonly groupInstanceIds?: readonly string[] | undefined;
  /** The reason to record in the coordinator's log. */
  readonly reason?: string | undefined;
}

interface MemberToRemove {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
}

/** Removes members and so triggers a rebalance. Members that are still running will rejoin. */
export async function removeMembersFromConsumerGroup(
  cluster: Cluster,
  groupId: string,
  options: RemoveMembersOptions,
): Promise<void> {
  const { groupInstanceIds } = options;
  const members =
    groupInstanceIds?.map((groupInstanceId) => ({ memberId: "", groupInstanceId })) ??
    (await callForOne(cluster, groupId, describeConsumerGroupsOf(cluster, {}), options)).members;
  const reason = options.reason ?? "removed by an admin client";
  await callForEach(cluster, members, leaveGroupOf(cluster, { groupId, reason }), options);
}

function leaveGroupOf(
  cluster: Cluster,
  { groupId, reason }: { readonly groupId: string; readonly reason: string },
): BatchedCall<MemberToRemove, void> {
  return {
    failureText: `members of group ${groupId} were not removed`,
    route: coordinatorOf(() => groupKey(groupId)),
    async send(nodeId, members) {
      const response = await cluster.requestNode(nodeId, leaveGroupCall, {
        groupId,
        members: members.map(({ memberId, groupInstanceId }) => ({
          // A static member is identified by its instance id, because its member id can change.
          memberId: groupInstanceId === null ? memberId : "",
          groupInstanceId,
          reason,
        })),
      });
      throwErrorOf(`group ${groupId}`, response);

      return valuesOrErrors(members, {
        describe: ({ memberId, groupInstanceId }) => `member ${groupInstanceId ?? memberId}`,
        resultFor: ({ memberId, groupInstanceId }) =>
          response.members.find((each) =>
            groupInstanceId === null
              ? each.memberId === memberId
              : each.groupInstanceId === groupInstanceId,
          ),
        valueOf: () => undefined,
      });
    },
  };
}
