import type { Clock } from "@naru/runtime";

/** Target time that a record spends in flight, far below the producer's default timeouts. */
const WINDOW_MS = 5_000;
/** The initial size. A link of 5 KB/s delivers it within `max.block.ms`. */
const WINDOW_BYTES_MIN = 262_144;

/**
 * Estimates the bytes that the link delivers in `WINDOW_MS`, as a sum with exponential decay. On a
 * fast link, the size grows exponentially, like TCP's slow start.
 */
export class DeliveryWindow {
  readonly #clock: Clock;
  #recentBytes = 0;
  #updatedMs: number;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#updatedMs = clock.monotonicMs();
  }

  get sizeBytes(): number {
    return WINDOW_BYTES_MIN + this.#recentBytes;
  }

  onDelivered(bytes: number): void {
    const nowMs = this.#clock.monotonicMs();
    this.#recentBytes = this.#recentBytes * Math.exp((this.#updatedMs - nowMs) / WINDOW_MS) + bytes;
    this.#updatedMs = nowMs;
  }
}
