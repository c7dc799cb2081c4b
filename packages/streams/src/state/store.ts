/**
 * One store of one task. A write moves down through three layers, and a read checks them in the
 * same order:
 *
 *   record cache   the last write of each key
 *        │ flush: the write is sent to the changelog and forwarded downstream
 *   pending        in memory, discarded on abort
 *        │ checkpoint: after a commit, together with the changelog offset
 *   storage        SQLite, RocksDB or memory
 */
import { bytesOf, payloadOf, successor, type Bytes } from "../bytes/bytes.ts";
import { codecOf, type AnySerde, type Codec } from "../bytes/codec.ts";
import type { Change, InputRecord, OutputRecord, StreamRecord } from "../stream-record.ts";
import { LoggedRows } from "./logged-rows.ts";
import type { KeyRange } from "./sorted-map.ts";
import { sortIncrementally, type Steps } from "./steps.ts";
import { isRow, type Checkpoint, type Row, type Storage, type Write } from "./storage.ts";
import { keyCheckOf } from "./store-kind.ts";
import type { StoreSpec } from "./store-spec.ts";
import type { TaskOffsetMetadata } from "./task-offset-metadata.ts";
import { firstRows, readInPages, WriteLayer } from "./write-layer.ts";

export interface StoreOptions {
  readonly spec: StoreSpec;
  readonly storage: Storage;
  readonly isInMemory: boolean;
  /** The topic that restores the store: its changelog, or a source topic used as one. */
  readonly topic: string;
  readonly partition: number;
  /** Sends a changelog record. undefined if the store writes no changelog. */
  readonly send: ((record: OutputRecord) => void) | undefined;
  readonly marks: TaskOffsetMetadata;
  readonly cacheMaxBytes: number;
  readonly wrapSerde: (serde: AnySerde) => AnySerde;
}

/** The record that causes a write. */
export type RecordContext = Omit<StreamRecord, "key" | "value">;

export interface TimestampedValue {
  readonly value: unknown;
  readonly timestamp: number;
}

/** "forwarded" ignores writes in the record cache, which downstream nodes have not received. */
export type RowVersion = "latest" | "forwarded";

interface CachedWrite extends Write, RecordContext {
  /** The cache is flushed in the order of each key's last write. */
  readonly order: number;
}

export class Store {
  readonly options: StoreOptions;
  readonly keys: Codec;
  readonly values: Codec;
  readonly logged: LoggedRows;
  /** The offset after the last changelog record that was restored or acknowledged. */
  nextOffset = 0;
  /** The highest timestamp among the records that were restored. */
  restoredTimestamp = -1;
  /** Set for a table's store. Receives each change when it is flushed from the cache. */
  listener:
    | {
        readonly sendsOldValues: boolean;
        readonly forward: (record: StreamRecord) => void;
        readonly fail: (record: StreamRecord, error: unknown) => void;
      }
    | undefined;
  /** Initially `options.send`. A task replaces it to send changelog records after their results. */
  sendToChangelog: StoreOptions["send"];
  protected readonly isCached: boolean;
  readonly #dirty = new WriteLayer<CachedWrite>();
  readonly #checkKey: (key: Bytes) => void;
  #writeCount = 0;

  constructor(options: StoreOptions) {
    const { spec, topic, wrapSerde } = options;
    this.options = options;
    this.sendToChangelog = options.send;
    this.#checkKey = keyCheckOf(spec, options.marks);
    this.keys = codecOf(wrapSerde(spec.key), { topic, isKey: true });
    this.values = codecOf(wrapSerde(spec.value), { topic, isKey: false });
    this.isCached = spec.caching && options.cacheMaxBytes > 0;
    this.logged = new LoggedRows(options.storage, {
      cachesReads: this.isCached && !options.isInMemory,
    });
  }

  get dirtyBytes(): number {
    return this.#dirty.sizeBytes;
  }

  get dirtyCount(): number {
    return this.#dirty.size;
  }

  get(key: unknown, version: RowVersion = "latest"): TimestampedValue | undefined {
    const rowKey = this.rowKey(key);
    const skipsCache = version === "forwarded" && this.#dirty.get(rowKey) !== undefined;
    const row = skipsCache ? this.replacedRow(rowKey) : this.row(rowKey);
    return row && { value: this.values.decode(row.value), timestamp: this.changeTimestamp(row) };
  }

  /** A null value deletes the row. */
  put(key: unknown, value: unknown, context: RecordContext, timestamp = context.timestamp): void {
    if (value === null || value === undefined) this.write(this.rowKey(key), null, context);
    else this.write(this.rowKey(key), this.values.encode(value), context, timestamp);
  }

  /** Whether `update` needs the old value from its caller. A cached store looks it up itself. */
  get needsOldValues(): boolean {
    return !this.isCached && this.listener?.sendsOldValues === true;
  }

  /**
   * Returns the old value if `update` needs it, as a separate copy since aggregators may mutate.
   */
  oldValue(key: unknown): unknown {
    return this.needsOldValues ? this.get(key)?.value : null;
  }

  /**
   * Updates a table's row. Without a cache, the operator's change is forwarded directly, as in
   * Java. `encoded` is the new value, if the operator has already serialized it.
   */
  update(
    key: unknown,
    change: Change & { readonly encoded?: Bytes | undefined },
    context: RecordContext,
    timestamp = context.timestamp,
  ): void {
    if (change.encoded === undefined) this.put(key, change.newValue, context, timestamp);
    else this.write(this.rowKey(key), change.encoded, context, timestamp);
    if (this.isCached) return;
    const { sendsOldValues, forward } = this.listener!;
    const value = {
      newValue: change.newValue ?? null,
      oldValue: sendsOldValues ? (change.oldValue ?? null) : null,
    };
    forward(
      this.uncachedChange({
        key,
        value,
        timestamp,
        headers: context.headers,
        origin: context.origin,
      }),
    );
  }

