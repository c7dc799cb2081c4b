import type { Clock } from "@naru/runtime";

/** A log with bytes to be written at the end of the turn. */
export interface StagedLog {
  /** Writes the staged bytes. Never throws: `settle` reports a failure. */
  writeStaged(): void;
  /** Calls the callbacks of the appends with their outcomes. */
  settle(): void;
}

/**
 * Collects the appends of one turn of the event loop. At its end each log writes once, then the
 * callbacks of the appends run, then everything that waits for all writes: high watermarks,
 * acknowledgements, waiting fetches.
 */
export class WriteTurn {
  readonly #clock: Clock;
  #logs: StagedLog[] = [];
  #callbacks: (() => void)[] = [];
  #isScheduled = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Called once for a log until it has been settled. */
  stage(log: StagedLog): void {
    this.#logs.push(log);
    this.#schedule();
  }

  /** Runs once in this turn, after the writes. */
  afterWrites(callback: () => void): void {
    this.#callbacks.push(callback);
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#clock.atEndOfTurn(() => this.#run());
  }

  #run(): void {
    // Logs that are added from here on belong to the next pass, at the end of this same turn.
    const logs = this.#logs;
    const callbacks = this.#callbacks;
    this.#logs = [];
    this.#callbacks = [];
    this.#isScheduled = false;
    for (const log of logs) log.writeStaged();
    for (const log of logs) log.settle();
    for (const callback of callbacks) callback();
  }
}
