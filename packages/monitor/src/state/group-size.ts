import type { GroupState } from "./group-state.ts";

/** Heap bytes per object of the monitor's state, as measured on 64-bit V8. */
export const sizeBytes = {
  /** With its timers and an outage. */
  group: 2_100,
  groupTopic: 400,
  /** With a backlog of one checkpoint. */
  position: 940,
  member: 300,
  checkpoint: 80,
  /** Per listed group, even a skipped one. */
  listing: 400,
} as const;

/** Estimates the heap usage of a group from its number of topics and partitions. */
export function groupBytes({
  topicCount,
  partitionCount,
}: {
  topicCount: number;
  partitionCount: number;
}): number {
  return sizeBytes.group + topicCount * sizeBytes.groupTopic + partitionCount * sizeBytes.position;
}

/**
 * Estimates a monitored group's heap usage. It is at least `reservedBytes` until offsets are read.
 */
export function monitoredBytes(group: GroupState): number {
  const counts = {
    topicCount: group.summary?.topics.length ?? 0,
    partitionCount: group.positions.size,
  };
  const bytes =
    groupBytes(counts) + checkpointBytes(group) + group.members.length * sizeBytes.member;
  return group.hasFetchedOffsets ? bytes : Math.max(bytes, group.reservedBytes);
}

/** Counts the checkpoints after the first of each backlog. */
function checkpointBytes({ limitTimers }: GroupState): number {
  return Object.values(limitTimers?.backlogs ?? {}).reduce(
    (bytes, { checkpoints }) => bytes + (checkpoints.length - 1) * sizeBytes.checkpoint,
    0,
  );
}
