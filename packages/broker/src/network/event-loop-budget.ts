import { Fifo, type Clock } from "@naru/runtime";

/** The budget of one iteration, a few ms: 600 small requests, or 1 MiB received and appended. */
const ITERATION_BUDGET_BYTES = 2_097_152;
/** The fixed cost of a request, in bytes, in addition to its size. */
export const REQUEST_OVERHEAD_BYTES = 3_072;

/** A connection that has yielded to the event loop. */
export interface BudgetWaiter {
  onBudgetRenewed(): void;
}

/**
 * Keeps event-loop iterations short. Node reads every ready socket in one iteration, each up to 32
 * times. Timers, completed syncs and responses would wait for all of that work, and thousands of
 * requests would survive a garbage collection.
 *
 * Connections therefore count their work here. Once the budget is spent they yield, and resume in
 * later iterations in arrival order. Work is counted in bytes rather than time, so that a
 * simulation has the same iterations as a real broker.
 */
export class EventLoopBudget {
  readonly #clock: Clock;
  readonly #waiting = new Fifo<BudgetWaiter>();
  #spentBytes = 0;
  #isRenewalDue = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Stays true while connections wait, except while they are served, so that none is overtaken. */
  get isSpent(): boolean {
    return this.#spentBytes >= ITERATION_BUDGET_BYTES;
  }

  spend(bytes: number): void {
    this.#spentBytes += bytes;
    if (this.#isRenewalDue) return;
    this.#isRenewalDue = true;
    this.#clock.atEndOfTurn(this.#onIterationEnd);
  }

  /** Queues a connection. Call it only when the budget is spent. */
  wait(waiter: BudgetWaiter): void {
    this.#waiting.push(waiter);
  }

  readonly #onIterationEnd = (): void => {
    if (this.#waiting.size === 0) this.#renew();
    else this.#clock.atEndOfNextTurn(this.#serveWaiting);
  };

  readonly #serveWaiting = (): void => {
    this.#renew();
    // Serve only half a budget, so that fewer requests are live during a garbage collection.
    this.#spentBytes = ITERATION_BUDGET_BYTES / 2;
    while (!this.isSpent && this.#waiting.size > 0) this.#waiting.shift()!.onBudgetRenewed();
  };

  #renew(): void {
    this.#spentBytes = 0;
    this.#isRenewalDue = false;
  }
}
