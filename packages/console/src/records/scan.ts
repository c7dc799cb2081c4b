import type { Kafka } from "@naru/client";
import type { OffsetRange, SearchEvent, ShownRecord } from "../api.ts";
import { fetchChunk } from "./fetch-chunk.ts";
import type { FilterRequest } from "./filter.job.ts";
import type { FilterWorkers } from "./filter-workers.ts";

const CONCURRENT_PARTITIONS = 4;
const FIRST_FETCH_BYTES = 65_536;
const FETCH_BYTES_MAX = 1_048_576;
/** The backward scan window grows fourfold until reading it takes this many fetches. */
const WINDOW_FETCHES = 3;

export interface ScanContext {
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
  context: ScanContext,
  ranges: readonly OffsetRange[],
): AsyncGenerator<SearchEvent> {
  const all = ranges.map((range) => new PartitionScan(context, range));
  const unread = (): number => all.reduce((sum, each) => sum + each.unreadCount, 0);
  const unfinishedByRank = (): PartitionScan[] =>
    all.filter(({ rest }) => rest.low < rest.high).sort((a, b) => a.rank - b.rank);
  const total = unread();
  let remaining = context.request.limit;

  for (let unfinished = unfinishedByRank(); unfinished.length > 0 && remaining > 0;) {
    context.signal.throwIfAborted();
    const reading = unfinished
      .filter(({ matches }) => matches.length === 0)
      .slice(0, CONCURRENT_PARTITIONS);
    for (const warning of new Set((await Promise.all(reading.map((each) => each.read()))).flat()))
      yield { warning };

    const records: ShownRecord[] = [];
    for (
      unfinished = unfinishedByRank();
      remaining > 0 && unfinished[0]?.matches[0] !== undefined;
      unfinished = unfinishedByRank()
    ) {
      records.push(unfinished[0].matches.shift()!);
      remaining -= 1;
    }
    yield { records, progress: { done: total - unread(), total } };
  }

  yield { rest: unfinishedByRank().map(({ rest }) => rest) };
}

/**
 * Scans one partition range in either direction. Kafka fetches only forwards, so a backward scan
 * reads successive windows from the end.
 */
class PartitionScan {
  /** Matches that have not been emitted yet, in emit order. */
  matches: ShownRecord[] = [];
  readonly #context: ScanContext;
  readonly #isBackwards: boolean;
  #unread: OffsetRange;
  /** The timestamp of the furthest record scanned so far. */
  #reachedMs: number | undefined;
  #windowOffsets: number;
  #fetchBytes = FIRST_FETCH_BYTES;

  constructor(context: ScanContext, range: OffsetRange) {
    this.#context = context;
    this.#unread = range;
    this.#isBackwards = context.request.keeps === "last";
    this.#windowOffsets = context.request.limit;
  }

  get unreadCount(): number {
    return this.#unread.high - this.#unread.low;
  }

  /** The merge priority. The partition with the lowest rank emits next. */
  get rank(): number {
    const timeMs = this.matches[0]?.timestampMs ?? this.#reachedMs;
    return timeMs === undefined ? Number.MIN_SAFE_INTEGER : this.#isBackwards ? -timeMs : timeMs;
  }

  /** The range that has not been emitted yet, including buffered matches. */
  get rest(): OffsetRange {
    const offset = this.matches[0]?.offset;
    if (offset === undefined) return this.#unread;
    return { ...this.#unread, ...(this.#isBackwards ? { high: offset + 1 } : { low: offset }) };
  }

  /** Scans the next part of the range, and returns any warnings. */
  read(): Promise<readonly string[]> {
    return this.#isBackwards ? this.#readBackwards() : this.#readForwards();
  }

  async #readForwards(): Promise<readonly string[]> {
    const { records, high, lastMs, warnings } = await this.#filter(this.#unread);
    this.matches = records;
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
      this.matches = [...result.records.reverse(), ...this.matches].slice(
        0,
        this.#context.request.limit,
      );
      warnings.push(...result.warnings);
      low = result.high;
    }
    if (fetchCount < WINDOW_FETCHES) this.#windowOffsets *= 4;
    this.#unread = { ...this.#unread, high: this.#isFull ? this.matches.at(-1)!.offset : from };
    return warnings;
  }

  /** Whether the match limit was reached, in which case the scanned range may have more matches. */
  get #isFull(): boolean {
    return this.matches.length === this.#context.request.limit;
  }

  async #filter(
    range: OffsetRange,
  ): Promise<Awaited<ReturnType<FilterWorkers["filter"]>> & { high: number }> {
    const { kafka, filterWorkers, request, signal } = this.#context;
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
