import { listGroupsCall, type ListedGroup } from "@naru/client/tools";
import { OFFSETS_TOPIC } from "../watched/watched-cluster.ts";
import { WatchedGroup } from "../watched/watched-group.ts";
import type { Look } from "./look.ts";

/** Others have no offsets: workers of Kafka Connect, schema registries, share groups. */
const readingProtocols = new Set(["consumer", "streams", ""]);
/** A group whose coordinator moves can be missing from one listing. */
const MISSED_COUNT_MAX = 1;

/** How groups are divided among requests. */
export const byCoordinator = {
  brokerOf: (group: WatchedGroup): number => group.coordinatorId ?? -1,
  size: 40,
};

/**
 * Learns which groups there are, and their coordinators: a broker lists those that it coordinates.
 * FindCoordinator is never sent, for it creates `__consumer_offsets`. Throws when no broker
 * answers.
 */
export async function listGroups(look: Look): Promise<void> {
  const { watched } = look;
  const nodeIds = [...watched.brokers.keys()];
  const responses = await Promise.all(
    nodeIds.map((nodeId) => look.ask(nodeId, listGroupsCall, {})),
  );
  if (responses.every((response) => response === undefined)) {
    throw [...look.failures.values()][0] ?? new Error("the cluster's metadata names no broker.");
  }
  for (const group of watched.groups.values()) group.coordinatorId = undefined;
  for (const [index, response] of responses.entries()) {
    for (const listed of response?.groups ?? []) take(look, listed, nodeIds[index]!);
  }
  const shards = watched.topics.get(OFFSETS_TOPIC)?.logs ?? [];
  watched.isListed =
    responses.every((response) => response?.errorCode === 0) &&
    shards.every(({ view }) => view.leaderId >= 0);
  dropMissing(look);
}

function take({ watched, moment }: Look, listed: ListedGroup, nodeId: number): void {
  const { groupId, groupState } = listed;
  // `naru dlt` notes in such a group which dead letters are settled.
  if (!readingProtocols.has(listed.protocolType) || groupId.endsWith("dlt.redrive")) return;
  const group = watched.groups.get(groupId) ?? new WatchedGroup(groupId, moment.nowMs);
  watched.groups.set(groupId, group);
  group.hasChanged ||= group.state !== groupState;
  group.coordinatorId = nodeId;
  group.state = groupState;
  group.type = listed.groupType.toLowerCase();
  group.missedCount = 0;
}

function dropMissing(look: Look): void {
  const { groups, isListed } = look.watched;
  for (const group of groups.values()) {
    if (group.coordinatorId !== undefined) continue;
    // A new broker may have it.
    look.isMetadataStale = true;
    if (isListed) group.missedCount += 1;
    if (group.missedCount > MISSED_COUNT_MAX) groups.delete(group.groupId);
  }
}
