import type { TopicPartition } from "@naru/client";

/** Number of keys that each producer uses in a partition. */
const KEY_COUNT = 3;

/** A record whose value is unique in its ledger. */
export interface LedgerRecord extends TopicPartition {
  readonly key: string;
  readonly value: string;
}

interface Entry extends LedgerRecord {
  readonly producer: string;
  /** A record with an unknown outcome may be in the log, but only once. */
  readonly outcome: "unknown" | "acknowledged" | "aborted";
}

/** A record that violates a guarantee. An `unexpected` one was never sent to its partition. */
export interface Violation extends LedgerRecord {
  readonly kind: "lost" | "duplicated" | "reordered" | "aborted" | "unexpected";
}

/** The records that were sent to a cluster, and their outcomes. */
export class Ledger {
  /** By value. Values are numbers, which increase in the order of sending. */
  #entries = new Map<string, Entry>();
  #sentCount = 0;

  copy(): Ledger {
    const copy = new Ledger();
    copy.#entries = new Map(this.#entries);
    copy.#sentCount = this.#sentCount;
    return copy;
  }

  /** Creates the next records that a producer must send to a partition. */
  add(producer: string, { topic, partition }: TopicPartition, count: number): LedgerRecord[] {
    return Array.from({ length: count }, () => {
      this.#sentCount += 1;
      const key = `${producer}-${this.#sentCount % KEY_COUNT}`;
      const record = { topic, partition, key, value: String(this.#sentCount) };

      this.#entries.set(record.value, { ...record, producer, outcome: "unknown" });
      return record;
    });
  }

  setOutcome(value: string, outcome: Entry["outcome"]): void {
    this.#entries.set(value, { ...this.#entries.get(value)!, outcome });
  }

  /** Stops requiring the records that a partition has acknowledged so far. */
  expire({ topic, partition }: TopicPartition): void {
    for (const entry of this.#entries.values()) {
      if (
        entry.topic === topic &&
        entry.partition === partition &&
        entry.outcome === "acknowledged"
      )
        this.setOutcome(entry.value, "unknown");
    }
  }

  /**
   * Compares the ledger with the committed records, which `read` returns in log order. Producers
   * may be running. A compacted topic may lack a record only if it has a later value for its key.
   */
  async audit(
    read: () => Promise<readonly LedgerRecord[]>,
    compactedTopics: readonly string[],
  ): Promise<Violation[]> {
    const required = [...this.#entries.values()].filter(
      ({ outcome }) => outcome === "acknowledged",
    );
    const records = await read();

    const values = new Set(records.map(({ value }) => value));
    const latest = new Map(records.map((record) => [keyOf(record), Number(record.value)]));
    const isSuperseded = (entry: Entry): boolean =>
      compactedTopics.includes(entry.topic) &&
      (latest.get(keyOf(entry)) ?? 0) > Number(entry.value);
    const lost = required.filter((entry) => !values.has(entry.value) && !isSuperseded(entry));

    return [
      ...lost.map((entry): Violation => ({ ...entry, kind: "lost" })),
      ...this.#findViolations(records),
    ];
  }

  *#findViolations(records: readonly LedgerRecord[]): Generator<Violation> {
    const seen = new Set<string>();
    const previous = new Map<string, number>();

    for (const record of records) {
      const entry = this.#entries.get(record.value);
      if (entry === undefined || keyOf(entry) !== keyOf(record))
        yield { ...record, kind: "unexpected" };
      else if (entry.outcome === "aborted") yield { ...record, kind: "aborted" };
      else if (seen.has(record.value)) yield { ...record, kind: "duplicated" };
      else if (entry.outcome === "acknowledged") {
        const sequence = `${entry.topic}-${entry.partition} ${entry.producer}`;
        if (Number(entry.value) < (previous.get(sequence) ?? 0))
          yield { ...record, kind: "reordered" };
        previous.set(sequence, Number(entry.value));
      }
      seen.add(record.value);
    }
  }
}

/** Counts violations by kind and partition, as in `2 duplicated in orders-0`. */
export function countViolations(violations: readonly Violation[]): string {
  const groups = Map.groupBy(
    violations,
    ({ kind, topic, partition }) => `${kind} in ${topic}-${partition}`,
  );
  return Array.from(groups, ([name, { length }]) => `${length} ${name}`).join(", ");
}

function keyOf({ topic, partition, key }: LedgerRecord): string {
  return `${topic}-${partition} ${key}`;
}
