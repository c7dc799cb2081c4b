import type { TopicPartition } from "../../topic-partition.ts";

/** A member of a classic group, as the group's leader learns of it. */
export interface SubscribedMember {
  readonly memberId: string;
  /** Of a static member. */
  readonly groupInstanceId: string | null;
  /** Its `client.rack`; null when it has none. */
  readonly rackId: string | null;
  readonly topics: readonly string[];
  /** What it holds while the group rebalances: nothing with the eager protocol. */
  readonly ownedPartitions: readonly TopicPartition[];
  /** The generation that gave it those; -1 when there was none, or it does not say. */
  readonly generationId: number;
  /** What its assignor of the same name had to say. */
  readonly userData: Uint8Array | null;
}

/** What an assignor divides, and among whom. */
export interface GroupToAssign {
  readonly members: readonly SubscribedMember[];
  /** The topics that any member reads and that exist: the racks of each partition's replicas. */
  readonly topics: ReadonlyMap<string, readonly ReadonlySet<string>[]>;
}

/** Partitions by member id. A member that is left out gets none. */
export type GroupAssignment = ReadonlyMap<string, readonly TopicPartition[]>;

/** Divides partitions among the members of a classic group: Java's `ConsumerPartitionAssignor`. */
export interface PartitionAssignor {
  /** All members of a group must offer one of the same name. */
  readonly name: string;
  /**
   * Whether it never gives a partition to a member while another one still owns it (KIP-429). With
   * such assignors alone, members go on reading what stays theirs while the group rebalances.
   */
  readonly isCooperative?: boolean;
  /** What the leader is to know of this member besides: its last assignment is handed over. */
  userData?(last: {
    readonly partitions: readonly TopicPartition[];
    readonly generationId: number;
  }): Uint8Array | null;
  /** Called on the group's leader. */
  assign(group: GroupToAssign): GroupAssignment;
  /** Called on the leader after `assign`: bytes that go to this member with its partitions. */
  assignmentUserData?(memberId: string): Uint8Array | null;
  /** Called on every member with the leader's decision, before partitions are revoked or added. */
  onAssignment?(assignment: {
    readonly partitions: readonly TopicPartition[];
    readonly userData: Uint8Array | null;
  }): void;
}

/** An assignor that writes and reads subscriptions itself: they need not have Java's format. */
export interface OpaqueAssignor {
  readonly name: string;
  readonly isCooperative?: false;
  /** This member's entry in JoinGroup. */
  protocol(): { readonly name: string; readonly metadata: Uint8Array };
  /** Called on the leader, with fresh metadata of its own topics. Gives the list of SyncGroup. */
  assignBytes(
    members: readonly { readonly memberId: string; readonly metadata: Uint8Array }[],
  ): Promise<{ memberId: string; assignment: Uint8Array }[]>;
}

/** Java's order of members: static ones by their instance ids, then the others by member id. */
export function compareMembers(
  a: Pick<SubscribedMember, "memberId" | "groupInstanceId">,
  b: Pick<SubscribedMember, "memberId" | "groupInstanceId">,
): number {
  if (a.groupInstanceId !== null && b.groupInstanceId !== null) {
    return compareText(a.groupInstanceId, b.groupInstanceId);
  }
  if (a.groupInstanceId !== null) return -1;
  if (b.groupInstanceId !== null) return 1;
  return compareText(a.memberId, b.memberId);
}

/** By UTF-16 code units, as Java compares. */
export function compareText(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
