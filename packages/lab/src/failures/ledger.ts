import { indexes, sum } from "../statistics.ts";

/** How the records that were read differ from those that were acknowledged. */
export interface Audit {
  readonly acknowledgedCount: number;
  /** Acknowledged, and never read. */
  readonly lostCount: number;
  /** Lost records divided by the rate at which they were sent. */
  readonly lostSeconds: number;
  /** Reads of a record after its first one. */
  readonly doubledCount: number;
  /** First reads of a record after a later record of its partition. */
  readonly reorderedCount: number;
}

/** Numbered records. At each tick one goes to every partition, with the tick's number as value. */
export class Ledger {
  /** The time that each tick stands for: the inverse of the rate at that moment. */
  readonly #ticksMs: number[] = [];
  readonly #partitions: readonly { readonly acknowledged: number[]; readonly read: number[] }[];

  constructor(partitionCount: number) {
    this.#partitions = indexes(partitionCount).map(() => ({ acknowledged: [], read: [] }));
  }

  get tickCount(): number {
    return this.#ticksMs.length;
  }

  /** Returns the number of a new tick. */
  tick(lengthMs: number): number {
    return this.#ticksMs.push(lengthMs) - 1;
  }

  note(
    event: "acknowledged" | "read",
    { partition, tick }: Record<"partition" | "tick", number>,
  ): void {
    this.#partitions[partition]![event].push(tick);
  }

  /** Whether every partition has come to this tick. */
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
