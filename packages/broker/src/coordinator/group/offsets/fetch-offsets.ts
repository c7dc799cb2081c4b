import { codeOf, ZERO_UUID, type ErrorName } from "@naru/protocol";
import { consumerFetchError } from "../consumer/check-commit.ts";
import type { GroupShardState } from "../group-shard-state.ts";
import type { CommittedOffset } from "./committed-offset.ts";

export interface OffsetsQuery {
  readonly groupId: string;
  /** Null requests all offsets of the group. */
  readonly topics: readonly TopicQuery[] | null;
  /**
   * If true, a partition with a pending transactional commit returns UNSTABLE_OFFSET_COMMIT instead
   * of the last committed offset.
   */
  readonly requireStable: boolean;
}

interface TopicQuery {
  readonly name: string;
  readonly partitionIndexes: Iterable<number>;
}

export interface FetchedTopic {
  readonly name: string;
  readonly partitions: readonly FetchedOffset[];
}

export interface FetchedOffset {
  readonly partitionIndex: number;
  readonly committedOffset: number;
  readonly committedLeaderEpoch: number;
  readonly metadata: string;
  readonly errorCode: number;
}

/** Validates the group type and, for a consumer group, the request's member id and epoch. */
export function fetchError(
  { groups }: GroupShardState,
  sender: {
    readonly groupId: string;
    readonly memberId: string | null;
    readonly memberEpoch: number;
  },
): ErrorName | undefined {
  const group = groups.get(sender.groupId);
  if (group?.type === "share") return "GROUP_ID_NOT_FOUND";
  return group?.type === "consumer" ? consumerFetchError(group, sender) : undefined;
}

/** Returns a group's committed offsets, with -1 for partitions that have none. */
export function fetchOffsets(
  state: GroupShardState,
  { groupId, topics, requireStable }: OffsetsQuery,
): FetchedTopic[] {
  const { offsets } = state;
  // Skip offsets of deleted topics, which remain if the coordinator was down during the deletion.
  const find = (name: string, index: number): CommittedOffset | undefined => {
    const found = offsets.find(groupId, name, index);
    if (found === undefined || found.topicId === ZERO_UUID) return found;
    return found.topicId === state.topics.byName(name)?.id ? found : undefined;
  };
  const requested =
    topics ??
    Array.from(offsets.topicsOf(groupId), ([name, partitions]) => ({
      name,
      partitionIndexes: [...partitions.keys()].filter((index) => find(name, index) !== undefined),
    })).filter(({ partitionIndexes }) => partitionIndexes.length > 0);

  return requested.map(({ name, partitionIndexes }) => ({
    name,
    partitions: Array.from(partitionIndexes, (index) =>
      requireStable && offsets.isPending(groupId, name, index)
        ? { ...noOffset(index), errorCode: codeOf("UNSTABLE_OFFSET_COMMIT") }
        : toFetchedOffset(index, find(name, index)),
    ),
  }));
}

export function noOffset(partitionIndex: number): FetchedOffset {
  return {
    partitionIndex,
    committedOffset: -1,
    committedLeaderEpoch: -1,
    metadata: "",
    errorCode: 0,
  };
}

function toFetchedOffset(
  partitionIndex: number,
  found: CommittedOffset | undefined,
): FetchedOffset {
  if (found === undefined) return noOffset(partitionIndex);
  return {
    partitionIndex,
    committedOffset: found.offset,
    committedLeaderEpoch: found.leaderEpoch,
    metadata: found.metadata,
    errorCode: 0,
  };
}
