import type { TopicPartition } from "../../topic-partition.ts";

/** A member of a classic group, as seen by the group leader. */
export interface SubscribedMember {
  readonly memberId: string;
  /** The instance id of a static member, otherwise null. */
  readonly groupInstanceId: string | null;
  /** The member's `client.rack`, or null if it is unset. */
  readonly rackId: string | null;
  readonly topics: readonly string[];
  /** The partitions that the member owns during the rebalance. Empty with the eager protocol. */
  readonly ownedPartitions: readonly TopicPartition[];
  /** The generation that assigned the owned partitions, or -1 if there is none or it is unknown. */
  readonly generationId: number;
  /** User data from the member's assignor of the same name. */
  readonly userData: Uint8Array | null;
}

/** The input of an assignor: the members and their topics. */
export interface GroupToAssign {
  readonly members: readonly SubscribedMember[];
  /** The replica racks of each partition, for every subscribed topic that exists. */
  readonly topics: ReadonlyMap<string, readonly ReadonlySet<string>[]>;
}

/** Partitions by member id. An omitted member gets no partitions. */
export type GroupAssignment = ReadonlyMap<string, readonly TopicPartition[]>;

/** Assigns partitions to members of a classic group, like Java's `ConsumerPartitionAssignor`. */
export interface PartitionAssignor {
  /** The assignor's name. All members of a group must support an assignor with the same name. */
  readonly name: string;
  /**
   * Whether the assignor never assigns a partition that another member still owns (KIP-429). If all
   * assignors are cooperative, members keep consuming their retained partitions during a rebalance.
   */
  readonly isCooperative?: boolean;
  /** Returns user data to send to the group leader. Receives the member's last assignment. */
  userData?(previous: {
    readonly partitions: readonly TopicPartition[];
    readonly generationId: number;
  }): Uint8Array | null;
  /** Called on the group's leader. */
  assign(group: GroupToAssign): GroupAssignment;
  /** Called on the leader after `assign`. Returns user data to send with a member's assignment. */
  assignmentUserData?(memberId: string): Uint8Array | null;
  /** Called on every member with the leader's decision, before partitions are revoked or added. */
  onAssignment?(assignment: {
    readonly partitions: readonly TopicPartition[];
    readonly userData: Uint8Array | null;
  }): void;
}

/** An assignor that encodes and decodes its own subscriptions, which need not use Java's format. */
export interface OpaqueAssignor {
  readonly name: string;
  readonly isCooperative?: false;
  /** This member's entry in JoinGroup. */
  protocol(): { readonly name: string; readonly metadata: Uint8Array };
  /** The topics that the leader assigns in this group. Default: the leader's own. */
  topicsOf?(members: readonly { readonly metadata: Uint8Array }[]): readonly string[];
  /**
   * Called on the leader after those topics' metadata is refreshed. Returns SyncGroup assignments.
   */
  assignBytes(
    members: readonly { readonly memberId: string; readonly metadata: Uint8Array }[],
  ): Promise<{ memberId: string; assignment: Uint8Array }[]>;
}

/** Orders members as Java does: static members by instance id, then the others by member id. */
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

/** Compares by UTF-16 code units, as Java does. */
export function compareText(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

/** Returns each member's topics as a set. */
export function subscriptionsOf(
  members: readonly SubscribedMember[],
): Map<SubscribedMember, Set<string>> {
  return new Map(members.map((member) => [member, new Set(member.topics)]));
}
