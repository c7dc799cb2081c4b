import type { GroupState } from "./group-state.ts";

/** The heap that the monitor's state needs, as measured on 64-bit V8. */
export const sizeBytes = {
  group: 1_400,
  groupTopic: 400,
  position: 600,
  member: 300,
  /** Each listed group, even a skipped one. */
  listing: 400,
} as const;

/** Estimates the heap of a group that reads so many topics and partitions. */
export function groupBytes({
  topicCount,
  partitionCount,
}: {
  topicCount: number;
  partitionCount: number;
}): number {
  return sizeBytes.group + topicCount * sizeBytes.groupTopic + partitionCount * sizeBytes.position;
}

/** Estimates the heap of a monitored group. Until its offsets are read, its reservation counts. */
export function monitoredBytes(group: GroupState): number {
  const counts = {
    topicCount: group.summary?.topics.length ?? 0,
    partitionCount: group.positions.size,
  };
  const bytes = groupBytes(counts) + group.members.length * sizeBytes.member;
  return group.isAnswered ? bytes : Math.max(bytes, group.reservedBytes);
}
