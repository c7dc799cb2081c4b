import type { SubscribedTopic } from "../topics-view.ts";

/** Partitions by topic id. */
export type PartitionsByTopic = ReadonlyMap<string, ReadonlySet<number>>;

/** A group member, as input to an assignor. */
export interface MemberToAssign {
  readonly instanceId: string | null;
  readonly rackId: string | null;
  /** The ids of the existing topics that the member subscribes to. */
  readonly topicIds: ReadonlySet<string>;
  /** The member's current target assignment. Assignors minimize changes to it. */
  readonly target: PartitionsByTopic;
}

/** A consumer group, as input to an assignor. */
export interface GroupToAssign {
  /** By member id. */
  readonly members: ReadonlyMap<string, MemberToAssign>;
  /** Every topic that a member subscribes to, by topic id. */
  readonly topics: ReadonlyMap<string, SubscribedTopic>;
  /** Whether all members subscribe to the same topics. */
  readonly isHomogeneous: boolean;
}

/** A server-side partition assignor (KIP-848). It must be pure and deterministic. */
export interface Assignor {
  /** The name in `group.consumer.assignors` and in heartbeats. */
  readonly name: string;
  /** Returns the target assignment by member id. An omitted member gets no partitions. */
  assign(group: GroupToAssign): ReadonlyMap<string, PartitionsByTopic>;
}
