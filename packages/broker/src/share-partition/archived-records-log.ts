import type { Clock, Timer } from "@naru/runtime";
import { sizeOf, type OffsetRange } from "./record-window.ts";

const LOG_INTERVAL_MS = 10_000;
const LISTED_RANGES_MAX = 500;

interface ArchivedRecordsLogOptions {
  readonly clock: Clock;
  /** Logs the number of records, and the list of their offsets. */
  log(count: number, offsets: string): void;
}

/** Logs the offsets of archived records, in one line per interval. */
export class ArchivedRecordsLog {
  readonly #options: ArchivedRecordsLogOptions;
  #ranges: string[] = [];
  #count = 0;
  #interval: Timer | undefined;

  constructor(options: ArchivedRecordsLogOptions) {
    this.#options = options;
  }

  add(range: OffsetRange): void {
    const { firstOffset, lastOffset } = range;
    this.#count += sizeOf(range);
    if (this.#ranges.length >= LISTED_RANGES_MAX) this.#ranges[LISTED_RANGES_MAX] = "and others";
    else this.#ranges.push(sizeOf(range) > 1 ? `${firstOffset}-${lastOffset}` : `${firstOffset}`);
    if (this.#interval === undefined) this.#nextInterval();
  }

  /** Logs the collected offsets, and ends the interval. */
  flush(): void {
    this.#interval?.cancel();
    this.#interval = undefined;
    if (this.#count === 0) return;
    this.#options.log(this.#count, this.#ranges.join(", "));
    this.#ranges = [];
    this.#count = 0;
  }

  #nextInterval(): void {
    const isIdle = this.#count === 0;
    this.flush();
    if (isIdle) return;
    this.#interval = this.#options.clock.schedule(LOG_INTERVAL_MS, () => this.#nextInterval());
  }
}
