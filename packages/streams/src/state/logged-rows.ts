import { successor, type Bytes } from "../bytes/bytes.ts";
import type { KeyRange } from "./sorted-map.ts";
import { sortByKey } from "./sort-by-key.ts";
import type { Steps } from "./steps.ts";
import {
  isRow,
  type Checkpoint,
  type EpochOffset,
  type Row,
  type Storage,
  type Write,
} from "./storage.ts";
import { firstRows, WriteLayer } from "./write-layer.ts";

/** The number of expired rows that one step deletes. */
const EXPIRY_STEP_ROWS = 512;
/** Expiry commits after this many steps, because RocksDB keeps a transaction in memory. */
const EXPIRY_COMMIT_STEPS = 128;

/**
 * The rows of a store that have been sent to its changelog. Writes stay in memory until
 * `checkpoint`, so an abort rolls them back by discarding this object.
 */
export class LoggedRows {
  readonly storage: Storage;
  /** The name of the rows' `KeyLayout`, once they are migrated to it. */
  layout: string | undefined;
  /** The `epochs` of the next checkpoint. */
  epochs: Checkpoint["epochs"];
  #pending = new WriteLayer<Write>();
  /** The clean entries of the record cache: copies of stored rows, oldest first. */
  readonly #cleanCache: WriteLayer<Row> | undefined;
  /** The storage has no rows before this key. */
  #expiredTo: Bytes = "";

  constructor(storage: Storage, { cachesReads }: { readonly cachesReads: boolean }) {
    this.storage = storage;
    this.#cleanCache = cachesReads ? new WriteLayer() : undefined;
  }

  get pendingBytes(): number {
    return this.#pending.sizeBytes;
  }

  get pendingCount(): number {
    return this.#pending.size;
  }

  /** How often scans have skipped a pending delete. */
  get skippedDeleteCount(): number {
    return this.#pending.skippedDeleteCount;
  }

  get cleanBytes(): number {
    return this.#cleanCache?.sizeBytes ?? 0;
  }

  get(key: Bytes): Row | undefined {
    const cached = this.#pending.get(key) ?? this.#cleanCache?.get(key);
    if (cached !== undefined) return isRow(cached) ? cached : undefined;
    const row = this.storage.get(key);
    if (row !== undefined) this.#cleanCache?.put(row);
    return row;
  }

  range(range: KeyRange): Iterable<Row> {
    return this.#pending.overlay(this.storage.range(range), range);
  }

  write(write: Write): void {
    this.#cleanCache?.delete(write.key);
    this.#pending.put(write);
  }

  setEpoch(partition: number, position: EpochOffset): void {
    this.epochs = { ...this.epochs, [partition]: position };
  }

  /** Evicts the oldest clean entries until at most `cleanBytes` remain. */
  *shrink(cleanBytes: number): Steps {
    for (const { key } of this.#cleanCache?.values() ?? []) {
      if (this.cleanBytes <= cleanBytes) return;
      this.#cleanCache?.delete(key);
      yield;
    }
  }

  /**
   * Commits the pending writes to the storage, and deletes the keys before `liveFrom`. Reads are
   * allowed between the steps, but writes are not.
   */
  *checkpoint(checkpoint: Checkpoint, liveFrom: Bytes): Steps {
    const { storage } = this;
    // B-tree inserts are twice as fast in key order.
    for (const write of yield* this.#sortPending(liveFrom)) {
      storage.write(write);
      if (isRow(write)) this.#cleanCache?.put(write);
      else this.#cleanCache?.delete(write.key);
      yield;
    }
    if (liveFrom > this.#expiredTo) yield* this.#expire(liveFrom, checkpoint);
    this.commit(checkpoint);
    this.#pending = new WriteLayer();
  }

  /** Removes the pending writes, and returns those from `liveFrom` in key order. */
  *takePending(liveFrom: Bytes): Steps<Write[]> {
    const writes = yield* this.#sortPending(liveFrom);
    this.#pending = new WriteLayer();
    return writes;
  }

  /** Commits the rows that were written to the storage. */
  commit(checkpoint: Checkpoint): void {
    const { layout, epochs } = this;
    this.storage.commit({
      ...checkpoint,
      ...(layout !== undefined && { layout }),
      ...(epochs !== undefined && { epochs }),
    });
  }

  /** The pending writes must be in the storage, because `checkpoint` may be committed. */
  *#expire(liveFrom: Bytes, checkpoint: Checkpoint): Steps {
    let from: Bytes | undefined = this.#expiredTo;
    for (let stepCount = 1; from !== undefined; stepCount += 1) {
      from = deleteFirstRows(this.storage, from, liveFrom);
      if (stepCount % EXPIRY_COMMIT_STEPS === 0) this.commit(checkpoint);
      yield;
    }

    for (const { key } of this.#cleanCache?.values() ?? []) {
      if (key < liveFrom) this.#cleanCache?.delete(key);
      yield;
    }
    this.#expiredTo = liveFrom;
  }

  *#sortPending(liveFrom: Bytes): Steps<Write[]> {
    if (this.#pending.isSorted) return [...this.#pending.range({ from: liveFrom })];

    const writes = [...this.#pending.values()];
    return yield* sortByKey(liveFrom === "" ? writes : writes.filter(({ key }) => key >= liveFrom));
  }
}

/** Returns the key from which rows may remain in the range, or undefined if none does. */
function deleteFirstRows(storage: Storage, from: Bytes, to: Bytes): Bytes | undefined {
  if (storage.deleteRange !== undefined) return storage.deleteRange(from, to, EXPIRY_STEP_ROWS);

  const rows = firstRows(storage.range({ from, to }), EXPIRY_STEP_ROWS);
  for (const { key, timestamp } of rows) storage.write({ key, value: null, timestamp });
  return rows.length < EXPIRY_STEP_ROWS ? undefined : successor(rows.at(-1)!.key);
}
