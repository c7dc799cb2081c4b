import type { Clock, Logger, Timer } from "@naru/runtime";
import { sizeOf, type OffsetRange } from "./record-window.ts";

const LOG_INTERVAL_MS = 10_000;
const LISTED_RANGES_MAX = 500;

interface ExhaustedRecordsLogOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly groupId: string;
  readonly partition: { readonly topic: string; readonly index: number };
}

/** Logs the offsets that are archived at the delivery limit, in one line per interval. */
export class ExhaustedRecordsLog {
  readonly #options: ExhaustedRecordsLogOptions;
  #ranges: string[] = [];
  #count = 0;
  #interval: Timer | undefined;

  constructor(options: ExhaustedRecordsLogOptions) {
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
    const { logger, groupId, partition } = this.#options;
    logger.warn(
      `share group ${groupId}: archived ${this.#count} unprocessed record(s) at share.delivery.count.limit ` +
        `in ${partition.topic}-${partition.index}, offsets ${this.#ranges.join(", ")}. ` +
        "They will not be delivered again, and stay in the topic until retention deletes them.",
    );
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
