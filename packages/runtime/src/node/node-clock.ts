import type { Clock, Timer } from "../clock.ts";
import { EndOfTurn } from "../end-of-turn.ts";
import type { Timeout } from "./fallback-timers.ts";
import { clearTimeout, realMonotonicMs, realNowMs, setImmediate, setTimeout } from "./real-time.ts";

/** The maximum delay of Node's timers. With a longer one, they fire immediately. */
const NODE_DELAY_MS_MAX = 2 ** 31 - 1;

/** A clock that uses the system time and Node's timers. */
export class NodeClock implements Clock {
  readonly #endOfTurn = new EndOfTurn();
  readonly #nowMs: () => number;

  constructor(nowMs = realNowMs) {
    this.#nowMs = nowMs;
  }

  nowMs(): number {
    return this.#nowMs();
  }

  monotonicMs(): number {
    return realMonotonicMs();
  }

  schedule(delayMs: number, callback: () => void): Timer {
    return new NodeTimer(callback, { delayMs, keepsAlive: false });
  }

  after(delayMs: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted === true) {
        reject(signal.reason);
        return;
      }
      const onAbort = (): void => {
        timer.cancel();
        reject(signal?.reason);
      };
      const onTime = (): void => {
        signal?.removeEventListener("abort", onAbort);
        resolve();
      };
      const timer = new NodeTimer(onTime, { delayMs, keepsAlive: true });
      signal?.addEventListener("abort", onAbort, { once: true });
    });
  }

  keepAlive(): Timer {
    return new NodeTimer(() => {}, { delayMs: Infinity, keepsAlive: true });
  }

  atEndOfTurn(callback: () => void): void {
    // All callbacks of an iteration share one immediate, because each immediate costs 1.3 us. It
    // keeps the process alive, because callers wait for the callbacks.
    if (this.#endOfTurn.isEmpty) setImmediate(this.#runEndOfTurn);
    this.#endOfTurn.add(callback);
  }

  atEndOfNextTurn(callback: () => void): void {
    this.atEndOfTurn(() => this.#endOfTurn.postpone(callback));
  }

  readonly #runEndOfTurn = (): void => {
    try {
      this.#endOfTurn.run();
    } finally {
      if (!this.#endOfTurn.isEmpty) setImmediate(this.#runEndOfTurn);
    }
  };
}

/** A timer that rechecks the monotonic clock, because Node's can fire up to a millisecond early. */
class NodeTimer implements Timer {
  readonly #dueMs: number;
  readonly #callback: () => void;
  readonly #keepsAlive: boolean;
  #timeout: Timeout | undefined;

  constructor(callback: () => void, options: { delayMs: number; keepsAlive: boolean }) {
    this.#dueMs = realMonotonicMs() + options.delayMs;
    this.#callback = callback;
    this.#keepsAlive = options.keepsAlive;
    this.#arm(options.delayMs);
  }

  cancel(): void {
    clearTimeout(this.#timeout);
    this.#timeout = undefined;
  }

  #arm(delayMs: number): void {
    const stepMs = Math.max(1, Math.min(Math.ceil(delayMs), NODE_DELAY_MS_MAX));
    this.#timeout = setTimeout(this.#onTimeout, stepMs);
    if (!this.#keepsAlive) this.#timeout.unref();
  }

  readonly #onTimeout = (): void => {
    const leftMs = this.#dueMs - realMonotonicMs();
    if (leftMs > 0) {
      this.#arm(leftMs);
      return;
    }
    this.#timeout = undefined;
    this.#callback();
  };
}
