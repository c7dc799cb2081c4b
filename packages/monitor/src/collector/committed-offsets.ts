import { requestGroupOffsets, type FetchedGroup } from "@naru/client/tools";
import { codeOf } from "@naru/protocol";
import { trendStepMs } from "../rules/evaluation-context.ts";
import type { Position } from "../state/position.ts";
import type { GroupState } from "../state/group-state.ts";
import { clearOtherOffsets } from "./expected-partitions.ts";
import { byCoordinator } from "./group-listing.ts";
import type { Poll } from "./poll.ts";

/** Fetches the committed offsets of every consumer group. */
export async function readCommittedOffsets(poll: Poll): Promise<void> {
  const read = async (nodeId: number, brokerGroups: GroupState[]): Promise<void> => {
    const groups = brokerGroups.map(({ groupId }) => ({ groupId }));
    const response = await poll.run(nodeId, () =>
      requestGroupOffsets(poll.cluster, nodeId, { groups }),
    );
    if (response === undefined && brokerGroups.length > 1 && !poll.isUnreachable(nodeId)) {
      // Any client can commit an offset above 2^53, which makes the whole response undecodable.
      for (const group of brokerGroups) await read(nodeId, [group]);
      return;
    }

    for (const group of brokerGroups) {
      const described = response?.get(group.groupId);
      group.isDenied = described?.errorCode === codeOf("GROUP_AUTHORIZATION_FAILED");
      group.hasFetchedOffsets =
        described !== undefined &&
        poll.checkSuccess(described.errorCode, "DESCRIBE on group", group.groupId);
      if (group.hasFetchedOffsets) clearOtherOffsets(group, applyOffsets(poll, group, described!));
    }
  };

  const consumerGroups = [...poll.clusterState.groups.values()].filter(
    (group) => !group.isShareGroup,
  );
  await poll.forEachBroker(consumerGroups, byCoordinator, read);
}

function applyOffsets(poll: Poll, group: GroupState, described: FetchedGroup): Position[] {
  const { context } = poll;
  const pollTiming = {
    stepMs: trendStepMs(context),
    intervalMs: context.intervalMs,
    followedSinceMs: group.followedSinceMs,
  };

  const positions: Position[] = [];
  for (const { name, partitions } of described.topics) {
    const logs = poll.clusterState.topics.get(name)?.logs ?? [];
    for (const { partitionIndex, committedOffset: offset, metadata } of partitions) {
      const log = logs[partitionIndex];
      if (log === undefined) poll.isMetadataStale = true;
      if (log === undefined || offset < 0) continue;

      const position = group.positionIn(log);
      // The partition is new to the group, so its owner must be fetched.
      if (position.offset === null && position.member === null) group.hasChanged = true;
      position.seen({ offset, metadata: metadata ?? "", timeMs: context.nowMs }, pollTiming);
      positions.push(position);
    }
  }

  return positions;
}
