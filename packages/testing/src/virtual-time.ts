import type { SimulatedClock } from "@naru/runtime/simulated";

/**
 * Advances virtual time while any call on the cluster is in progress. Only one caller can drive the
 * clock at a time. Other calls wait, and one takes over if the driver finishes first.
 */
export class VirtualTime {
  readonly #clock: SimulatedClock;
  /** Resolves when the current driver finishes. */
  #driver: Promise<void> | undefined;

  constructor(clock: SimulatedClock) {
    this.#clock = clock;
  }

  async run<Result>(program: () => Promise<Result>): Promise<Result> {
    // Start the program in a microtask, so that nested calls see this call as the driver.
    if (this.#driver === undefined)
      return this.#drive(this.#clock.run(Promise.resolve().then(program)));
    const work = program();
    const workDone = work.then(() => true);
    while (this.#driver !== undefined) {
      if ((await Promise.race([workDone, this.#driver])) === true) return work;
    }
    return this.#drive(this.#clock.run(work));
  }

  advance(deltaMs: number): Promise<void> {
    return this.#driver === undefined
      ? this.#drive(this.#clock.advance(deltaMs))
      : this.run(() => this.#clock.after(deltaMs));
  }

  jump(deltaMs: number): void {
    this.#clock.jumpWall(deltaMs);
  }

  #drive<Result>(clockRun: Promise<Result>): Promise<Result> {
    const releaseDriver = (): void => {
      this.#driver = undefined;
    };
    this.#driver = clockRun.then(releaseDriver, releaseDriver);
    return clockRun;
  }
}
