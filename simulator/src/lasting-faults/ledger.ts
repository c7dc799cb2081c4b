import type { Findings } from "../checkers.ts";

const RESET_WARNING = /^\d+ ms: (?<machine>[^:]+): .*is out of range\. Resetting/;

/** The number of each key's last record. A key's records are in one partition, in this order. */
export type Sequences = ReadonlyMap<string, number>;

/**
 * Checks that no consumer resets a valid offset, and that no read to the end stops early. No record
 * is ever deleted, so every offset that a consumer has reached stays valid.
 */
export class Ledger {
  /** The first finding of each kind for each client. */
  readonly #findings = new Map<string, string>();
  readonly #acknowledged = new Map<string, number>();
  /** The offset after the highest delivered one, by program and partition. */
  readonly #nextOffsets = new Map<string, number>();
  /** The last count that the streams application has committed for each key. */
  readonly #counts = new Map<string, number>();
  /** Whether every program has committed or stored an offset for every partition. */
  hasCommits = false;

  get findings(): Findings {
    return [...this.#findings.values()];
  }

  add(kind: string, client: string, text: string): void {
    const subject = `${kind}: ${client}`;
    if (!this.#findings.has(subject)) this.#findings.set(subject, `${subject} ${text}`);
  }

  onAcknowledged(key: string, sequence: number): void {
    this.#acknowledged.set(key, sequence);
  }

  /** Detects a reset to the end that skips nothing, which looks like a redelivery. */
  onWarning(line: string): void {
    const machine = RESET_WARNING.exec(line)?.groups?.["machine"];
    if (machine !== undefined) this.add("offset reset", machine, `logged "${line}"`);
  }

  nextOffset(program: string, partition: number): number {
    return this.#nextOffsets.get(`${program} ${partition}`) ?? 0;
  }

  /** Checks a delivery, and returns whether the record is new to the program. */
  onDelivered(
    program: string,
    { partition, offset }: Record<"partition" | "offset", number>,
  ): boolean {
    const nextOffset = this.nextOffset(program, partition);
    if (offset > nextOffset || (offset === 0 && this.hasCommits)) {
      const text = `moved from offset ${nextOffset} to ${offset} of partition ${partition}.`;
      this.add("offset reset", program, text);
    }

    if (offset < nextOffset) return false;
    this.#nextOffsets.set(`${program} ${partition}`, offset + 1);
    return true;
  }

  /** Returns a function that checks a read against the records that are acknowledged now. */
  beginRead(reader: string): (read: Sequences) => void {
    const acknowledged = new Map(this.#acknowledged);

    return (read) => {
      for (const [key, sequence] of acknowledged) {
        const last = read.get(key) ?? 0;
        if (last < sequence)
          this.add("early end", reader, `read '${key}' up to record ${last} of ${sequence}.`);
      }
    };
  }

  /** Checks a committed count. It falls back if a task has restored only a part of its store. */
  onCount(key: string, count: number): void {
    const previous = this.#counts.get(key) ?? 0;
    if (count <= previous)
      this.add("early end", "store restore", `counted '${key}' as ${count} after ${previous}.`);

    this.#counts.set(key, count);
  }

  /** Returns the differences between the committed counts and the expected ones. */
  wrongCounts(expected: ReadonlyMap<string, number>): Findings {
    return [...expected]
      .filter(([key, count]) => this.#counts.get(key) !== count)
      .map(
        ([key, count]) => `wrong count: '${key}' is ${this.#counts.get(key)}, expected ${count}.`,
      );
  }
}
