import { requestGroups, type ListedGroup } from "@naru/client/tools";
import { OFFSETS_TOPIC, type ClusterState, type SkippedGroup } from "../state/cluster-state.ts";
import { GroupState } from "../state/group-state.ts";
import type { Poll } from "./poll.ts";

/**
 * Protocol types with offsets. Kafka Connect workers and schema registries, for example, have none.
 */
const readingProtocols = new Set(["consumer", "streams", "share", ""]);
/** A group can be missing from one listing while its coordinator moves. */
const MISSED_COUNT_MAX = 1;

/** Splits groups into requests by coordinator. */
export const byCoordinator = {
  brokerOf: (group: Pick<GroupState, "coordinatorId">): number => group.coordinatorId ?? -1,
  size: 40,
};

/**
 * Lists the groups and their coordinators: each broker returns the groups it coordinates. Never
 * sends FindCoordinator, which would create `__consumer_offsets`. Throws if no broker responds.
 * A new group is skipped until `selectGroups` admits it.
 */
export async function listGroups(
  poll: Poll,
  isIncluded: (groupId: string) => boolean,
): Promise<void> {
  const { watched } = poll;
  const nodeIds = [...watched.brokers.keys()];
  const responses = await Promise.all(
    nodeIds.map((nodeId) => poll.run(nodeId, () => requestGroups(poll.cluster, nodeId))),
  );
  if (responses.every((response) => response === undefined)) {
    throw [...poll.failures.values()][0] ?? new Error("the cluster metadata lists no brokers.");
  }
  for (const group of [...watched.groups.values(), ...watched.skipped.values()])
    group.coordinatorId = undefined;
  for (const [index, response] of responses.entries()) {
    for (const listed of response?.groups ?? [])
      if (isIncluded(listed.groupId)) take(watched, listed, nodeIds[index]!);
  }
  const shards = watched.topics.get(OFFSETS_TOPIC)?.logs ?? [];
  watched.isListed =
    responses.every((response) => response?.errorCode === 0) &&
    shards.every(({ view }) => view.leaderId >= 0);
  dropMissing(poll, watched.groups);
  dropMissing(poll, watched.skipped);
}

function take({ groups, skipped }: ClusterState, listed: ListedGroup, nodeId: number): void {
  const { groupId, groupState } = listed;
  // `naru dlt` uses these groups only to track which dead letters are handled.
  if (!readingProtocols.has(listed.protocolType) || groupId.endsWith("dlt.redrive")) return;
  const type = listed.groupType.toLowerCase();
  const isSimple = listed.protocolType === "";
  const listing = { coordinatorId: nodeId, state: groupState, type, isSimple, missedCount: 0 };
  const group = groups.get(groupId) ?? skipped.get(groupId);
  if (group instanceof GroupState) group.hasChanged ||= group.state !== groupState;
  if (group !== undefined) Object.assign(group, listing);
  else skipped.set(groupId, { groupId, life: undefined, sizeBytes: undefined, ...listing });
}

function dropMissing(poll: Poll, groups: Map<string, GroupState | SkippedGroup>): void {
  const { isListed } = poll.watched;
  for (const group of groups.values()) {
    if (group.coordinatorId !== undefined) continue;
    // The group may have moved to a new broker.
    poll.isMetadataStale = true;
    if (isListed) group.missedCount += 1;
    if (group.missedCount > MISSED_COUNT_MAX) groups.delete(group.groupId);
  }
}
