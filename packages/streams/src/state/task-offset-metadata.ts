/**
 * Marks are the task state that is committed with its offsets: stream times and sequence numbers.
 * They are stored in the metadata of each committed offset, in Java's format, as base64:
 *
 *   02  partition time(8)  count(4) { length(4) name  value(8) }
 *
 * They cannot be restored from the changelog. With at-least-once it is ahead of the offsets, so its
 * newest timestamp would make reprocessed records late.
 *
 * Java copies unknown marks into its own commits. One mark therefore holds the sum of the offsets.
 * If it does not match, the other marks are stale.
 */
import type { OffsetToCommit } from "@naru/client";
import { murmur2 } from "@naru/protocol";
import { BytesReader } from "../bytes/bytes-reader.ts";
import { bufferOf, bytesOf, int32, int64, withLengthPrefix } from "../bytes/bytes.ts";

export interface OffsetMetadataValue {
  value: number;
}

const OFFSET_SUM_KEY = "naru";
/** This many fit the default `offset.metadata.max.bytes`. Further marks are reset, as in Java. */
const ENTRY_COUNT_MAX = 150;

export class TaskOffsetMetadata {
  /** The highest timestamp that was processed, by topic. */
  readonly partitionTimes = new Map<string, number>();
  readonly #entries = new Map<string, OffsetMetadataValue>();

  constructor(committed: readonly OffsetToCommit[] = []) {
    for (const { topic, metadata } of committed) {
      const { partitionTime, entries } = decode(metadata ?? "");
      this.partitionTimes.set(topic, partitionTime);
      if (entries.get(OFFSET_SUM_KEY) !== sumOf(committed)) continue;
      entries.delete(OFFSET_SUM_KEY);
      for (const [name, value] of entries) this.#entries.set(name, { value });
    }
  }

  /** Returns the named mark. `initial` is its value if none was committed. */
  get(name: string, initial = -1): OffsetMetadataValue {
    const hashedName = hashName(name);
    const entry = this.#entries.get(hashedName) ?? { value: initial };
    this.#entries.set(hashedName, entry);
    return entry;
  }

  has(name: string): boolean {
    return this.#entries.has(hashName(name));
  }

  /** Adds the metadata to the offsets, which must cover all partitions of the task. */
  annotate(offsets: readonly (OffsetToCommit & { partitionTime: number })[]): OffsetToCommit[] {
    const entries = [...this.#entries].slice(0, ENTRY_COUNT_MAX);
    entries.push([OFFSET_SUM_KEY, { value: sumOf(offsets) }]);
    const list =
      int32(entries.length) +
      entries.map(([name, { value }]) => withLengthPrefix(name) + int64(value)).join("");
    return offsets.map(({ partitionTime, ...offset }) => ({
      ...offset,
      metadata: bufferOf(`\x02${int64(partitionTime)}${list}`).toString("base64"),
    }));
  }
}

/** Returns whether a streams application, in Naru or in Java, committed this offset metadata. */
export function hasPartitionTime(metadata: string): boolean {
  return decode(metadata).partitionTime >= 0;
}

function hashName(name: string): string {
  return (murmur2(Buffer.from(name)) >>> 0).toString(36);
}

function decode(metadata: string): { partitionTime: number; entries: Map<string, number> } {
  const bytes = bytesOf(Buffer.from(metadata, "base64"));
  const reader = new BytesReader(bytes);
  try {
    if (["\x01", "\x02"].includes(reader.take(1))) {
      const partitionTime = reader.int64();
      const read = (): [string, number] => [reader.lengthPrefixed() ?? "", reader.int64()];
      return { partitionTime, entries: new Map(bytes.length > 9 ? reader.list(read) : []) };
    }
  } catch {
    // A tool set the offset, with no metadata or in another format.
  }
  return { partitionTime: -1, entries: new Map() };
}

function sumOf(offsets: readonly OffsetToCommit[]): number {
  return offsets.reduce((sum, { offset }) => sum + offset, 0);
}
