/**
 * The row keys of windowed stores start with a prefix that orders them for expiry. It is computed
 * from the rest of the key and from a setting, so the rows must move when that setting changes.
 *
 * Invariant: if a checkpoint names a layout, every row has that layout. Otherwise the rows may have
 * any mix of layouts, as after an earlier release or an interrupted migration.
 */
import { int64, int64At, successor, type Bytes } from "../bytes/bytes.ts";
import { windowSizeMsOf } from "../bytes/windowed-serdes.ts";
import type { Steps } from "./steps.ts";
import type { Row, Storage } from "./storage.ts";
import type { StoreSpec } from "./store-spec.ts";
import { firstRows, readInPages, sizeOf } from "./write-layer.ts";

const SEGMENT_MS_MIN = 60_000;

/** How the prefix of a store's row keys is computed. */
export interface KeyLayout {
  /** Stored in the checkpoint. Layouts with the same name give the same prefixes. */
  readonly name: string;
  prefixOf(rowKey: Bytes): number;
}

/** The size of the fields that follow the user's key. The first field is the row's time. */
export const TAIL_BYTES = { window: 12, session: 16 } as const;

/** Returns the length of the time range whose rows expire together. */
export function segmentMsOf({ retentionMs }: { readonly retentionMs: number }): number {
  return Math.max(retentionMs, SEGMENT_MS_MIN);
}

/** Returns undefined if the store's row keys depend on no setting. */
export function keyLayoutOf({ shape, key: serde }: StoreSpec): KeyLayout | undefined {
  if ("retentionMs" in shape) {
    const segmentMs = segmentMsOf(shape);
    return {
      name: `${shape.kind}/${segmentMs}`,
      prefixOf: (key) => Math.floor(int64At(key, key.length - TAIL_BYTES[shape.kind]) / segmentMs),
    };
  }

  const sizeMs = windowSizeMsOf(serde);
  if (shape.kind !== "suppress" || sizeMs === undefined) return undefined;
  return { name: `suppress/${sizeMs}`, prefixOf: (key) => int64At(key, key.length - 8) + sizeMs };
}

/** Moves the stored rows to a layout, in place and in batches. */
export class KeyMigration {
  movedCount = 0;
  readonly #storage: Storage;
  readonly #layout: KeyLayout;
  #from: Bytes = "";
  #hasDuplicates = false;

  constructor(storage: Storage, layout: KeyLayout) {
    this.#storage = storage;
    this.#layout = layout;
  }

  get isDone(): boolean {
    const { checkpoint } = this.#storage;
    return checkpoint === undefined || checkpoint.layout === this.#layout.name;
  }

  /** Checks about `batchBytes` of rows, and commits the moves. */
  *migrateBatch(batchBytes: number): Steps {
    const storage = this.#storage;
    const rows = readInPages((range, count) => firstRows(storage.range(range), count), {
      from: this.#from,
    });

    let checkedBytes = 0;
    for (const row of rows) {
      if (checkedBytes >= batchBytes) return this.#commit(undefined);
      this.#move(row);
      this.#from = successor(row.key);
      checkedBytes += sizeOf(row);
      yield;
    }

    this.#commit(this.#layout.name);
  }

  #move(row: Row): void {
    const prefix = this.#layout.prefixOf(row.key);
    if (prefix === int64At(row.key, 0)) return;

    // After a change of settings, earlier releases stored a window again under its new prefix.
    const key = int64(prefix) + row.key.slice(8);
    const duplicate = this.#storage.get(key);
    this.#hasDuplicates ||= duplicate !== undefined;

    this.#storage.write({ ...row, value: null });
    if (duplicate === undefined || duplicate.timestamp < row.timestamp)
      this.#storage.write({ ...row, key });
    this.movedCount += 1;
  }

  #commit(layout: string | undefined): void {
    const checkpoint = this.#storage.checkpoint!;
    // Only the changelog shows which duplicate was written last, so it is read again.
    const offsets = this.#hasDuplicates ? {} : checkpoint.offsets;
    this.#storage.commit({ ...checkpoint, offsets, layout });
  }
}
