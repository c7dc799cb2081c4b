import { findCoordinatorCall, requestGroups, type ListedGroup } from "@naru/client/tools";
import { codeOf } from "@naru/protocol";
import { OFFSETS_TOPIC, type ClusterState, type SkippedGroup } from "../state/cluster-state.ts";
import { GroupState } from "../state/group-state.ts";
import type { Poll } from "./poll.ts";

/**
 * Protocol types with offsets. Kafka Connect workers and schema registries, for example, have none.
 */
const consumingProtocols = new Set(["consumer", "streams", "share", ""]);
/** A group can be missing from one listing while its coordinator moves. */
const MISSED_COUNT_MAX = 1;
const COORDINATOR_LOOKUPS_MAX = 100;

/** Splits groups into requests by coordinator. */
export const byCoordinator = {
  brokerOf: (group: Pick<GroupState, "coordinatorId">): number => group.coordinatorId ?? -1,
  size: 40,
};

/**
 * Lists the groups and their coordinators: each broker returns the groups it coordinates.
 * FindCoordinator would create `__consumer_offsets` in a new cluster. Throws if no broker responds.
 * A new group is skipped until `selectGroups` admits it.
 */
export async function listGroups(
  poll: Poll,
  isIncluded: (groupId: string) => boolean,
): Promise<void> {
  const { clusterState } = poll;
  const nodeIds = [...clusterState.brokers.keys()];
  const responses = await Promise.all(
    nodeIds.map((nodeId) => poll.run(nodeId, () => requestGroups(poll.cluster, nodeId))),
  );
  if (responses.every((response) => response === undefined)) {
    throw [...poll.failures.values()][0] ?? new Error("the cluster metadata lists no brokers.");
  }

  const restarting = [...clusterState.groups.values()]
    .filter((group) => isRestarting(group, poll.context.nowMs))
    .map((group) => ({ group, coordinatorId: group.coordinatorId }));
  for (const group of [...clusterState.groups.values(), ...clusterState.skipped.values()])
    group.coordinatorId = undefined;
  for (const [index, response] of responses.entries()) {
    for (const listed of response?.groups ?? [])
      if (isIncluded(listed.groupId)) applyListedGroup(clusterState, listed, nodeIds[index]!);
  }
  clusterState.isListed =
    responses.every((response) => response?.errorCode === 0) && !(await isCoordinatorOffline(poll));

  if (clusterState.isListed) restarting.forEach(keepIfDeleted);
  dropMissing(poll, clusterState.groups);
  dropMissing(poll, clusterState.skipped);
}

async function isCoordinatorOffline(poll: Poll): Promise<boolean> {
  const { clusterState, cluster } = poll;
  const offsetsPartitions = clusterState.topics.get(OFFSETS_TOPIC)?.logs;
  if (offsetsPartitions !== undefined)
    return offsetsPartitions.some(({ view }) => view.leaderId < 0);

  // Without access to `__consumer_offsets`, an offline coordinator's groups look deleted.
  const missing = [...clusterState.groups.values(), ...clusterState.skipped.values()].filter(
    ({ coordinatorId, activeMs, limitTimers }) =>
      coordinatorId === undefined && (activeMs ?? limitTimers) !== undefined,
  );

  for (const { groupId } of missing.slice(0, COORDINATOR_LOOKUPS_MAX)) {
    const request = cluster.requestAny(findCoordinatorCall, { keyType: 0, key: groupId });
    const response = await poll.withTimeout(request).catch(() => undefined);
    if (response === undefined || response.found?.errorCode === codeOf("COORDINATOR_NOT_AVAILABLE"))
      return true;
  }
  return false;
}

/** A broker deletes an empty group without offsets, even between two starts of a crash loop. */
function isRestarting(group: GroupState, nowMs: number): boolean {
  return !group.hasCommitted && !group.isShareGroup && group.recentStartsMs(nowMs).length > 1;
}

function keepIfDeleted({
  group,
  coordinatorId,
}: Pick<GroupState, "coordinatorId"> & { group: GroupState }): void {
  if (group.coordinatorId === undefined)
    Object.assign(group, { coordinatorId, state: "Dead", hasChanged: true });
}

function applyListedGroup(
  { groups, skipped }: ClusterState,
  listed: ListedGroup,
  nodeId: number,
): void {
  const { groupId, groupState } = listed;
  if (!consumingProtocols.has(listed.protocolType)) return;
  const type = listed.groupType.toLowerCase();
  const isSimple = listed.protocolType === "";
  const listing = { coordinatorId: nodeId, state: groupState, type, isSimple, missedCount: 0 };
  const group = groups.get(groupId) ?? skipped.get(groupId);
  if (group instanceof GroupState) group.hasChanged ||= group.state !== groupState;
  if (group !== undefined) Object.assign(group, listing);
  else skipped.set(groupId, { groupId, activeMs: undefined, sizeBytes: undefined, ...listing });
}

function dropMissing(poll: Poll, groups: Map<string, GroupState | SkippedGroup>): void {
  const { isListed } = poll.clusterState;
  for (const group of groups.values()) {
    if (group.coordinatorId !== undefined) continue;
    // The group may have moved to a new broker.
    poll.isMetadataStale = true;
    if (isListed) group.missedCount += 1;
    if (group.missedCount > MISSED_COUNT_MAX) groups.delete(group.groupId);
  }
}
