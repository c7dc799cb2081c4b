import {
  UNSET,
  applyUpdate,
  type ShareContext,
  type ShareSnapshot,
  type ShareStep,
  type StoredPartition,
} from "./share-shard-state.ts";
import {
  shareCoordinatorKey,
  type InitialShareState,
  type SharePartitionKey,
  type ShareStateFailure,
  type ShareStateResult,
  type ShareStateSummary,
  type ShareStateUpdate,
  type StoredShareState,
} from "./share-state-persister.ts";
import { mergeStateBatches } from "./state-batches.ts";

const STATE_BATCH_BYTES = 20;
/** An upper bound for a record batch with one snapshot, without its group id and state batches. */
const SNAPSHOT_OVERHEAD_BYTES = 200;

const success = { error: "NONE" } as const;
const uninitializedError = invalidRequestError("The share partition is not initialized.");
const fencedLeaderError: ShareStateFailure = {
  error: "FENCED_LEADER_EPOCH",
  message: "A newer partition leader has loaded the share partition.",
};
const fencedStateError: ShareStateFailure = {
  error: "FENCED_STATE_EPOCH",
  message: "The share partition was initialized again with a newer state epoch.",
};

/** InitializeShareGroupState: creates the state, or resets it to a start offset. */
export function initializeState(
  context: ShareContext,
  key: SharePartitionKey,
  { stateEpoch, startOffset }: InitialShareState,
): ShareStateResult {
  const { step } = context;
  const before = find(context, key)?.value;
  if (before !== undefined && isFenced(stateEpoch, before.stateEpoch)) return fencedStateError;
  // A delayed duplicate must not discard the acknowledgements since the first request.
  if (before?.stateEpoch === stateEpoch && startOffset === UNSET) return success;

  writeSnapshot(step, key, {
    snapshotEpoch: UNSET,
    leaderEpoch: 0,
    ...before,
    stateEpoch,
    startOffset,
    deliveryCompleteCount: startOffset === UNSET ? UNSET : 0,
    createTimestamp: step.nowMs,
    stateBatches: [],
  });
  return success;
}

/** ReadShareGroupState: returns the state, and fences partition leaders with an older epoch. */
export function readState(
  context: ShareContext,
  key: SharePartitionKey,
  leaderEpoch: number,
): ShareStateResult<StoredShareState> {
  const stored = find(context, key);
  if (stored === undefined) return uninitializedError;
  if (isFenced(leaderEpoch, stored.value.leaderEpoch)) return fencedLeaderError;
  // The record is written even if the epoch is unchanged. A deposed coordinator cannot commit it,
  // and therefore cannot return outdated state.
  writeUpdate(context, stored, { ...stored.value, leaderEpoch, stateBatches: [] });
  const { stateEpoch, startOffset, stateBatches } = stored.value;
  return { error: "NONE", stateEpoch, startOffset, stateBatches };
}

/** WriteShareGroupState: stores the state changes of a partition leader. */
export function writeState(
  context: ShareContext,
  key: SharePartitionKey,
  update: ShareStateUpdate,
): ShareStateResult {
  const stored = find(context, key);
  if (stored === undefined) return uninitializedError;
  if (isFenced(update.leaderEpoch, stored.value.leaderEpoch)) return fencedLeaderError;
  if (isFenced(update.stateEpoch, stored.value.stateEpoch)) return fencedStateError;
  if (update.stateBatches.some((batch) => batch.firstOffset > batch.lastOffset)) {
    return invalidRequestError(
      "The first offset of a state batch is greater than its last offset.",
    );
  }
  if (!fitsInSnapshot(context.step, stored, update)) {
    return invalidRequestError("The share state exceeds max.message.bytes of __share_group_state.");
  }
  // Only a read raises the leader epoch.
  writeUpdate(context, stored, { ...update, leaderEpoch: UNSET });
  return success;
}

