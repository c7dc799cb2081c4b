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
 * If it does not match, the other marks are stale. Naru 0.10.0 does the same with the marks of
 * horizons, so their names start with "~", and they have a sum of their own.
 */
import type { OffsetToCommit } from "@naru/client";
import { murmur2 } from "@naru/protocol";
import { BytesReader } from "../bytes/bytes-reader.ts";
import { bufferOf, bytesOf, int32, int64, withLengthPrefix } from "../bytes/bytes.ts";
import { Horizon } from "./horizon.ts";

export interface OffsetMetadataValue {
  value: number;
}

const OFFSET_SUM_KEY = "naru";
const HORIZON_PREFIX = "~";
/** This many fit the default `offset.metadata.max.bytes`. Further marks are reset, as in Java. */
const ENTRY_COUNT_MAX = 150;

export class TaskOffsetMetadata {
  /** The highest timestamp that was processed, by topic. */
  readonly partitionTimes = new Map<string, number>();
  readonly #entries = new Map<string, OffsetMetadataValue>();
  readonly #horizonEntries = new Map<string, OffsetMetadataValue>();
  readonly #horizons = new Map<string, Horizon>();
  readonly #nowMs: number | undefined;
  readonly #highestTime: number;

  /** Without `nowMs`, no horizon holds back stream time, as in Java. */
  constructor(committed: readonly OffsetToCommit[] = [], nowMs?: number) {
    this.#nowMs = nowMs;
    for (const { topic, metadata } of committed) {
      const { partitionTime, entries } = decode(metadata ?? "");
      this.partitionTimes.set(topic, partitionTime);
      for (const [name, value] of currentEntries(entries, committed))
        (name.startsWith(HORIZON_PREFIX) ? this.#horizonEntries : this.#entries).set(name, {
          value,
        });
    }
    this.#highestTime = Math.max(-1, ...this.partitionTimes.values());
  }

  /** Returns the named mark. `initial` is its value if none was committed. */
  get(name: string, initial = -1): OffsetMetadataValue {
    return this.#entries.getOrInsert(hashName(name), { value: initial });
  }

  /** Like `get`, for a mark that is valid only if a task with horizons committed it. */
  horizonMark(name: string, initial = -1): OffsetMetadataValue {
    return this.#horizonEntries.getOrInsert(HORIZON_PREFIX + hashName(name), { value: initial });
  }

  /** Returns the horizon of a store. */
  horizon(name: string): Horizon {
    return this.#horizons.getOrInsertComputed(name, () => {
      if (this.#nowMs === undefined) return new Horizon({ value: Infinity });

      // The windows that were closed without a horizon stay closed, unless they are in the future.
      const mark = this.horizonMark(`${name} horizon`, Math.min(this.#highestTime, this.#nowMs));
      // An instance whose clock was ahead must not disable the horizon permanently.
      mark.value = Math.min(mark.value, Math.max(this.#highestTime, this.#nowMs));
      return new Horizon(mark);
    });
  }

  has(name: string): boolean {
    return this.#entries.has(hashName(name));
  }

  /** Adds the metadata to the offsets, which must cover all partitions of the task. */
  annotate(offsets: readonly (OffsetToCommit & { partitionTime: number })[]): OffsetToCommit[] {
    const entries = [...this.#entries, ...this.#horizonEntries].slice(0, ENTRY_COUNT_MAX);
    const sum = { value: sumOf(offsets) };
    entries.push([OFFSET_SUM_KEY, sum]);
    if (this.#horizonEntries.size > 0) entries.push([HORIZON_PREFIX, sum]);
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

/** Returns a function that reads a horizon mark from a task's committed offsets, or returns -1. */
export function horizonMarksOf(committed: readonly OffsetToCommit[]): (name: string) => number {
  const entries = new Map(currentEntries(decode(committed[0]?.metadata ?? "").entries, committed));
  return (name) => entries.get(HORIZON_PREFIX + hashName(name)) ?? -1;
}

/** Returns the marks that were written with these offsets, rather than copied to them. */
function currentEntries(
  entries: ReadonlyMap<string, number>,
  committed: readonly OffsetToCommit[],
): [name: string, value: number][] {
  const sum = sumOf(committed);
  return [...entries].filter(([name]) => {
    const sumKey = name.startsWith(HORIZON_PREFIX) ? HORIZON_PREFIX : OFFSET_SUM_KEY;
    return name !== sumKey && entries.get(sumKey) === sum;
  });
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
