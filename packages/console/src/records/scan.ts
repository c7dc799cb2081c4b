import type { Kafka } from "@naru/client";
import type { OffsetRange, SearchEvent, ShownRecord } from "../api.ts";
import { fetchChunk } from "./fetch-chunk.ts";
import type { FilterRequest } from "./filter.job.ts";
import type { FilterWorkers } from "./filter-workers.ts";

const PARTITIONS_AT_ONCE = 4;
const FIRST_FETCH_BYTES = 65_536;
const FETCH_BYTES_MAX = 1_048_576;
/** The backward scan window grows fourfold until reading it takes this many fetches. */
const WINDOW_FETCHES = 3;

export interface Scan {
  readonly kafka: Kafka;
  readonly filterWorkers: FilterWorkers;
  /** The filter request. With `keeps: "last"`, the scan runs from newest to oldest. */
  readonly request: FilterRequest;
  readonly signal: AbortSignal;
}

/**
 * Yields one page of matching records from all ranges, merged by timestamp. A record is emitted
 * only after every partition has been scanned past its timestamp. Each partition's records stay in
 * offset order, so pages never skip or repeat records, even if timestamps are out of order.
 */
export async function* scan(
  parts: Scan,
  ranges: readonly OffsetRange[],
): AsyncGenerator<SearchEvent> {
  const all = ranges.map((range) => new PartitionScan(parts, range));
  const unread = (): number => all.reduce((sum, each) => sum + each.unreadCount, 0);
  const inOrder = (): PartitionScan[] =>
    all.filter(({ rest }) => rest.low < rest.high).sort((a, b) => a.rank - b.rank);
  const total = unread();
  let remaining = parts.request.limit;

  for (let open = inOrder(); open.length > 0 && remaining > 0;) {
    parts.signal.throwIfAborted();
    const reading = open.filter(({ found }) => found.length === 0).slice(0, PARTITIONS_AT_ONCE);
    for (const warning of new Set((await Promise.all(reading.map((each) => each.read()))).flat()))
      yield { warning };

    const records: ShownRecord[] = [];
    for (open = inOrder(); remaining > 0 && open[0]?.found[0] !== undefined; open = inOrder()) {
      records.push(open[0].found.shift()!);
      remaining -= 1;
    }
    yield { records, progress: { done: total - unread(), total } };
  }

  yield { rest: inOrder().map(({ rest }) => rest) };
}

/**
 * Scans one partition range in either direction. Kafka fetches only forwards, so a backward scan
 * reads successive windows from the end.
 */
class PartitionScan {
  /** Matches that have not been emitted yet, in emit order. */
  found: ShownRecord[] = [];
  readonly #parts: Scan;
  readonly #isBackwards: boolean;
  #unread: OffsetRange;
  /** The timestamp of the furthest record scanned so far. */
  #reachedMs: number | undefined;
  #windowOffsets: number;
  #fetchBytes = FIRST_FETCH_BYTES;

  constructor(parts: Scan, range: OffsetRange) {
    this.#parts = parts;
    this.#unread = range;
    this.#isBackwards = parts.request.keeps === "last";
    this.#windowOffsets = parts.request.limit;
  }

  get unreadCount(): number {
    return this.#unread.high - this.#unread.low;
  }

  /** The merge priority. The partition with the lowest rank emits next. */
  get rank(): number {
    const timeMs = this.found[0]?.timestampMs ?? this.#reachedMs;
    return timeMs === undefined ? Number.MIN_SAFE_INTEGER : this.#isBackwards ? -timeMs : timeMs;
  }

  /** The range that has not been emitted yet, including buffered matches. */
  get rest(): OffsetRange {
    const offset = this.found[0]?.offset;
    if (offset === undefined) return this.#unread;
    return { ...this.#unread, ...(this.#isBackwards ? { high: offset + 1 } : { low: offset }) };
  }

  /** Scans the next part of the range, and returns any warnings. */
  read(): Promise<readonly string[]> {
    return this.#isBackwards ? this.#readBackwards() : this.#readForwards();
  }

  async #readForwards(): Promise<readonly string[]> {
    const { records, high, lastMs, warnings } = await this.#filter(this.#unread);
    this.found = records;
    this.#reachedMs = lastMs;
    this.#unread = { ...this.#unread, low: this.#isFull ? records.at(-1)!.offset + 1 : high };
    return warnings;
  }

  async #readBackwards(): Promise<readonly string[]> {
    const from = Math.max(this.#unread.low, this.#unread.high - this.#windowOffsets);
    const warnings: string[] = [];
    let fetchCount = 0;
    for (let low = from; low < this.#unread.high; fetchCount += 1) {
      const result = await this.#filter({ ...this.#unread, low });
      if (low === from) this.#reachedMs = result.firstMs;
      this.found = [...result.records.reverse(), ...this.found].slice(0, this.#parts.request.limit);
      warnings.push(...result.warnings);
      low = result.high;
    }
    if (fetchCount < WINDOW_FETCHES) this.#windowOffsets *= 4;
    this.#unread = { ...this.#unread, high: this.#isFull ? this.found.at(-1)!.offset : from };
    return warnings;
  }

  /** Whether the match limit was reached, in which case the scanned range may have more matches. */
  get #isFull(): boolean {
    return this.found.length === this.#parts.request.limit;
  }

  async #filter(
    range: OffsetRange,
  ): Promise<Awaited<ReturnType<FilterWorkers["filter"]>> & { high: number }> {
    const { kafka, filterWorkers, request, signal } = this.#parts;
    const chunk = await fetchChunk(kafka, {
      topic: request.topic,
      range,
      maxBytes: this.#fetchBytes,
      signal,
    });
    if (chunk.high < range.high) this.#fetchBytes = FETCH_BYTES_MAX;
    return { ...(await filterWorkers.filter(request, chunk, signal)), high: chunk.high };
  }
}
