import type { ErrorName } from "@naru/protocol";
import type { TopicPartition } from "../topic-partition.ts";
import type { Lease } from "./lease.ts";

/** The topics that a consumer subscribes to. */
export type Subscription =
  | { readonly kind: "topics"; readonly topics: readonly string[] }
  /** Matched by the client, against all topic names in the cluster metadata. */
  | { readonly kind: "regexp"; readonly pattern: RegExp }
  /** Matched by the broker, in RE2 syntax. Requires the consumer protocol. */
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

/** Receives a member's rebalance events. Calls never overlap. */
export interface PartitionOwner {
  /** The member renews it whenever the coordinator confirms the membership. */
  readonly lease?: Lease;
  /** Called with newly assigned partitions. The member continues when the promise resolves. */
  partitionsAssigned(partitions: readonly TopicPartition[]): Promise<void>;
  /**
   * Called with partitions to revoke. Resolves when their delivered records are processed and their
   * offsets are committed. Only then may another member own them.
   */
  partitionsRevoked(partitions: readonly TopicPartition[]): Promise<void>;
  /** Called with partitions that may already have new owners, because the member was removed. */
  partitionsLost(partitions: readonly TopicPartition[]): Promise<void>;
  /**
   * Called after a fatal error, such as fencing, an authorization failure or incompatible
   * protocols. The member no longer owns any partition.
   */
  membershipFailed(error: Error): void;
  /** Called when JoinGroup is sent. This call and the ones below may overlap the ones above. */
  joining?(): void;
  /** Called after a successful JoinGroup. */
  joined?(group: { readonly leader: string; readonly protocolName: string | null }): void;
  /** Called for each heartbeat response. */
  heartbeatAnswered?(error: ErrorName): void;
  /** Called when a heartbeat got no response. The member keeps retrying. */
  heartbeatFailed?(error: Error): void;
}

export interface LeaveOptions {
  /** Maximum time to spend leaving, even if a callback or the broker hangs. */
  readonly timeoutMs: number;
  /** The reason to record in the broker's log (KIP-800). */
  readonly reason: string;
  /**
   * Whether a static member leaves permanently. Otherwise it keeps its membership, because it may
   * restart before its session expires.
   */
  readonly isPermanent?: boolean;
  /** Whether to send no leave request, because a restart will continue the membership. */
  readonly staysInGroup?: boolean;
}

/** A group member of either protocol. Heartbeats run on their own timer. */
export interface GroupMember {
  /**
   * Joins in the background, and rejoins whenever necessary. Does nothing if already started.
   * Restarts a member that has left or failed.
   */
  start(): void;
  /** Sets the subscription. Returns whether it changed, in which case an assignment follows. */
  subscribe(subscription: Subscription): boolean;
  /** Commits offsets. Rejects with the coordinator's error if it is not retriable. */
  commit(
    offsets: readonly OffsetToCommit[],
    options?: { readonly signal?: AbortSignal | undefined },
  ): Promise<void>;
  /** The member's current identity, for offset commits. */
  readonly metadata: GroupMetadata;
  /** Whether the last `leave` ended without a response to a leave request. */
  readonly mayRemainInGroup?: boolean;
  /** Revokes all partitions and leaves the group. Never rejects. */
  leave(options: LeaveOptions): Promise<void>;
  /** Requests a rebalance. */
  enforceRebalance(reason?: string): void;
}
