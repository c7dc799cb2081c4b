import {
  comparePartitions,
  type ToolAdmin,
  type GroupDescription,
  type GroupMember,
  type GroupOffset,
} from "@naru/client/tools";
import { nameOf } from "../name-of.ts";
import { isUnknownTopicError } from "./known-errors.ts";

/** A group's committed offset, lag and assigned member for one partition. */
export interface LagRow {
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
  /** The committed offset, or null if there is none. */
  readonly offset: number | null;
  /** The committed leader epoch, or -1 if there is none. */
  readonly leaderEpoch: number;
  /** The log end offset, or null if it is unavailable. */
  readonly endOffset: number | null;
  /** The end offset minus the committed offset, or null if either is unknown. */
  readonly lag: number | null;
  /** The assigned member, or null if the partition is unassigned. */
  readonly member: GroupMember | null;
}

/**
 * Returns a row for each partition that is assigned or has a committed offset. As in Kafka,
 * assigned partitions come first, starting with the member that has the most. End offsets include
 * uncommitted transactional records.
 */
export async function lagRows(admin: ToolAdmin, group: GroupDescription): Promise<LagRow[]> {
  const offsets = new Map<string, GroupOffset>();
  for (const offset of await admin.listGroupOffsets(group.groupId)) {
    offsets.set(nameOf(offset), offset);
  }

  const assigned = group.members
    .toSorted((a, b) => partitionCount(b) - partitionCount(a))
    .flatMap((member) =>
      member.assignment
        .flatMap(({ topic, partitions }) =>
          partitions.map((partition) => ({ topic, partition, member })),
        )
        .toSorted(comparePartitions),
    );
  const assignedNames = new Set(assigned.map(nameOf));
  const unassigned = [...offsets.values()]
    .filter((offset) => !assignedNames.has(nameOf(offset)))
    .toSorted(comparePartitions);
  const all = [...assigned, ...unassigned.map((offset) => ({ ...offset, member: null }))];

  const endOffsetsByTopic = await endOffsets(
    admin,
    all.map(({ topic }) => topic),
  );

  return all.map((topicPartition) => {
    const { topic, partition, member } = topicPartition;
    const committed = offsets.get(nameOf(topicPartition));
    const offset = committed?.offset ?? null;
    const endOffset = endOffsetsByTopic.get(topic)?.get(partition) ?? null;
    const lag = offset === null || endOffset === null ? null : endOffset - offset;
    const leaderEpoch = committed?.leaderEpoch ?? -1;
    return { group: group.groupId, topic, partition, offset, leaderEpoch, endOffset, lag, member };
  });
}

/** Returns a share group's start offsets and lag. No single member owns a partition. */
export async function shareLagRows(admin: ToolAdmin, group: string): Promise<LagRow[]> {
  const offsets = await admin.listShareGroupOffsets(group);
  const endOffsetsByTopic = await endOffsets(
    admin,
    offsets.map(({ topic }) => topic),
  );
  return offsets.map(({ topic, partition, startOffset, leaderEpoch, lag }) => ({
    group,
    topic,
    partition,
    offset: startOffset < 0 ? null : startOffset,
    leaderEpoch,
    endOffset: endOffsetsByTopic.get(topic)?.get(partition) ?? null,
    lag: lag < 0 ? null : lag,
    member: null,
  }));
}

export function partitionCount({ assignment }: Pick<GroupMember, "assignment">): number {
  return assignment.reduce((sum, { partitions }) => sum + partitions.length, 0);
}

/** Returns end offsets by topic and partition. Deleted topics are omitted. */
async function endOffsets(
  admin: ToolAdmin,
  topics: readonly string[],
): Promise<Map<string, Map<number, number>>> {
  const endOffsetsByTopic = new Map<string, Map<number, number>>();
  for (const topic of new Set(topics)) {
    try {
      endOffsetsByTopic.set(topic, await admin.listOffsets(topic, "latest"));
    } catch (error) {
      if (!isUnknownTopicError(error)) throw error;
    }
  }
  return endOffsetsByTopic;
}
