import { Fifo, type Clock } from "@naru/runtime";

/** The work of one turn, a few ms: 600 small requests, or a MiB that is received and appended. */
const TURN_BYTES = 2_097_152;
/** A request costs as much as moving so many bytes, beside its own. */
export const REQUEST_BYTES = 3_072;

/** A connection that has given way. */
export interface TurnWaiter {
  turnCame(): void;
}

/**
 * Keeps the turns of the event loop short, for the bench row "longest turn". Node reads all sockets
 * that are ready in one turn, and each up to 32 times. Timers, finished syncs and responses would
 * wait for all of that, and thousands of requests would outlive a garbage collection.
 *
 * So connections count their work here. Once the budget is spent they wait, and go on in later
 * turns in the order in which they came. Work is counted in bytes and not in time, so that a
 * simulation sees the same turns as a real broker.
 */
export class TurnBudget {
  readonly #clock: Clock;
  readonly #waiting = new Fifo<TurnWaiter>();
  #spentBytes = 0;
  #isRenewalDue = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** It stays spent while connections wait, except while they are served: nobody overtakes them. */
  get isSpent(): boolean {
    return this.#spentBytes >= TURN_BYTES;
  }

  spend(bytes: number): void {
    this.#spentBytes += bytes;
    if (this.#isRenewalDue) return;
    this.#isRenewalDue = true;
    this.#clock.atEndOfTurn(this.#turnEnded);
  }

  /** Only when the budget is spent. */
  wait(waiter: TurnWaiter): void {
    this.#waiting.push(waiter);
  }

  readonly #turnEnded = (): void => {
    if (this.#waiting.size > 0) this.#clock.atEndOfNextTurn(this.#serveWaiting);
    else this.#renew();
  };

  readonly #serveWaiting = (): void => {
    this.#renew();
    // Half as many at a time: fewer of them are alive at a garbage collection.
    this.#spentBytes = TURN_BYTES / 2;
    while (!this.isSpent && this.#waiting.size > 0) this.#waiting.shift()!.turnCame();
  };

  #renew(): void {
    this.#spentBytes = 0;
    this.#isRenewalDue = false;
  }
}
