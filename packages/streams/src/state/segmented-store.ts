/**
 * A store of windows or sessions. Its keys are `Windowed`.
 *
 *   changelog   key                              time(8)  rest
 *   row         segment(8)  escaped key  00 00   time(8)  rest
 *
 * For a window, time is the start and rest is a sequence number (4). For a session, time is the end
 * and rest is the start (8). A segment is a time range, so expired rows sort first. A 00 in the key
 * is escaped as 00 01, so the rows of one key are contiguous within a segment.
 */
import { assert } from "@naru/runtime";
import { int32, int64, int64At, type Bytes } from "../bytes/bytes.ts";
import type { Windowed } from "../bytes/windowed-serdes.ts";
import { NO_HEADERS, type StreamRecord } from "../stream-record.ts";
import { FilteredStorage } from "./filtered-storage.ts";
import type { StreamTime } from "./horizon.ts";
import { segmentMsOf, TAIL_BYTES } from "./key-layout.ts";
import type { Steps } from "./steps.ts";
import type { KeyRange } from "./sorted-map.ts";
import type { Checkpoint, Row, Write } from "./storage.ts";
import { maxTimestampKeyOf } from "./store-kind.ts";
import type { StoreShape } from "./store-spec.ts";
import { Store, type RecordContext, type StoreOptions } from "./store.ts";
import type { OffsetMetadataValue } from "./task-offset-metadata.ts";

export class SegmentedStore extends Store {
  readonly shape: Extract<StoreShape, { retentionMs: number }>;
  /** The combined size of the time and rest fields. */
  readonly #tailBytes: number;
  /** The highest time written so far, up to the horizon. Retention is measured from it. */
  readonly #maxTimestamp: StreamTime;
  readonly #filtered: FilteredStorage | undefined;
  #sequence: OffsetMetadataValue | undefined;
  /** The sorted segments that contain rows. Loaded on first use. */
  #knownSegments: number[] | undefined;

  constructor(options: StoreOptions) {
    const filtered = options.isInMemory ? undefined : new FilteredStorage(options.storage);
    super({ ...options, storage: filtered ?? options.storage });
    this.#filtered = filtered;

    const { shape, name } = options.spec;
    assert("retentionMs" in shape, "a segmented store has a retention");
    this.shape = shape;
    this.#tailBytes = TAIL_BYTES[shape.kind];
    this.#maxTimestamp = options.marks
      .horizon(name)
      .limit(options.marks.get(maxTimestampKeyOf(name)));
  }

