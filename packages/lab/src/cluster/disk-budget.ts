import type { Clock } from "@naru/runtime";
import { sum } from "../statistics.ts";

export interface DiskLimits {
  /** Bytes of the lab on all disks together, replicas included. */
  readonly bytesMax: number;
  /** How long brokers keep the files of a deleted topic: `log.segment.delete.delay.ms`. */
  readonly deleteDelayMs: number;
}

/** Keeps the lab's bytes within a limit, counting deleted topics whose files are still there. */
export class DiskBudget {
  readonly #clock: Clock;
  readonly #limits: DiskLimits;
  #deleted: { readonly bytes: number; readonly goneAtMs: number }[] = [];

  constructor(clock: Clock, limits: DiskLimits) {
    this.#clock = clock;
    this.#limits = limits;
  }

  /** The bytes that each turn of this length may write; resolves when there is room for them. */
  async reserve(turnMs: number, signal: AbortSignal): Promise<number> {
    const { bytesMax, deleteDelayMs } = this.#limits;
    const share = Math.floor(bytesMax / (1 + Math.ceil(deleteDelayMs / turnMs)));
    for (;;) {
      const nowMs = this.#clock.monotonicMs();
      this.#deleted = this.#deleted.filter(({ goneAtMs }) => goneAtMs > nowMs);
      if (share + sum(this.#deleted.map(({ bytes }) => bytes)) <= bytesMax) return share;
      await this.#clock.after(this.#deleted[0]!.goneAtMs - nowMs + 1, signal);
    }
  }

  /** Notes that a topic with so many bytes has just been deleted. */
  release(bytes: number): void {
    this.#deleted.push({ bytes, goneAtMs: this.#clock.monotonicMs() + this.#limits.deleteDelayMs });
  }
}