  row(key: Bytes): Row | undefined {
    const found = this.#dirty.get(key) ?? this.logged.get(key);
    return isRow(found) ? found : undefined;
  }

  write(
    key: Bytes,
    value: Bytes | null,
    context: RecordContext,
    timestamp = context.timestamp,
  ): void {
    const { headers, origin } = context;
    this.#writeCount += 1;
    const write = { key, value, timestamp, headers, origin, order: this.#writeCount };
    if (!this.isCached) this.#flush(write);
    else if (value === null && this.#isOnlyCached(key)) this.#dirty.delete(key);
    else this.#dirty.put(write);
  }

  /** Iterates over a range in key order. The store may be written during iteration. */
  scan(fullRange: KeyRange): Iterable<Row> {
    return readInPages(
      (range, count) => firstRows(this.#dirty.overlay(this.logged.range(range), range), count),
      fullRange,
    );
  }

  /** Returns the inclusive range between two keys. null means unbounded. */
  between(from: unknown, to: unknown): KeyRange {
    return {
      from: from === null ? "" : this.rowKey(from),
      to: to === null ? undefined : successor(this.rowKey(to)),
    };
  }

  entryOf(row: Row): [key: unknown, value: unknown] {
    return [this.keyOf(row.key), this.values.decode(row.value)];
  }

  *flush(): Steps {
    for (const write of yield* sortIncrementally(
      [...this.#dirty.values()],
      (a, b) => a.order - b.order,
    )) {
      // A downstream processor may have overwritten the key.
      if (this.#dirty.get(write.key) === write) this.#dirty.delete(write.key);
      this.#flush(write);
      yield;
    }
  }

  /** Applies a record of its changelog. */
  restore({ key, value, timestamp }: InputRecord): void {
    if (key === null) return;
    const changelogKey = bytesOf(key);
    if (value !== null) this.#checkKey(changelogKey);
    this.logged.write({
      key: this.fromChangelogKey(changelogKey),
      value: value && bytesOf(value),
      timestamp,
    });
    this.restoredTimestamp = Math.max(this.restoredTimestamp, timestamp);
  }

  /** Throws STORE_KIND_CHANGED if the stored rows were written by another kind of store. */
  checkKind(): void {
    const [row] = this.options.storage.range({ from: "" });
    if (row !== undefined) this.#checkKey(row.key);
  }

  /** The key before which all rows have expired. */
  get liveFrom(): Bytes {
    return "";
  }

  checkpoint(checkpoint: Checkpoint): Steps {
    return this.logged.checkpoint(checkpoint, this.liveFrom);
  }

  /** Encodes a key as a row key. */
  rowKey(key: unknown): Bytes {
    return this.keys.encode(key);
  }

  keyOf(rowKey: Bytes): unknown {
    return this.keys.decode(rowKey);
  }

  protected fromChangelogKey(key: Bytes): Bytes {
    return key;
  }

  /** The row that a flushed write replaces. */
  protected replacedRow(key: Bytes): Row | undefined {
    return this.logged.get(key);
  }

  /** Returns the timestamp with which a row's change is forwarded. */
  protected changeTimestamp(write: Write): number {
    return write.timestamp;
  }

  protected uncachedChange(record: StreamRecord): StreamRecord {
    return record;
  }

  protected log({ key, value, timestamp, headers }: Write & RecordContext): void {
    this.send(key, value, timestamp, this.options.spec.logsHeaders && headers);
  }

  protected send(
    key: Bytes,
    value: Bytes | null,
    timestamp?: number,
    headers?: RecordContext["headers"],
  ): void {
    const { topic, partition } = this.options;
    this.sendToChangelog?.({
      topic,
      partition,
      key: payloadOf(key),
      value: value === null ? null : payloadOf(value),
      timestamp,
      headers,
      changelog: this,
    });
  }

  /** Deleting a table's row that was never flushed needs no entry, which scans would step over. */
  #isOnlyCached(key: Bytes): boolean {
    return this.listener !== undefined && this.logged.get(key) === undefined;
  }

  #flush(write: CachedWrite): void {
    const { key, value, timestamp, headers, origin } = write;
    const listener = this.isCached ? this.listener : undefined;
    const old =
      listener !== undefined && (value === null || listener.sendsOldValues)
        ? this.replacedRow(key)
        : undefined;
    this.logged.write({ key, value, timestamp });
    if (listener === undefined) return this.log(write);
    // Like Java's cache, do not log or forward the deletion of a row that has expired.
    if (value === null && old === undefined) return;
    this.log(write);

    try {
      const change = {
        newValue: this.#valueOf(write),
        oldValue: listener.sendsOldValues ? this.#valueOf(old) : null,
      };
      listener.forward({
        key: this.keyOf(key),
        value: change,
        timestamp: this.changeTimestamp(write),
        headers,
        origin,
      });
    } catch (error) {
      listener.fail({ key: null, value: null, timestamp, headers, origin }, error);
    }
  }

  #valueOf(write: Write | undefined): unknown {
    return isRow(write) ? this.values.decode(write.value) : null;
  }
}
