import type { ShareRecordDraft } from "@naru/protocol/messages/share-records";
import type { ShardContext } from "../runtime/shard.ts";
import type { Step } from "../runtime/step.ts";
import type { SharePartitionKey, ShareStateUpdate } from "./share-state-persister.ts";
import { mergeStateBatches } from "./state-batches.ts";

/** The value of an offset, an epoch or a count that is not set. */
export const UNSET = -1;

/** The broker settings and metadata that the share coordinator uses. */
export interface ShareShardOptions {
  readonly updatesPerSnapshot: number;
  readonly pruneIntervalMs: number;
  readonly coldSnapshotIntervalMs: number;
  partitionExists(key: SharePartitionKey): boolean;
}

/** The complete state of a share partition, as a snapshot record stores it. */
export interface ShareSnapshot extends ShareStateUpdate {
  readonly snapshotEpoch: number;
  readonly createTimestamp: number;
  readonly writeTimestamp: number;
}

/** A share partition in a shard. */
export interface StoredPartition {
  readonly key: SharePartitionKey;
  /** The log offset of the latest snapshot. Earlier records of this key are redundant. */
  readonly snapshotOffset: number;
  /** The latest snapshot with the later updates applied. */
  value: ShareSnapshot;
  updateCount: number;
}

/** The state of one partition of `__share_group_state`. */
export interface ShareShardState {
  readonly options: ShareShardOptions;
  /** By coordinator key. */
  readonly partitions: Map<string, StoredPartition>;
  /** The log offset of the latest record. */
  lastOffset: number;
}

/** The periodic tasks of a shard. */
export type ShareTimer = "prune" | "cold-snapshots";

/** Requests the deletion of the records below an offset. */
export interface PruneEffect {
  readonly beforeOffset: number;
}

/** One operation on a shard of `__share_group_state`. */
export type ShareStep = Step<ShareRecordDraft, ShareTimer, PruneEffect>;

/** The context passed to the share coordinator's handlers. */
export type ShareContext = ShardContext<ShareShardState, ShareStep>;

/** Returns the state after an update record. */
export function applyUpdate(
  value: ShareSnapshot,
  update: Omit<ShareStateUpdate, "stateEpoch">,
): ShareSnapshot {
  const startOffset = update.startOffset === UNSET ? value.startOffset : update.startOffset;
  return {
    ...value,
    startOffset,
    leaderEpoch: Math.max(value.leaderEpoch, update.leaderEpoch),
    deliveryCompleteCount: update.deliveryCompleteCount,
    stateBatches: mergeStateBatches(value.stateBatches, update.stateBatches, startOffset),
  };
}
