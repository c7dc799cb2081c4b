import type { ErrorName } from "@naru/protocol";
import type { TopicPartition } from "../topic-partition.ts";

/** What a consumer reads. */
export type Subscription =
  | { readonly kind: "topics"; readonly topics: readonly string[] }
  /** Matched here, against the names of all topics that the cluster tells. */
  | { readonly kind: "regexp"; readonly pattern: RegExp }
  /** Matched by the broker, in the syntax of RE2: with the consumer protocol alone. */
  | { readonly kind: "pattern"; readonly pattern: string };

/** An offset to commit: that of the next record to be read. */
export interface OffsetToCommit extends TopicPartition {
  readonly offset: number;
  readonly leaderEpoch?: number | undefined;
  /** At most `offset.metadata.max.bytes` characters. */
  readonly metadata?: string | null | undefined;
}

/** Identifies a group member, so that transactional commits fence stale members (KIP-447). */
export interface GroupMetadata {
  readonly groupId: string;
  readonly memberId: string;
  /**
   * The generation id with the classic protocol, or the member epoch with the consumer protocol.
   */
  readonly generationId: number;
  readonly groupInstanceId: string | null;
}

/** Whoever reads the partitions that a membership brings. Calls never overlap. */
export interface PartitionOwner {
  /** These are the member's from now on. The membership goes on when the promise resolves. */
  partitionsAssigned(partitions: readonly TopicPartition[]): Promise<void>;
  /**
   * These must be given back. Resolves when nothing of them is in hand any more and their offsets
   * are committed: only then may another member have them.
   */
  partitionsRevoked(partitions: readonly TopicPartition[]): Promise<void>;
  /** These belong to others already: the group went on without this member. */
  partitionsLost(partitions: readonly TopicPartition[]): Promise<void>;
  /**
   * What no retry mends: a fenced member, missing rights, protocols that do not fit. The member has
   * no partitions any more.
   */
  membershipFailed(error: Error): void;
  /** JoinGroup is sent. This call and those below may come during one of those above. */
  joining?(): void;
  /** JoinGroup was answered with a generation. */
  joined?(group: { readonly leader: string; readonly protocolName: string | null }): void;
  /** SyncGroup, which left at `sentMs` on the monotonic clock, was answered with an assignment. */
  synced?(sentMs: number): void;
  /** The coordinator answered the heartbeat that left at `sentMs`, on the monotonic clock. */
  heartbeatAnswered?(error: ErrorName, sentMs: number): void;
  /** A heartbeat did not reach the coordinator. The member goes on trying. */
  heartbeatFailed?(error: Error): void;
}

export interface LeaveOptions {
  /** When it is over, however far user code and brokers are. */
  readonly timeoutMs: number;
  /** For the broker's log (KIP-800). */
  readonly reason: string;
  /**
   * Whether a static member gives up its place. Else it goes without a word, for it may be back
   * before its session is over.
   */
  readonly isForGood?: boolean;
}

/** A member of a group, whatever its protocol. Heartbeats have timers of their own. */
export interface GroupMember {
  /**
   * Joins in the background, and again whenever that is needed. Does nothing when it has started; a
   * member that has left or failed begins anew.
   */
  start(): void;
  /** Says what is read from now on. Returns whether that is news: then an assignment follows. */
  subscribe(subscription: Subscription): boolean;
  /** Rejects with what the coordinator answered, once trying again does not help. */
  commit(
    offsets: readonly OffsetToCommit[],
    options?: { readonly signal?: AbortSignal | undefined },
  ): Promise<void>;
  /** What the next records are committed with. */
  readonly metadata: GroupMetadata;
  /** Gives all partitions back and leaves; never rejects. */
  leave(options: LeaveOptions): Promise<void>;
  /** Requests a rebalance. */
  enforceRebalance(reason?: string): void;
}
