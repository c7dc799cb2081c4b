import { indexes, sum } from "../statistics.ts";

/** Differences between the acknowledged records and the consumed records. */
export interface Audit {
  readonly acknowledgedCount: number;
  /** Number of records that were acknowledged but never consumed. */
  readonly lostCount: number;
  /** Lost records divided by the rate at which they were sent. */
  readonly lostSeconds: number;
  /** Number of duplicate deliveries. */
  readonly doubledCount: number;
  /** Number of records that were first consumed after a later record of the same partition. */
  readonly reorderedCount: number;
}

/**
 * Tracks acknowledged and consumed records. Each tick sends one record to every partition, with the
 * tick number as its value.
 */
export class Ledger {
  /** Duration of each tick, which is the inverse of the send rate at that time. */
  readonly #ticksMs: number[] = [];
  readonly #partitions: readonly { readonly acknowledged: number[]; readonly read: number[] }[];

  constructor(partitionCount: number) {
    this.#partitions = indexes(partitionCount).map(() => ({ acknowledged: [], read: [] }));
  }

  get tickCount(): number {
    return this.#ticksMs.length;
  }

  /** Starts a new tick and returns its number. */
  tick(lengthMs: number): number {
    return this.#ticksMs.push(lengthMs) - 1;
  }

  record(
    event: "acknowledged" | "read",
    { partition, tick }: Record<"partition" | "tick", number>,
  ): void {
    this.#partitions[partition]![event].push(tick);
  }

  /** Returns whether the event has occurred for this tick, or a later one, in every partition. */
  hasReached(event: "acknowledged" | "read", tick: number): boolean {
    return this.#partitions.every((partition) => (partition[event].at(-1) ?? -1) >= tick);
  }

  audit(): Audit {
    const audit = { acknowledgedCount: 0, lostCount: 0, doubledCount: 0, reorderedCount: 0 };
    let lostMs = 0;
    for (const { acknowledged, read } of this.#partitions) {
      const seen = new Set(read);
      let highest = -1;
      for (const tick of seen) {
        if (tick < highest) audit.reorderedCount += 1;
        highest = Math.max(highest, tick);
      }
      const lost = acknowledged.filter((tick) => !seen.has(tick));
      audit.acknowledgedCount += acknowledged.length;
      audit.doubledCount += read.length - seen.size;
      audit.lostCount += lost.length;
      lostMs += sum(lost.map((tick) => this.#ticksMs[tick]!));
    }
    return { ...audit, lostSeconds: lostMs / 1_000 / this.#partitions.length };
  }
}
