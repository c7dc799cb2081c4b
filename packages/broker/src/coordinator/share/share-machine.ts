// One partition of `__share_group_state`.
//
//   snapshot A | update A | snapshot B | snapshot A | update B | update A
//   \_____ redundant ____/
//
// The state of a share partition is its latest snapshot plus the updates after it. The topic is not
// compacted. The shard deletes the records before the oldest snapshot that is still needed, and
// rewrites old snapshots so that an idle share partition does not hold that point back.
import { Writer } from "@naru/protocol";
import {
  decodeShareRecord,
  encodeShareRecord,
  shareRecordTypeId,
  shareRecordTypes,
  type ShareRecordDraft,
} from "@naru/protocol/messages/share-records";
import type { CoordinatorMachine, RecordPosition } from "../runtime/coordinator-machine.ts";
import {
  UNSET,
  applyUpdate,
  type PruneEffect,
  type ShareShardOptions,
  type ShareShardState,
  type ShareStep,
  type ShareTimer,
} from "./share-shard-state.ts";
import { shareCoordinatorKey } from "./share-state-persister.ts";
import { deleteStatesWhere, writeSnapshot } from "./share-state-rules.ts";

/** Shared by all shards: an encoded record is copied into a batch before the next is encoded. */
const writer = new Writer(1_024);

/** Replays share state records, and runs the periodic snapshot and pruning tasks. */
export class ShareMachine implements CoordinatorMachine<
  ShareShardState,
  ShareRecordDraft,
  ShareTimer,
  PruneEffect
> {
  readonly state: ShareShardState;

  constructor(options: ShareShardOptions) {
    this.state = { options, partitions: new Map(), lastOffset: UNSET };
  }

  decode(key: Uint8Array, value: Uint8Array | null): ShareRecordDraft | undefined {
    const isKnown = shareRecordTypeId(key) <= shareRecordTypes.ShareUpdate.typeId;
    return isKnown ? decodeShareRecord(key, value) : undefined;
  }

  encode(record: ShareRecordDraft): { key: Uint8Array; value: Uint8Array | null } {
    writer.reset();
    return encodeShareRecord(record, writer);
  }

  replay(record: ShareRecordDraft, { offset = this.state.lastOffset + 1 }: RecordPosition): void {
    const { partitions } = this.state;
    this.state.lastOffset = offset;
    const id = shareCoordinatorKey(record.key);
    if (record.value === null) {
      partitions.delete(id);
      return;
    }

    const { deliveryCompleteCount = UNSET } = record.value;
    if (record.type === "ShareSnapshot") {
      const value = { ...record.value, deliveryCompleteCount };
      partitions.set(id, { key: record.key, value, snapshotOffset: offset, updateCount: 0 });
    } else {
      const stored = partitions.get(id);
      // The snapshot was pruned, so a newer snapshot or a tombstone follows.
      if (stored === undefined) return;
      stored.value = applyUpdate(stored.value, { ...record.value, deliveryCompleteCount });
      stored.updateCount += 1;
    }
  }

  // Share state is never part of a transaction.
  replayInTransaction(): void {}
  replayTransactionEnd(): void {}

  onLoaded(step: ShareStep): void {
    this.#arm("cold-snapshots", step);
    this.#arm("prune", step);
  }

  onTimer(timer: ShareTimer, step: ShareStep): void {
    if (timer === "prune") this.#prune(step);
    else this.#snapshotColdPartitions(step);
    this.#arm(timer, step);
  }

  #arm(timer: ShareTimer, step: ShareStep): void {
    const { pruneIntervalMs, coldSnapshotIntervalMs } = this.state.options;
    step.armTimer(timer, timer === "prune" ? pruneIntervalMs : coldSnapshotIntervalMs, timer);
  }

  #prune(step: ShareStep): void {
    const { state } = this;
    // A topic may have been deleted while this shard was not loaded.
    deleteStatesWhere({ state, step }, (key) => !state.options.partitionExists(key));
    const beforeOffset = this.#firstNeededOffset();
    if (beforeOffset > 0) step.effect({ beforeOffset });
  }

  #snapshotColdPartitions(step: ShareStep): void {
    const { partitions, lastOffset, options } = this.state;
    const hasOnlySnapshots = lastOffset - this.#firstNeededOffset() < partitions.size;
    if (hasOnlySnapshots) return;
    step.canSplitBatch = true;
    for (const { key, value } of partitions.values()) {
      const ageMs = Math.abs(step.nowMs - value.writeTimestamp);
      if (ageMs >= options.coldSnapshotIntervalMs) writeSnapshot(step, key, value);
    }
  }

  /** Returns the pruning point. The last record is kept so that a load can restore `lastOffset`. */
  #firstNeededOffset(): number {
    let offset = this.state.lastOffset;
    for (const { snapshotOffset } of this.state.partitions.values()) {
      offset = Math.min(offset, snapshotOffset);
    }
    return offset;
  }
}
