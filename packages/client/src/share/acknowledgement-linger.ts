import type { Clock, Timer } from "@naru/runtime";
import type { AcquisitionLock } from "./acquisition-lock.ts";

const ROUND_TRIP_FRACTION = 0.25;
const LINGER_MS_MAX = 25;

/**
 * Delays the request after a full fetch until the fetched records are acknowledged, or for a
 * fraction of a round trip. A session has one request in flight, so a handler that finishes just
 * after a request was sent would wait two round trips for its next record.
 */
export class AcknowledgementLinger {
  readonly #clock: Clock;
  readonly #onTimeout: () => void;
  #locks: AcquisitionLock[] = [];
  #roundTripMs = Infinity;
  #timer: Timer | undefined;

  constructor(clock: Clock, onTimeout: () => void) {
    this.#clock = clock;
    this.#onTimeout = onTimeout;
  }

  start(locks: AcquisitionLock[], fetchMs: number): void {
    this.#locks = locks;
    this.#roundTripMs = Math.min(this.#roundTripMs, fetchMs);
    const lingerMs = Math.min(LINGER_MS_MAX, Math.ceil(this.#roundTripMs * ROUND_TRIP_FRACTION));
    this.#timer?.cancel();
    this.#timer = this.#clock.schedule(lingerMs, () => {
      this.#locks = [];
      this.#onTimeout();
    });
  }

  isWaiting(): boolean {
    while (this.#locks.length > 0 && this.#locks.at(-1)!.state !== "acquired") this.#locks.pop();
    return this.#locks.length > 0;
  }
}
