import type { Clock } from "@naru/runtime";

/** Writes that take this long in one iteration have probably waited for file system writeback. */
const STALL_MS = 100;
/** How long all writes stay in the background, since a large writeback blocks writes repeatedly. */
const AFTER_STALL_MS = 60_000;

/** A log with bytes to write at the end of the event-loop iteration. */
export interface StagedLog {
  /** Writes the staged bytes, or starts to. Never throws: `completeAppends` reports a failure. */
  write(): void;
  /** Calls the callbacks of the appends with their outcomes. */
  completeAppends(): void;
}

/**
 * Collects the appends of one event-loop iteration. At its end, the journal starts its sync, each
 * log writes once, and then the callbacks of the appends run.
 */
export class WriteScheduler {
  readonly #clock: Clock;
  readonly #backgroundBytesMin: number;
  #stalledAtMs = -Infinity;
  #isAfterStall = false;
  #logs: StagedLog[] = [];
  #callbacks: (() => void)[] = [];
  #isScheduled = false;

  /** `backgroundBytesMin` is `naru.background.write.min.bytes`. Without it, all writes block. */
  constructor(clock: Clock, { backgroundBytesMin = Infinity } = {}) {
    this.#clock = clock;
    this.#backgroundBytesMin = backgroundBytesMin;
  }

  /** A write of at least this size runs off the event loop. After a stall, every write does. */
  get backgroundBytesMin(): number {
    return this.#isAfterStall ? 0 : this.#backgroundBytesMin;
  }

  /** Schedules a log's write. Call it only once per log until the log has been settled. */
  stage(log: StagedLog): void {
    this.#logs.push(log);
    this.#schedule();
  }

  /** Runs once at the end of this iteration, before the logs write. */
  beforeWrites(callback: () => void): void {
    this.#callbacks.push(callback);
    this.#schedule();
  }

  /** Writes logs now, and detects a stall of the file system. */
  write(logs: readonly Pick<StagedLog, "write">[]): void {
    const startMs = this.#clock.monotonicMs();
    for (const log of logs) log.write();
    const endMs = this.#clock.monotonicMs();

    if (endMs - startMs >= STALL_MS && this.#backgroundBytesMin < Infinity)
      this.#stalledAtMs = endMs;
    this.#isAfterStall = endMs - this.#stalledAtMs < AFTER_STALL_MS;
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#clock.atEndOfTurn(() => this.#run());
  }

  #run(): void {
    // Logs staged from here on are written in another pass, at the end of the same iteration.
    const logs = this.#logs;
    const callbacks = this.#callbacks;
    this.#logs = [];
    this.#callbacks = [];
    this.#isScheduled = false;

    for (const callback of callbacks) callback();
    if (logs.length > 0) this.write(logs);
    for (const log of logs) log.completeAppends();
  }
}
