import type { Figures } from "./figures.ts";
import { HOT_KEY, type InputRecord } from "./input.ts";
import type { Load } from "./load.ts";

/** The figures that depend only on the outcome of each record. */
type RecordFigures = Pick<
  Figures,
  | "p99WaitMs"
  | "maxWaitMs"
  | "quietWaitMs"
  | "finalLag"
  | "skipped"
  | "unfinished"
  | "duplicates"
  | "reordered"
  | "staleKeys"
>;

/** Records the outcome of each good record, and the latest write of each key. */
export class Ledger {
  readonly #load: Load;
  readonly #good: readonly InputRecord[];
  /** The time at which each good record was first written or skipped. */
  readonly #finishedMs = new Map<InputRecord, number>();
  readonly #latestIdByKey = new Map<string, number>();
  readonly #staleKeys = new Set<string>();
  readonly #counts = { skipped: 0, duplicates: 0, reordered: 0 };

  constructor(load: Load, input: readonly InputRecord[]) {
    this.#load = load;
    this.#good = input.filter(({ isBad }) => !isBad);
  }

  get unfinishedCount(): number {
    return this.#good.length - this.#finishedMs.size;
  }

  /** Records a write by a call that succeeded. */
  write(record: InputRecord, nowMs: number): void {
    if (this.#finishedMs.has(record)) {
      this.#counts.duplicates += 1;
      return;
    }
    this.#finishedMs.set(record, nowMs);

    if (!this.#isOutdated(record)) this.#latestIdByKey.set(record.key, record.id);
    else if (keepsKeyOrder(this.#load)) this.#counts.reordered += 1;
  }

  /** Records a write by a call that has timed out. It does not finish the record. */
  writeLate(record: InputRecord): void {
    if (this.#isOutdated(record)) this.#staleKeys.add(record.key);
  }

  /** Records that the listener dropped or dead-lettered a record. */
  skip(record: InputRecord, nowMs: number): void {
    if (record.isBad || this.#finishedMs.has(record)) return;

    this.#finishedMs.set(record, nowMs);
    this.#counts.skipped += 1;
  }

  /** Returns the figures of a run that ended at `endMs`. Unfinished records waited until then. */
  figures(endMs: number): RecordFigures {
    const { inputMs, topics } = this.#load;
    const finishedMs = (record: InputRecord): number => this.#finishedMs.get(record) ?? endMs;
    const waitsOf = (records: readonly InputRecord[]): number[] =>
      records.map((record) => finishedMs(record) - record.sentMs).toSorted((a, b) => a - b);

    const waits = waitsOf(this.#good);
    const ordinary = this.#good.filter(({ key }) => key !== HOT_KEY);
    const quiet = ordinary.filter(({ topicIndex }) => topicIndex === topics.length - 1);
    // The records of the last send have had no time to arrive.
    const lagging = ordinary.filter((each) => each.sentMs < inputMs && finishedMs(each) > inputMs);

    return {
      p99WaitMs: percentile(waits, 0.99),
      maxWaitMs: percentile(waits, 1),
      quietWaitMs: percentile(waitsOf(quiet), 0.99),
      finalLag: lagging.length,
      unfinished: this.unfinishedCount,
      staleKeys: this.#staleKeys.size,
      ...this.#counts,
    };
  }

  #isOutdated({ key, id }: InputRecord): boolean {
    return id < (this.#latestIdByKey.get(key) ?? -1);
  }
}

function keepsKeyOrder({ options }: Load): boolean {
  return options.ordering !== "none" && options.retryableTopic === undefined;
}

function percentile(sorted: readonly number[], fraction: number): number {
  return Math.round(sorted[Math.ceil(fraction * sorted.length) - 1] ?? 0);
}
