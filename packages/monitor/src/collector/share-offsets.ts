// A share group has no committed offset, and its stored start offset can trail its last
// acknowledgement indefinitely. The monitor therefore uses the end offset minus the lag: the offset
// that the group would have reached if it had completed its records in order. Only the age of the
// oldest unfinished record comes from the start offset.
import { describeShareGroupOffsetsCall } from "@naru/client/tools";
import { codeOf } from "@naru/protocol";
import type { DescribeShareGroupOffsetsResponse } from "@naru/protocol/messages/describe-share-group-offsets";
import { trendStepMs } from "../rules/evaluation-context.ts";
import type { GroupState } from "../state/group-state.ts";
import type { Position } from "../state/position.ts";
import { clearOtherOffsets } from "./expected-partitions.ts";
import { byCoordinator } from "./group-listing.ts";
import type { Poll } from "./poll.ts";

type DescribedGroup = DescribeShareGroupOffsetsResponse["groups"][number];

/** The fraction of an interval's records that may arrive between two requests of one poll. */
const SKEW_MAX = 0.1;
/** The smallest `share.partition.max.record.locks` that a broker allows. */
const LOCK_WINDOW_MIN = 100;

/** Fetches the progress of every share group. The end offsets must have just been read. */
export async function readShareOffsets(poll: Poll): Promise<void> {
  const shareGroups = [...poll.clusterState.groups.values()].filter((group) => group.isShareGroup);
  await poll.forEachBroker(shareGroups, byCoordinator, async (nodeId, brokerGroups) => {
    const groups = brokerGroups.map(({ groupId }) => ({ groupId, topics: null }));
    const response = await poll.send(nodeId, describeShareGroupOffsetsCall, { groups });
    for (const group of brokerGroups) {
      const described = response?.groups.find(({ groupId }) => groupId === group.groupId);
      group.isDenied = described?.errorCode === codeOf("GROUP_AUTHORIZATION_FAILED");
      group.hasFetchedOffsets =
        described !== undefined &&
        poll.checkSuccess(described.errorCode, "DESCRIBE on group", group.groupId) &&
        described.topics.every(({ partitions }) =>
          partitions.every(({ errorCode }) => errorCode === 0),
        );
      if (group.hasFetchedOffsets)
        clearOtherOffsets(group, updatePositions(poll, group, described!));
    }
  });
}

function updatePositions(poll: Poll, group: GroupState, { topics }: DescribedGroup): Position[] {
  const { context } = poll;
  const pollTiming = { ...context, stepMs: trendStepMs(context), followedSinceMs: undefined };
  return topics.flatMap(({ topicName, partitions }) =>
    partitions.flatMap((progress) => {
      const log = poll.clusterState.log(topicName, progress.partitionIndex);
      if (log === undefined) poll.isMetadataStale = true;
      if (log === undefined || progress.startOffset < 0) return [];
      const position = group.positionIn(log);
      if (position.offset === null && position.member === null) group.hasChanged = true;
      const offset = offsetOf(position, progress);
      position.shareFinishedOffset = finishedOffsetOf(position, { ...progress, offset });
      position.seen({ offset, metadata: "", timeMs: context.nowMs }, pollTiming);
      position.shareStartOffset = progress.startOffset;
      return position;
    }),
  );
}

function offsetOf(
  { log: { endOffset }, offset: previous, shareStartOffset, found }: Position,
  { startOffset, lag }: { readonly startOffset: number; readonly lag: number },
): number {
  if (endOffset === null) return previous ?? startOffset;
  // Kafka 4.1 reports no lag.
  if (lag < 0) return Math.min(startOffset, endOffset);
  const offset = Math.min(Math.max(startOffset, endOffset - lag), endOffset);
  if (previous === null || startOffset !== shareStartOffset) return offset;
  // The coordinator computes the lag from a later end offset. That skew is not progress.
  const skew = SKEW_MAX * (endOffset - (found.endOffset ?? endOffset));
  return Math.abs(offset - previous) <= skew ? previous : offset;
}

/**
 * Returns the offset below which all records are finished. The start offset may belong to a record
 * that was finished long ago. It is therefore used only after the group has made progress, or when
 * enough finished records follow it to fill a lock window.
 */
function finishedOffsetOf(
  { offset: previous, shareFinishedOffset: known }: Position,
  { startOffset, lag, offset }: { startOffset: number; lag: number; offset: number },
): number | undefined {
  if (lag === 0) return offset;
  const hasProgressed = offset !== (previous ?? offset);
  const mayBeBlocked = offset - startOffset >= LOCK_WINDOW_MIN - 1;
  if (known === undefined && !hasProgressed && !mayBeBlocked) return undefined;
  return Math.min(offset, Math.max(startOffset, known ?? 0));
}
