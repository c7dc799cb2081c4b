import type { Clock } from "@naru/runtime";
import { sum } from "../statistics.ts";

export interface DiskLimits {
  /** Maximum disk usage of the lab across all brokers, including replicas. */
  readonly bytesMax: number;
  /** How long brokers keep the files of a deleted topic: `log.segment.delete.delay.ms`. */
  readonly deleteDelayMs: number;
}

/** Limits the lab's disk usage, including deleted topics whose files still exist. */
export class DiskBudget {
  readonly #clock: Clock;
  readonly #limits: DiskLimits;
  #deleted: { readonly bytes: number; readonly freedAtMs: number }[] = [];

  constructor(clock: Clock, limits: DiskLimits) {
    this.#clock = clock;
    this.#limits = limits;
  }

  /**
   * Waits until there is space for a measurement of `measurementMs`, and returns its byte
   * allowance.
   */
  async reserve(measurementMs: number, signal: AbortSignal): Promise<number> {
    const { bytesMax, deleteDelayMs } = this.#limits;
    const allowanceBytes = Math.floor(bytesMax / (1 + Math.ceil(deleteDelayMs / measurementMs)));
    for (;;) {
      const nowMs = this.#clock.monotonicMs();
      this.#deleted = this.#deleted.filter(({ freedAtMs }) => freedAtMs > nowMs);
      if (allowanceBytes + sum(this.#deleted.map(({ bytes }) => bytes)) <= bytesMax)
        return allowanceBytes;
      await this.#clock.after(this.#deleted[0]!.freedAtMs - nowMs + 1, signal);
    }
  }

  /** Records the deletion of a topic. Its bytes count until the delete delay has passed. */
  release(bytes: number): void {
    this.#deleted.push({
      bytes,
      freedAtMs: this.#clock.monotonicMs() + this.#limits.deleteDelayMs,
    });
  }
}
