import type { BrokerAddress } from "@naru/connection";
import type { Clock, Timer } from "@naru/runtime";
import { diagnosticsChannel } from "@naru/runtime/node";

/** Grace period for a handler that is about to finish. */
const CLOSE_GRACE_MS = 20;

/**
 * Publishes a client's hooks when it is created and when it requests metadata. A diagnostics
 * channel also works across multiple copies of Naru.
 */
export const testHooksChannel = diagnosticsChannel<{
  readonly addresses: readonly BrokerAddress[];
  readonly hooks: TestHooks;
}>("naru:internal:test-hooks");

/** Hooks through which an in-process test broker controls its clients. Used only in tests. */
export class TestHooks {
  /** Each callback commits the offsets of processed records ahead of its commit interval. */
  readonly committers = new Set<() => void>();
  /** True from the close of the test broker until another broker responds. */
  isBrokerClosed = false;
  /** Schedules the timeouts of `close` methods, which expire early if the test broker is closed. */
  readonly closeClock: Pick<Clock, "schedule"> = {
    schedule: (delayMs, callback) => this.#schedule(delayMs, callback),
  };
  readonly #clock: Clock;
  readonly #earlyExpiryCallbacks = new Set<() => void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  brokerClosed(): void {
    this.isBrokerClosed = true;
    for (const expireEarly of this.#earlyExpiryCallbacks) expireEarly();
  }

  #schedule(delayMs: number, callback: () => void): Timer {
    const cancel = (): void => {
      this.#earlyExpiryCallbacks.delete(expireEarly);
      for (const timer of timers) timer.cancel();
    };
    const expire = (): void => {
      cancel();
      callback();
    };
    const expireEarly = (): void => {
      timers.push(this.#clock.schedule(CLOSE_GRACE_MS, expire), this.#clock.keepAlive());
    };
    const timers = delayMs === Infinity ? [] : [this.#clock.schedule(delayMs, expire)];
    if (this.isBrokerClosed) expireEarly();
    else this.#earlyExpiryCallbacks.add(expireEarly);
    return { cancel };
  }
}
