import type { Ledger, LedgerRecord, Violation } from "../cluster/ledger.ts";

/** Matches the message with which Naru's and Java's consumers log an offset reset. */
const RESET_MESSAGE = /out of range.*resetting/i;

export interface Delivery extends LedgerRecord {
  readonly offset: number;
}

/** The records that the members of one group processed, and the resets and errors they reported. */
export class GroupHistory {
  readonly deliveries: Delivery[] = [];
  /** An offset that the group has committed. No later delivery may precede it. */
  committedOffset = 0;
  readonly #reported: string[] = [];
  #rewoundCount = 0;

  /** Number of deliveries of a record that was already delivered. */
  get repeatedCount(): number {
    return this.deliveries.length - new Set(this.deliveries.map(({ value }) => value)).size;
  }

  onRecord(delivery: Delivery): void {
    this.deliveries.push(delivery);
    if (delivery.offset < this.committedOffset) this.#rewoundCount += 1;
  }

  onLog(line: string): void {
    if (RESET_MESSAGE.test(line)) this.#reported.push(`reset an offset: ${line}`);
  }

  onError(error: unknown): void {
    this.#reported.push(`a member failed: ${String(error)}`);
  }

  /** Returns the violations of at-least-once delivery. Uncommitted records may be redelivered. */
  async findProblems(ledger: Ledger): Promise<string[]> {
    const violations = await ledger.audit(async () => this.deliveries, []);
    const forbidden = violations.filter(({ kind }) => kind !== "duplicated");

    return [
      ...describe(forbidden, { lost: "skipped" }),
      ...(this.#rewoundCount > 0 ? [`${this.#rewoundCount} redelivered after their commit`] : []),
      ...this.#reported,
    ];
  }
}

/** Returns the problems of a log that must have each acknowledged record once and in order. */
export async function findLogProblems(
  ledger: Ledger,
  records: readonly LedgerRecord[],
): Promise<string[]> {
  return describe(await ledger.audit(async () => records, []));
}

/** Returns the problems of a count by key, which must emit one update for each input record. */
export function findCountProblems(
  input: readonly LedgerRecord[],
  output: readonly LedgerRecord[],
): string[] {
  const outputByKey = Map.groupBy(output, ({ key }) => key);

  return [...Map.groupBy(input, ({ key }) => key)].flatMap(([key, { length }]) => {
    const counts = (outputByKey.get(key) ?? []).map(({ value }) => Number(value));
    const isExact = counts.length === length && counts.every((count, at) => count === at + 1);
    return isExact
      ? []
      : `${key} has ${length} records, but ${counts.length} updates that end at ${counts.at(-1) ?? 0}`;
  });
}

/** Counts violations by kind, as in `2 duplicated`. */
function describe(
  violations: readonly Violation[],
  names: Partial<Record<Violation["kind"], string>> = {},
): string[] {
  const byName = Map.groupBy(violations, ({ kind }) => names[kind] ?? kind);
  return Array.from(byName, ([name, { length }]) => `${length} ${name}`);
}
