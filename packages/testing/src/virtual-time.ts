import type { SimulatedClock } from "@naru/runtime/simulated";

/**
 * Lets the time of a virtual cluster pass while any of its calls is under way. The clock takes one
 * driver at a time: a call that finds one waits, and takes over if that one ends first.
 */
export class VirtualTime {
  readonly #clock: SimulatedClock;
  /** Resolves when the present driver has ended. */
  #driver: Promise<void> | undefined;

  constructor(clock: SimulatedClock) {
    this.#clock = clock;
  }

  async run<Result>(program: () => Promise<Result>): Promise<Result> {
    // The program begins a moment later, so that calls inside it find this one as their driver.
    if (this.#driver === undefined)
      return this.#drive(this.#clock.run(Promise.resolve().then(program)));
    const work = program();
    const ended = work.then(() => true);
    while (this.#driver !== undefined) {
      if ((await Promise.race([ended, this.#driver])) === true) return work;
    }
    return this.#drive(this.#clock.run(work));
  }

  advance(byMs: number): Promise<void> {
    return this.#driver === undefined
      ? this.#drive(this.#clock.advance(byMs))
      : this.run(() => this.#clock.after(byMs));
  }

  jump(byMs: number): void {
    this.#clock.jumpWall(byMs);
  }

  #drive<Result>(driving: Promise<Result>): Promise<Result> {
    const end = (): void => {
      this.#driver = undefined;
    };
    this.#driver = driving.then(end, end);
    return driving;
  }
}