/** ReadShareGroupStateSummary: a share partition without state has a start offset of -1. */
export function readStateSummary(
  context: ShareContext,
  key: SharePartitionKey,
): ShareStateResult<ShareStateSummary> {
  const {
    stateEpoch = 0,
    leaderEpoch = 0,
    startOffset = UNSET,
    deliveryCompleteCount = UNSET,
  } = find(context, key)?.value ?? {};
  return { error: "NONE", stateEpoch, leaderEpoch, startOffset, deliveryCompleteCount };
}

/** DeleteShareGroupState: also succeeds if there is no state. */
export function deleteState(context: ShareContext, key: SharePartitionKey): ShareStateResult {
  if (find(context, key) !== undefined) {
    context.step.write({ type: "ShareSnapshot", key, version: null, value: null });
  }
  return success;
}

/** Deletes the state of all matching share partitions of a shard. */
export function deleteStatesWhere(
  context: ShareContext,
  matches: (key: SharePartitionKey) => boolean,
): void {
  context.step.canSplitBatch = true;
  for (const { key } of context.state.partitions.values()) {
    if (matches(key)) deleteState(context, key);
  }
}

/** Writes the state as a snapshot with the next snapshot epoch. */
export function writeSnapshot(
  step: ShareStep,
  key: SharePartitionKey,
  state: Omit<ShareSnapshot, "writeTimestamp">,
): void {
  const value = { ...state, snapshotEpoch: state.snapshotEpoch + 1, writeTimestamp: step.nowMs };
  step.write({ type: "ShareSnapshot", key, version: 0, value });
}

/** Returns an error if the key is invalid or its partition does not exist. */
export function checkKey(
  { state }: ShareContext,
  key: SharePartitionKey,
): ShareStateFailure | undefined {
  if (key.groupId === "") return invalidRequestError("The group id cannot be empty.");
  if (key.partition < 0) return invalidRequestError("The partition cannot be negative.");
  if (state.options.partitionExists(key)) return undefined;
  return { error: "UNKNOWN_TOPIC_OR_PARTITION", message: "The topic partition does not exist." };
}

function writeUpdate(
  { state, step }: ShareContext,
  { key, value: before, updateCount }: StoredPartition,
  update: ShareStateUpdate,
): void {
  // A reordered write must not move the start offset back, because those batches were discarded.
  const isOutdated = update.startOffset !== UNSET && update.startOffset < before.startOffset;
  const startOffset = Math.max(update.startOffset, before.startOffset);
  const value = {
    snapshotEpoch: before.snapshotEpoch,
    leaderEpoch: Math.max(update.leaderEpoch, before.leaderEpoch),
    startOffset,
    deliveryCompleteCount: (isOutdated ? before : update).deliveryCompleteCount,
    stateBatches: mergeStateBatches([], update.stateBatches, startOffset),
  };

  if (updateCount < state.options.updatesPerSnapshot) {
    step.write({ type: "ShareUpdate", key, version: 0, value });
  } else {
    writeSnapshot(step, key, applyUpdate(before, value));
  }
}

function fitsInSnapshot(
  step: ShareStep,
  { key, value }: StoredPartition,
  update: ShareStateUpdate,
): boolean {
  const freeBytes = step.batchBytesMax - SNAPSHOT_OVERHEAD_BYTES - Buffer.byteLength(key.groupId);
  const countMax = freeBytes / STATE_BATCH_BYTES;
  // Skip the merge if even its worst case, two boundaries per batch, fits.
  if (2 * (value.stateBatches.length + update.stateBatches.length) <= countMax) return true;
  if (2 * update.stateBatches.length > countMax) return false;
  return applyUpdate(value, update).stateBatches.length <= countMax;
}

function find({ state }: ShareContext, key: SharePartitionKey): StoredPartition | undefined {
  return state.partitions.get(shareCoordinatorKey(key));
}

function isFenced(epoch: number, storedEpoch: number): boolean {
  return epoch !== UNSET && epoch < storedEpoch;
}

function invalidRequestError(message: string): ShareStateFailure {
  return { error: "INVALID_REQUEST", message };
}
