import type { ErrorName } from "@naru/protocol";

/** Identifies a share partition: one topic partition as one share group reads it. */
export interface SharePartitionKey {
  readonly groupId: string;
  readonly topicId: string;
  readonly partition: number;
}

/** A range of offsets with one delivery state and one delivery count. */
export interface StateBatch {
  readonly firstOffset: number;
  readonly lastOffset: number;
  /** Available (0), Acknowledged (2) or Archived (4). */
  readonly deliveryState: number;
  readonly deliveryCount: number;
}

/** The stored state that a partition leader loads. */
export interface StoredShareState {
  readonly stateEpoch: number;
  /** -1 until a leader has written one. `share.auto.offset.reset` then applies. */
  readonly startOffset: number;
  /** Sorted and disjoint. An offset that no batch covers is Available with a count of 0. */
  readonly stateBatches: readonly StateBatch[];
}

/** A change to the stored state. On overlap the higher count wins, then the higher state. */
export interface ShareStateUpdate {
  readonly stateEpoch: number;
  readonly leaderEpoch: number;
  /** -1 keeps the stored start offset. */
  readonly startOffset: number;
  /** Acknowledged and archived records at or above the start offset. */
  readonly deliveryCompleteCount: number;
  readonly stateBatches: readonly StateBatch[];
}

/** The progress of a share partition, without its batches. */
export interface ShareStateSummary extends Omit<ShareStateUpdate, "stateBatches"> {}

/** The state with which the group coordinator creates or resets a share partition. */
export interface InitialShareState extends Omit<StoredShareState, "stateBatches"> {}

/** Why an operation on share state failed. */
export interface ShareStateFailure {
  readonly error: Exclude<ErrorName, "NONE">;
  readonly message: string | null;
}

/** The result of an operation on share state. */
export type ShareStateResult<Value = unknown> =
  | ({ readonly error: "NONE" } & Value)
  | ShareStateFailure;

/**
 * Access to share state, like Kafka's Persister. No promise rejects, and a successful result is
 * durable. A failed write may still have been stored. Concurrent calls may be applied in any order.
 */
export interface ShareStatePersister {
  /** Loads the state, and fences leaders with an older epoch. */
  read(key: SharePartitionKey, leaderEpoch: number): Promise<ShareStateResult<StoredShareState>>;
  write(key: SharePartitionKey, update: ShareStateUpdate): Promise<ShareStateResult>;
  /** Creates or resets the state, and fences writes with an older state epoch. */
  initialize(key: SharePartitionKey, initial: InitialShareState): Promise<ShareStateResult>;
  readSummary(key: SharePartitionKey): Promise<ShareStateResult<ShareStateSummary>>;
  delete(key: SharePartitionKey): Promise<ShareStateResult>;
}

/** Returns the coordinator key of a share partition, in the format of FindCoordinator. */
export function shareCoordinatorKey({ groupId, topicId, partition }: SharePartitionKey): string {
  return `${groupId}:${topicId}:${partition}`;
}
