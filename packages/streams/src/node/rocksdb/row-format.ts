/**
 * How rows are stored in RocksDB.
 *
 *                 key                               value
 *   row           00  key                           timestamp(8)  value
 *   long row      00  first 1,024 bytes  SHA-256    timestamp(8)  length(4)  rest of key  value
 *
 * The library has one 4 KiB buffer for both bounds of a range, so long keys are shortened. Long
 * rows with the same first bytes are then stored in the order of their hashes, and sorted on read.
 */
import { createHash } from "node:crypto";
import { int32At, withLengthPrefix, type Bytes } from "../../bytes/bytes.ts";
import type { KeyRange } from "../../state/sorted-map.ts";
import type { Row } from "../../state/storage.ts";

/** The first stored key after all rows. */
export const ROWS_END: Bytes = "\x01";

const KEY_BYTES_MAX = 1_024;
const AFTER_ALL_HASHES = "\xff".repeat(33);
const TIMESTAMP_BYTES = 8;

export interface StoredValue {
  readonly timestamp: number;
  readonly value: Bytes;
}

export interface StoredRow {
  readonly key: Bytes;
  readonly value: StoredValue;
}

export interface StoredRange {
  readonly start: Bytes;
  /** Exclusive. */
  readonly end?: Bytes;
}

/** The library's options for converting keys and values. It decodes from shared buffers. */
export const encoders = {
  keyEncoder: {
    writeKey: (key: Bytes, target: Buffer, at: number): number =>
      at + target.write(key, at, "latin1"),
    readKey: (source: Buffer, start: number, end: number): Bytes =>
      source.toString("latin1", start, end),
  },
  encoder: {
    encode({ timestamp, value }: StoredValue): Buffer {
      const buffer = Buffer.allocUnsafe(TIMESTAMP_BYTES + value.length);
      buffer.write(value, buffer.writeDoubleBE(timestamp), "latin1");
      return buffer;
    },
    decode: (source: Buffer, { end }: { readonly end?: number }): StoredValue => ({
      timestamp: source.readDoubleBE(),
      value: source.toString("latin1", TIMESTAMP_BYTES, end),
    }),
  },
};

export function storedKeyOf(key: Bytes): Bytes {
  if (!isLong(key)) return `\0${key}`;
  return headOf(key) + createHash("sha256").update(key, "latin1").digest("binary");
}

export function storedValueOf(row: Row): StoredValue {
  if (!isLong(row.key)) return row;
  const value = withLengthPrefix(row.key.slice(KEY_BYTES_MAX)) + row.value;
  return { timestamp: row.timestamp, value };
}

/** Returns the row of a key, which may be long or shortened. */
export function rowOf(key: Bytes, { timestamp, value }: StoredValue): Row {
  if (!isLong(key)) return { key, value, timestamp };

  const keyEnd = 4 + int32At(value, 0);
  return {
    key: key.slice(0, KEY_BYTES_MAX) + value.slice(4, keyEnd),
    value: value.slice(keyEnd),
    timestamp,
  };
}

/** Returns the stored keys that cover a range. They may include long rows outside it. */
export function storedRangeOf({ from, to }: KeyRange): StoredRange {
  const start = headOf(from);
  if (to === undefined) return { start, end: ROWS_END };
  return { start, end: isLong(to) ? headOf(to) + AFTER_ALL_HASHES : headOf(to) };
}

/** Converts the rows of `storedRangeOf(range)` to the rows of the range, in key order. */
export function* rowsOf(stored: Iterable<StoredRow>, range: KeyRange): Generator<Row, void> {
  let sameHead: Row[] = [];
  for (const { key, value } of stored) {
    const row = rowOf(key.slice(1), value);
    if (sameHead.length > 0 && headOf(sameHead[0]!.key) !== headOf(row.key)) {
      yield* sortWithin(sameHead, range);
      sameHead = [];
    }

    if (row.key.length < KEY_BYTES_MAX) yield row;
    else sameHead.push(row);
  }
  if (sameHead.length > 0) yield* sortWithin(sameHead, range);
}

function sortWithin(rows: readonly Row[], { from, to }: KeyRange): Row[] {
  return rows
    .filter(({ key }) => key >= from && (to === undefined || key < to))
    .sort((a, b) => (a.key < b.key ? -1 : 1));
}

function isLong(key: Bytes): boolean {
  return key.length > KEY_BYTES_MAX;
}

function headOf(key: Bytes): Bytes {
  return `\0${key.slice(0, KEY_BYTES_MAX)}`;
}
