/**
 * A sparse index from timestamp to offset in one segment.
 *
 *   0            8        12
 *   ┌────────────┬────────┐   timestamp = the largest so far in the segment
 *   │ timestamp  │relative│   relative  = (last offset of the batch that has it) - baseOffset
 *   └────────────┴────────┘
 *
 * Invariants:
 *   - timestamps strictly increase, relative offsets increase
 *   - every record before an entry's batch has a timestamp at or below the entry's
 *   - the last entry of a sealed segment is the largest timestamp of the segment
 *
 * Like the offset index, the file has no checksum, and may end with zeros if Kafka preallocated it.
 * Timestamps beyond the safe integer range are clamped for comparison.
 */
import { int64At, putInt64 } from "@naru/protocol";
import type { Disk } from "@naru/runtime";

import { IndexFile } from "./index-file.ts";

export const TIME_INDEX_ENTRY_BYTES = 12;
const RELATIVE_OFFSET_AT = 8;

export interface TimestampOffset {
  /** -1 if there is no entry. */
  readonly timestamp: number;
  readonly offset: number;
}

export class TimeIndex {
  readonly file: IndexFile;
  readonly baseOffset: number;

  constructor(disk: Disk, path: string, baseOffset: number) {
    this.file = new IndexFile(disk, path, TIME_INDEX_ENTRY_BYTES);
    this.baseOffset = baseOffset;
  }

  /** Loads the index file. Returns an error message if it is corrupt and must be rebuilt. */
  load(fileBytes: number): string | undefined {
    if (fileBytes % TIME_INDEX_ENTRY_BYTES !== 0) {
      return `has ${fileBytes} bytes, expected a multiple of ${TIME_INDEX_ENTRY_BYTES}`;
    }
    this.file.useFile(fileBytes / TIME_INDEX_ENTRY_BYTES);
    this.file.useFile(this.#realCount());
    const first = this.#at(0);
    const last = this.lastEntry;
    if (this.file.count === 0) return undefined;
    if (last.offset < this.baseOffset) return `ends with offset ${last.offset}`;
    if (last.timestamp < first.timestamp) return `ends with timestamp ${last.timestamp}`;
    return undefined;
  }

  startEmpty(): void {
    this.file.startEmpty();
  }

  isFull(bytesMax: number, moreEntries: number): boolean {
    return (this.file.count + moreEntries) * TIME_INDEX_ENTRY_BYTES > bytesMax;
  }

  /** Adds an entry if its timestamp is larger than that of the last entry. */
  append(timestamp: number, offset: number): void {
    if (timestamp <= this.lastEntry.timestamp) return;
    const entry = this.file.add();
    putInt64(entry, 0, timestamp);
    entry.writeInt32BE(offset - this.baseOffset, RELATIVE_OFFSET_AT);
  }

  /** Returns the last entry at or below `timestamp`, or (-1, baseOffset) if there is none. */
  lookup(timestamp: number): TimestampOffset {
    return this.#at(this.#countWhile((entry) => entry.timestamp <= timestamp) - 1);
  }

  get lastEntry(): TimestampOffset {
    return this.#at(this.file.count - 1);
  }

  /** Removes the entries of `offset` and above. */
  truncateTo(offset: number): void {
    this.file.truncateToEntries(this.#countWhile((entry) => entry.offset < offset));
  }

  /** Counts the entries that match `matches` by binary search. They must form a prefix. */
  #countWhile(matches: (entry: TimestampOffset) => boolean, start = 0): number {
    let low = start;
    let high = this.file.count;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (matches(this.#at(middle))) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #at(index: number): TimestampOffset {
    if (index < 0 || this.file.count === 0) return { timestamp: -1, offset: this.baseOffset };
    const entry = this.file.entry(index);
    return {
      timestamp: int64At(entry, 0),
      offset: this.baseOffset + entry.readInt32BE(RELATIVE_OFFSET_AT),
    };
  }

  /** Counts the entries before the trailing zeros of a preallocated file. */
  #realCount(): number {
    // The first entry can be all zeros: timestamp 0 at the base offset. Later entries have larger
    // timestamps. An all-zero file counts as that entry only if it is exactly one entry long.
    const { count } = this.file;
    if (count <= 1 || this.#at(count - 1).timestamp > 0) return count;
    const realCount = this.#countWhile(({ timestamp }) => timestamp > 0, 1);
    const { timestamp, offset } = this.#at(0);
    const isZero = timestamp === 0 && offset === this.baseOffset;
    return realCount === 1 && isZero ? 0 : realCount;
  }
}
