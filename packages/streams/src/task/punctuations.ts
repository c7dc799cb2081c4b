import type { Cancellable } from "../processors/node-context.ts";
import { Heap } from "./heap.ts";

interface Schedule {
  time: number;
  isCancelled: boolean;
  readonly intervalMs: number;
  readonly punctuate: (timestamp: number) => void;
}

/** The punctuators of one task on one clock. */
export class Punctuations {
  readonly #schedules = new Heap<Schedule>();

  get nextTime(): number {
    return this.#schedules.peek()?.time ?? Infinity;
  }

  add(time: number, intervalMs: number, punctuate: Schedule["punctuate"]): Cancellable {
    if (!(intervalMs >= 1))
      throw new RangeError(`a punctuator's interval is ${intervalMs}, expected at least 1 ms.`);
    const schedule = { time, intervalMs, punctuate, isCancelled: false };
    this.#schedules.push(schedule);
    return { cancel: () => void (schedule.isCancelled = true) };
  }

  /** Calls each due punctuator once, however many intervals it missed. */
  run(now: number): void {
    while (this.nextTime <= now) {
      const schedule = this.#schedules.pop()!;
      if (!schedule.isCancelled) schedule.punctuate(now);
      schedule.time +=
        (Math.floor((now - schedule.time) / schedule.intervalMs) + 1) * schedule.intervalMs;
      if (!schedule.isCancelled) this.#schedules.push(schedule);
    }
  }
}
