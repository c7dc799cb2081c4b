import type { Bytes } from "../bytes/bytes.ts";
import type { KeyRange } from "./sorted-map.ts";
import { sortInSteps, type Steps } from "./steps.ts";
import { isRow, type Checkpoint, type Row, type Storage, type Write } from "./storage.ts";
import { firstRows, paged, WriteLayer } from "./write-layer.ts";

/**
 * The rows of a store as its changelog has them. Writes stay in memory until `checkpoint`, so an
 * abort takes them back by dropping this object.
 */
export class LoggedRows {
  readonly storage: Storage;
  #pending = new WriteLayer<Write>();
  /** Copies of rows in the storage, oldest first: the clean entries of the record cache. */
  readonly #clean: WriteLayer<Row> | undefined;

  constructor(storage: Storage, { cachesReads }: { readonly cachesReads: boolean }) {
    this.storage = storage;
    this.#clean = cachesReads ? new WriteLayer() : undefined;
  }

  get pendingBytes(): number {
    return this.#pending.sizeBytes;
  }

  get cleanBytes(): number {
    return this.#clean?.sizeBytes ?? 0;
  }

  get(key: Bytes): Row | undefined {
    const known = this.#pending.get(key) ?? this.#clean?.get(key);
    if (known !== undefined) return isRow(known) ? known : undefined;
    const row = this.storage.get(key);
    if (row !== undefined) this.#clean?.put(row);
    return row;
  }

  range(range: KeyRange): Iterable<Row> {
    return this.#pending.over(this.storage.range(range), range);
  }

  write(write: Write): void {
    this.#clean?.delete(write.key);
    this.#pending.put(write);
  }

  /** Drops the oldest clean entries until so many bytes are left. */
  *shrink(cleanBytes: number): Steps {
    for (const { key } of this.#clean?.values() ?? []) {
      if (this.cleanBytes <= cleanBytes) return;
      this.#clean?.delete(key);
      yield;
    }
  }

  /**
   * Commits the writes to the storage, and deletes the keys before `liveFrom`. Reads may come
   * between the steps, writes may not.
   */
  *checkpoint(checkpoint: Checkpoint, liveFrom: Bytes): Steps {
    const { storage } = this;
    // A B-tree takes keys in their order twice as fast.
    const writes = yield* sortInSteps([...this.#pending.values()], (a, b) =>
      a.key < b.key ? -1 : 1,
    );
    for (const write of writes) {
      if (write.key < liveFrom) continue;
      storage.write(write);
      if (isRow(write)) this.#clean?.put(write);
      else this.#clean?.delete(write.key);
      yield;
    }
    const read = (range: KeyRange, count: number): Row[] => firstRows(storage.range(range), count);
    for (const row of liveFrom === "" ? [] : paged(read, { from: "", to: liveFrom })) {
      storage.write({ ...row, value: null });
      this.#clean?.delete(row.key);
      yield;
    }
    storage.commit(checkpoint);
    this.#pending = new WriteLayer();
  }
}
