import type { GroupState } from "./group-state.ts";

/** Heap bytes per object of the monitor's state, as measured on 64-bit V8. */
export const sizeBytes = {
  group: 1_500,
  groupTopic: 400,
  position: 640,
  member: 300,
  outage: 300,
  limitTimers: 300,
  backlog: 220,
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
  const outageBytes = group.outage === undefined ? 0 : sizeBytes.outage;
  const bytes =
    groupBytes(counts) + outageBytes + timerBytes(group) + group.members.length * sizeBytes.member;
  return group.hasFetchedOffsets ? bytes : Math.max(bytes, group.reservedBytes);
}

function timerBytes({ limitTimers }: GroupState): number {
  if (limitTimers === undefined) return 0;
  return Object.values(limitTimers.backlogs).reduce<number>(
    (bytes, { checkpoints }) =>
      bytes + sizeBytes.backlog + checkpoints.length * sizeBytes.checkpoint,
    sizeBytes.limitTimers,
  );
}
