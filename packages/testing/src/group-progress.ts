import type {
  Admin,
  ShareGroupDescription,
  ShareMemberDescription,
  TopicPartition,
} from "@naru/client";
import type { Owner } from "./fetch-tracker.ts";
import type { RequestInterceptor } from "./request-interceptor.ts";

/** A group of any protocol. */
export interface Group extends Pick<
  ShareGroupDescription,
  "groupId" | "groupState" | "coordinator"
> {
  readonly isShare: boolean;
  readonly members: readonly Pick<ShareMemberDescription, "memberId" | "clientId" | "assignment">[];
  /** Committed offsets, or the start offsets of a share group. */
  readonly offsets: readonly Position[];
}

/** The offset of the next record to process. */
export interface Position extends TopicPartition {
  readonly offset: number;
}

/** A snapshot of the members and offsets of all groups. */
export class GroupProgress {
  readonly groups: readonly Group[];
  readonly #interceptor: RequestInterceptor;
  readonly #snapshotTime: number;

  private constructor(groups: readonly Group[], interceptor: RequestInterceptor, time: number) {
    this.#snapshotTime = time;
    this.groups = groups;
    this.#interceptor = interceptor;
  }

  static async read(admin: Admin, interceptor: RequestInterceptor): Promise<GroupProgress> {
    const { time } = interceptor.fetches;
    const listed = await admin.listGroups();
    const groups = listed
      .filter(({ protocol }) => ["consumer", "share", ""].includes(protocol))
      .map(({ groupId, protocol }) =>
        protocol === "share"
          ? readShareGroup(admin, groupId, interceptor)
          : readConsumerGroup(admin, groupId),
      );
    return new GroupProgress(await Promise.all(groups), interceptor, time);
  }

  find(groupId: string): Group | undefined {
    return this.groups.find((each) => each.groupId === groupId);
  }

  /** Returns the topics that a group subscribes to by name, but has no partition of. */
  unassignedTopics(group: Group): string[] {
    const topics = group.members.flatMap(
      ({ memberId }) => this.#interceptor.subscriptions.get(memberId) ?? [],
    );
    const assigned = topicsOf(group);
    return [...new Set(topics)].filter((topic) => !assigned.includes(topic));
  }

  /** Returns a message that a group has no members, with a list of the groups that do. */
  noMembersMessage(groupId: string): string {
    const others = this.groups
      .filter(({ members }) => members.length > 0)
      .map((each) => each.groupId);
    return `Group ${groupId} has no members. Groups with members: ${others.join(", ") || "none"}.`;
  }

  /**
   * Returns the groups of a group's retry and dead-letter topics. Naru's listeners and Spring Kafka
   * append the same suffix to the group ID and to the topic name.
   */
  retryGroupsOf(source: Group): Group[] {
    return this.groups.filter((group) => {
      if (group === source || !group.groupId.startsWith(source.groupId)) return false;
      const suffix = group.groupId.slice(source.groupId.length);
      // A dead-letter handler that is not started automatically has offsets, but no members.
      if (group.members.length === 0 && /dlt$/i.test(suffix)) return false;
      return topicsOf(source).some((topic) => topicsOf(group).includes(topic + suffix));
    });
  }

  /** Returns the offset before which a group has skipped a partition's records, or 0. */
  skippedBefore(group: Group, partition: TopicPartition): number {
    return this.#interceptor.skips.skippedBefore(
      group,
      partitionName(partition),
      committedOffset(group, partition),
    );
  }

  /** Returns the library of a partition's owner, and the highest offset that it is fetching. */
  consumerOf(group: Group, partition: TopicPartition): { software: string; fetchOffset: number } {
    const { software, fetches } = this.#interceptor;
    const owner = assignmentOf(group).find(
      (each) => partitionName(each) === partitionName(partition),
    );
    const readers = fetches.readersOf(group.groupId, partitionName(partition));
    return {
      software: software.get(owner?.clientId ?? "") ?? "",
      fetchOffset: Math.max(-1, ...readers.map(({ lastOffset }) => lastOffset)),
    };
  }

  /** Returns where a group started to fetch a partition, or undefined if it has not started. */
  startOffset(group: Group, partition: TopicPartition): number | undefined {
    if (group.isShare) return committedOffset(group, partition);
    // After a newer assignment, a fetch could come from an owner that is not in this snapshot.
    if (this.#interceptor.fetches.time !== this.#snapshotTime) return undefined;
    // A group that has committed has read something, so it probably started at a lower offset.
    const rank = (each: Group): number =>
      committedOffset(each, partition) === undefined ? (each === group ? 1 : 2) : 0;
    const owners = this.groups
      .filter(({ isShare }) => !isShare)
      .toSorted((a, b) => rank(a) - rank(b))
      .flatMap(assignmentOf)
      .filter((each) => partitionName(each) === partitionName(partition));
    const groupOwner = owners.find(({ groupId }) => groupId === group.groupId);
    const sameClientOwners = owners.filter(({ clientId }) => clientId === groupOwner?.clientId);
    return (
      groupOwner &&
      this.#interceptor.fetches
        .startOffsets(partitionName(partition), sameClientOwners)
        ?.get(groupOwner)
    );
  }
}

/** Returns a group's assigned partitions, each with its owner. */
export function assignmentOf({ groupId, members }: Group): (TopicPartition & Owner)[] {
  return members.flatMap(({ memberId, clientId, assignment }) =>
    assignment.flatMap(({ topic, partitions }) =>
      partitions.map((partition) => ({ groupId, memberId, clientId, topic, partition })),
    ),
  );
}

/** Returns a group's assigned topics, or if it has no members, those with committed offsets. */
export function topicsOf(group: Group): string[] {
  const partitions = group.members.length > 0 ? assignmentOf(group) : group.offsets;
  return [...new Set(partitions.map(({ topic }) => topic))];
}

/** Returns undefined if the group has not committed an offset for the partition. */
export function committedOffset({ offsets }: Group, partition: TopicPartition): number | undefined {
  return offsets.find((each) => partitionName(each) === partitionName(partition))?.offset;
}

/** Returns Kafka's name for a partition, such as `orders-0`. */
export function partitionName({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

async function readConsumerGroup(admin: Admin, groupId: string): Promise<Group> {
  const [described] = await admin.describeConsumerGroups([groupId]);
  const offsets = await admin.listConsumerGroupOffsets(groupId);
  return { ...described!, isShare: false, offsets: offsets.filter(({ offset }) => offset >= 0) };
}

async function readShareGroup(
  admin: Admin,
  groupId: string,
  interceptor: RequestInterceptor,
): Promise<Group> {
  const [described] = await admin.describeShareGroups([groupId]);
  const stored = await admin.listShareGroupOffsets(groupId);
  const offsets = stored
    .filter(({ startOffset }) => startOffset >= 0)
    .map((each) => {
      const loaded = interceptor.shareStartOffset(groupId, each);
      // The partitions of a group without members are not loaded, and only their lag is exact.
      const isDone = described!.members.length === 0 && each.lag === 0;
      return { ...each, offset: isDone ? Infinity : Math.max(loaded, each.startOffset) };
    });
  return { ...described!, isShare: true, offsets };
}
