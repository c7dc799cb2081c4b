import { offsetFetchCall } from "@naru/client/tools";
import type { OffsetFetchResponse } from "@naru/protocol/messages/offset-fetch";
import { trendStepMs } from "../rules/moment.ts";
import type { Position } from "../watched/position.ts";
import type { WatchedGroup } from "../watched/watched-group.ts";
import { byCoordinator } from "./group-listing.ts";
import type { Look } from "./look.ts";

/** Learns what every group has committed. */
export async function readCommittedOffsets(look: Look): Promise<void> {
  const read = async (nodeId: number, own: WatchedGroup[]): Promise<void> => {
    const groups = own.map(({ groupId }) => ({ groupId, topics: null }));
    const response = await look.ask(nodeId, offsetFetchCall, { groups });
    if (response === undefined && own.length > 1 && !look.isAway(nodeId)) {
      // An offset beyond 2^53, which anybody may commit, makes the whole response unreadable.
      for (const group of own) await read(nodeId, [group]);
      return;
    }
    for (const group of own) {
      const told = response?.groups.find(({ groupId }) => groupId === group.groupId);
      group.isAnswered =
        told !== undefined && look.isGranted(told.errorCode, "DESCRIBE on group", group.groupId);
      if (group.isAnswered) dropOthers(look, group, take(look, group, told!));
    }
  };
  await look.byBroker(look.watched.groups.values(), byCoordinator, read);
}

function take(
  look: Look,
  group: WatchedGroup,
  told: OffsetFetchResponse["groups"][number],
): Position[] {
  const { moment } = look;
  const pace = {
    stepMs: trendStepMs(moment),
    intervalMs: moment.intervalMs,
    followedSinceMs: group.followedSinceMs,
  };
  const positions: Position[] = [];
  for (const { name, partitions } of told.topics) {
    const logs = look.watched.topics.get(name)?.logs ?? [];
    for (const { partitionIndex, committedOffset: offset, metadata } of partitions) {
      const log = logs[partitionIndex];
      if (log === undefined) look.isMetadataStale = true;
      if (log === undefined || offset < 0) continue;
      const position = group.positionIn(log);
      // The partition is new to the group, so it is not known yet who holds it.
      if (position.offset === null && position.member === null) group.hasChanged = true;
      position.seen({ offset, metadata: metadata ?? "", timeMs: moment.nowMs }, pace);
      positions.push(position);
    }
  }
  return positions;
}

/**
 * Offsets expire and are deleted, also with their topic. A member's partition stays without one.
 */
function dropOthers({ watched }: Look, group: WatchedGroup, committed: readonly Position[]): void {
  if (committed.length === group.positions.size) return;
  const kept = new Set(committed);
  for (const [log, position] of group.positions) {
    if (kept.has(position)) continue;
    position.offset = null;
    if (position.member === null || watched.topics.get(log.topic.name) !== log.topic)
      group.positions.delete(log);
  }
}
