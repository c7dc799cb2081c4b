/**
 * Decides when the handler of a job starts, and how many more jobs can be acquired.
 *
 * A crash costs one delivery of every record that the process holds. A job on a late delivery may
 * have caused the earlier crashes, so it is a suspect until its first attempt has ended. A suspect
 * runs alone: nothing is acquired, and it starts only when no fetch or acknowledgement is in
 * flight.
 *
 * One handler starts per event-loop iteration, so that synchronous handlers do not delay each
 * other's acknowledgements and lock renewals.
 */
import type { AcquisitionLock, ShareReader } from "@naru/client/parts";
import { waitAtMost, type Clock } from "@naru/runtime";
import type { RateLimiter } from "../rate-limiter.ts";
import type { TimedPause } from "../timed-pause.ts";
import type { Job } from "./job.ts";

/**
 * After an event-loop iteration this long, wait for pending acknowledgements before the next job.
 */
const BLOCKING_MS = 50;
const BLOCKING_WAIT_FRACTION = 0.25;
/** A job is acquired only if the rate limit lets it start this soon. Other members get the rest. */
const LOOKAHEAD_MS = 500;

interface HandlerQueueOptions {
  readonly clock: Clock;
  readonly concurrency: number;
  readonly reader: ShareReader;
  readonly timedPause?: TimedPause | undefined;
  readonly rateLimiter?: RateLimiter | undefined;
  /** Starts an attempt. `remove` must follow. */
  readonly start: (job: Job) => void;
}

/** The jobs that run or are ready to run. A job in backoff is not in the queue. */
export class HandlerQueue {
  isPaused = false;
  readonly #options: HandlerQueueOptions;
  readonly #waiting = new Set<Job>();
  readonly #running = new Set<Job>();
  readonly #firstAttempts = new Set<Job>();
  readonly #crashSuspects = new Set<Job>();
  #blockCount = 0;
  #isYielding = false;

  constructor(options: HandlerQueueOptions) {
    this.#options = options;
  }

  /** The number of jobs to acquire. */
  get demand(): number {
    if (this.#isBlocked) return 0;
    const { concurrency, rateLimiter } = this.#options;
    const allowedCount = rateLimiter?.capacityWithin(LOOKAHEAD_MS) ?? Infinity;
    const freeCount = Math.min(concurrency - this.#running.size, allowedCount) - this.#waiting.size;
    if (freeCount > 0 && this.#crashSuspects.size === 0) return freeCount;
    // Retries that occupy every slot must not starve the records behind them.
    return this.#waiting.size > 0 && this.#firstAttempts.size === 0 ? 1 : 0;
  }

  add(job: Job): void {
    this.#waiting.add(job);
    if (!job.hasFailed) this.#firstAttempts.add(job);
    if (job.isNearDeliveryLimit && !job.hasFailed) this.#crashSuspects.add(job);
  }

  remove(job: Job): void {
    for (const jobs of [this.#waiting, this.#running, this.#firstAttempts, this.#crashSuspects])
      jobs.delete(job);
  }

  /** Starts and acquires no job until `work` has settled. */
  async block(work: Promise<unknown>): Promise<void> {
    this.#blockCount += 1;
    await Promise.allSettled([work]);
    this.#blockCount -= 1;
    this.#continue();
  }

  close(): void {
    this.#options.rateLimiter?.cancel(this.#continue);
  }

  readonly #continue = (): void => {
    this.startNext();
    this.#options.reader.wake();
  };

  /** Starts the next job, if it may start now. */
  startNext(): void {
    const { clock, start } = this.#options;
    const job = this.#isBlocked || this.#isYielding ? undefined : this.#next();
    if (job === undefined) return;
    this.#waiting.delete(job);
    this.#running.add(job);
    this.#isYielding = true;
    const startMs = clock.monotonicMs();
    const resume = (): void => void this.#resume(clock.monotonicMs() - startMs);
    clock.atEndOfNextTurn(resume);
    start(job);
  }

  get #isBlocked(): boolean {
    return this.isPaused || this.#blockCount > 0 || this.#options.timedPause?.isActive === true;
  }

  #next(): Job | undefined {
    const { concurrency, reader, rateLimiter } = this.#options;
    if (this.#running.size >= concurrency) return undefined;
    if (rateLimiter?.allows(this.#continue) === false) return undefined;

    const [suspect] = [...this.#crashSuspects].sort(compareSuspects);
    const [oldest] = this.#waiting;
    if (suspect === undefined) return oldest;

    const isBusy =
      this.#running.size > 0 || reader.isFetching || this.#unconfirmedLocks().length > 0;
    return isBusy ? undefined : suspect;
  }

  async #resume(elapsedMs: number): Promise<void> {
    if (elapsedMs >= BLOCKING_MS) {
      const confirmed = Promise.allSettled(this.#unconfirmedLocks().map((lock) => lock.result()));
      await waitAtMost(this.#options.clock, elapsedMs * BLOCKING_WAIT_FRACTION, confirmed);
    }
    this.#isYielding = false;
    this.startNext();
  }

  #unconfirmedLocks(): AcquisitionLock[] {
    return this.#options.reader.locks.filter(({ type }) => type !== undefined);
  }
}

/** The order reverses with each delivery, so the jobs behind a crashing one next run before it. */
function compareSuspects({ record: a }: Job, { record: b }: Job): number {
  const order = a.offset - b.offset || a.partition - b.partition || (a.topic < b.topic ? -1 : 1);
  return a.deliveryCount - b.deliveryCount || (a.deliveryCount % 2 === 0 ? -order : order);
}