  /** Returns the rows of a key within an inclusive time range, oldest first, until `isPast`. */
  fetch(key: unknown, fromMs: number, toMs: number, isPast?: (row: Row) => boolean): Row[] {
    const prefix = escapeKey(this.keys.encode(key));
    const from = Math.max(0, fromMs, this.#visibleFromMs);
    const to = Math.min(toMs, Number.MAX_SAFE_INTEGER);
    const rows: Row[] = [];
    for (const segment of from > to ? [] : this.#segments) {
      if (segment < this.#segmentOf(from) || segment > this.#segmentOf(to)) continue;
      const head = int64(segment) + prefix;
      const range = { from: concatFlat(head, int64(from)), to: concatFlat(head, int64(to + 1)) };
      for (const row of this.isCached ? super.scan(range) : this.logged.range(range)) {
        if (isPast?.(row) === true) return rows;
        rows.push(row);
      }
    }
    return rows;
  }

  timeOf(rowKey: Bytes): number {
    return int64At(rowKey, rowKey.length - this.#tailBytes);
  }

  /** Returns whether rows with this time are past their retention. */
  isExpired(timeMs: number): boolean {
    return timeMs < this.#retainedFromMs;
  }

  override *scan(range: KeyRange): Iterable<Row> {
    for (const row of super.scan(range)) if (this.timeOf(row.key) >= this.#visibleFromMs) yield row;
  }

  override row(key: Bytes): Row | undefined {
    return this.timeOf(key) < this.#visibleFromMs ? undefined : super.row(key);
  }

  override write(key: Bytes, value: Bytes | null, cause: RecordContext, timestamp?: number): void {
    const segment = int64At(key, 0);
    const segments = this.#segments;
    if (!segments.includes(segment))
      this.#knownSegments = [...segments, segment].sort((a, b) => a - b);
    super.write(
      this.#retainsDuplicates ? concatFlat(key.slice(0, -4), this.#nextSequence()) : key,
      value,
      cause,
      timestamp,
    );
  }

  override get liveFrom(): Bytes {
    // A late record can update a session or sliding window up to one more retention period back.
    const marginMs = this.isCached ? this.shape.retentionMs : 0;
    return int64(this.#segmentOf(Math.max(0, this.#retainedFromMs - marginMs)));
  }

  override checkpoint(checkpoint: Checkpoint): Steps {
    const firstLiveSegment = int64At(this.liveFrom, 0);
    this.#knownSegments = this.#knownSegments?.filter((segment) => segment >= firstLiveSegment);
    this.#filtered?.forgetBefore(firstLiveSegment);
    return super.checkpoint(checkpoint);
  }

  override rowKey({ key, window: { start, end } }: Windowed<unknown>): Bytes {
    const bytes = this.keys.encode(key);
    return this.shape.kind === "window"
      ? this.#rowKeyOf(bytes, start, int64(start) + int32(0))
      : this.#rowKeyOf(bytes, end, int64(end) + int64(start));
  }

  override keyOf(rowKey: Bytes): Windowed<unknown> {
    const time = this.timeOf(rowKey);
    const window =
      this.shape.kind === "window"
        ? { start: time, end: time + this.shape.sizeMs }
        : { start: int64At(rowKey, rowKey.length - 8), end: time };
    return { key: this.keys.decode(this.#recordKeyOf(rowKey)), window };
  }

  protected override fromChangelogKey(key: Bytes): Bytes {
    return this.#rowKeyOf(
      key.slice(0, -this.#tailBytes),
      this.timeOf(key),
      key.slice(-this.#tailBytes),
    );
  }

  protected override replacedRow(key: Bytes): Row | undefined {
    return this.isExpired(this.timeOf(key)) ? undefined : super.replacedRow(key);
  }

  protected override changeTimestamp({ key, timestamp }: Write): number {
    return this.shape.kind === "session" ? this.timeOf(key) : timestamp;
  }

  protected override uncachedChange(record: StreamRecord): StreamRecord {
    if (this.shape.kind === "window") return record;
    return {
      ...record,
      timestamp: (record.key as Windowed<unknown>).window.end,
      headers: NO_HEADERS,
    };
  }

  protected override log({ key, value, timestamp, headers }: Write & RecordContext): void {
    // With duplicates, a null value advances time in Java's in-memory store but not in its disk
    // store.
    if (value !== null || !this.#retainsDuplicates || this.options.isInMemory) {
      this.#maxTimestamp.observe(this.timeOf(key));
    }
    this.send(
      this.#recordKeyOf(key) + key.slice(-this.#tailBytes),
      value,
      timestamp,
      this.options.spec.logsHeaders && headers,
    );
  }

  get #retainsDuplicates(): boolean {
    return this.shape.kind === "window" && this.shape.retainDuplicates;
  }

  get #retainedFromMs(): number {
    return this.#maxTimestamp.value - this.shape.retentionMs + 1;
  }

  /** Java's cache still returns rows past their retention, and aggregates depend on that. */
  get #visibleFromMs(): number {
    return this.isCached ? 0 : this.#retainedFromMs;
  }

  get #segments(): readonly number[] {
    if (this.#knownSegments !== undefined) return this.#knownSegments;
    const found: number[] = [];
    for (;;) {
      const [row] = super.scan({ from: int64((found.at(-1) ?? -1) + 1) });
      if (row === undefined) return (this.#knownSegments = found);
      found.push(int64At(row.key, 0));
    }
  }

  #segmentOf(timeMs: number): number {
    return Math.floor(timeMs / segmentMsOf(this.shape));
  }

  #rowKeyOf(key: Bytes, timeMs: number, tail: Bytes): Bytes {
    return concatFlat(int64(this.#segmentOf(timeMs)), escapeKey(key), tail);
  }

  #recordKeyOf(rowKey: Bytes): Bytes {
    const key = rowKey.slice(8, -this.#tailBytes - 2);
    return key.includes("\x00") ? key.replaceAll("\x00\x01", "\x00") : key;
  }

  #nextSequence(): Bytes {
    // Start at the changelog's end offset, which no sequence number written by Java exceeds.
    this.#sequence ??= this.options.marks.get(
      `${this.options.spec.name} sequence`,
      this.nextOffset,
    );
    this.#sequence.value = (this.#sequence.value + 1) & 0x7fff_ffff;
    return int32(this.#sequence.value);
  }
}

/** Concatenates into one string. The rope that `+` creates is slower to hash and to compare. */
function concatFlat(...parts: Bytes[]): Bytes {
  return parts.join("");
}

function escapeKey(key: Bytes): Bytes {
  return `${key.includes("\x00") ? key.replaceAll("\x00", "\x00\x01") : key}\x00\x00`;
}
