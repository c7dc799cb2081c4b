// Tracks the known state of each simulated transaction, and checks what consumers see against it.
import assert from "node:assert/strict";
import { nameOf } from "./crash-workload.ts";
import type { TopicPartition } from "./test-client.ts";

/**
 * open ──> asked to commit ──> committed
 *   └────> aborted (explicitly, by fencing, or after a crash)
 */
type Knowledge = "open" | "asked to commit" | "committed" | "aborted";

export interface LedgerEntry {
  readonly producer: number;
  readonly number: number;
  knowledge: Knowledge;
  /** The acknowledged values in order, by partition. */
  readonly values: Map<string, string[]>;
  /** The offset of its first record in each partition. */
  readonly firstOffsets: Map<string, number>;
  hasOffset: boolean;
}

export class TransactionLedger {
  readonly entries: LedgerEntry[] = [];

  begin(producer: number): LedgerEntry {
    const entry: LedgerEntry = {
      producer,
      number: this.entries.length + 1,
      knowledge: "open",
      values: new Map(),
      firstOffsets: new Map(),
      hasOffset: false,
    };
    this.entries.push(entry);
    return entry;
  }

  /** Marks the producer's open transactions as aborted, because they can no longer commit. */
  fence(producer: number): void {
    for (const entry of this.entries) {
      if (entry.producer === producer && entry.knowledge === "open") entry.knowledge = "aborted";
    }
  }

  added(
    entry: LedgerEntry,
    topicPartition: TopicPartition,
    record: { value: string; offset: number },
  ): void {
    const name = nameOf(topicPartition);
    entry.values.set(name, [...(entry.values.get(name) ?? []), record.value]);
    if (!entry.firstOffsets.has(name)) entry.firstOffsets.set(name, record.offset);
  }

  /** Asserts that every value belongs to a transaction whose commit was requested. */
  checkSeen(values: readonly string[]): void {
    for (const value of values) {
      const { knowledge } = this.#entryOf(value);
      assert.ok(/commit/.test(knowledge), `${value} was seen, and its transaction is ${knowledge}`);
    }
  }

  checkStable(topicPartition: TopicPartition, lastStableOffset: number): void {
    for (const { knowledge, firstOffsets, number } of this.entries) {
      const first = firstOffsets.get(nameOf(topicPartition));
      if (knowledge !== "open" || first === undefined) continue;
      assert.ok(
        lastStableOffset <= first,
        `the last stable offset ${lastStableOffset} of ${nameOf(topicPartition)} has passed ` +
          `transaction ${number}, open since ${first}`,
      );
    }
  }

  /** Asserts that each transaction is either complete or absent. No transaction may be open. */
  checkOutput(output: ReadonlyMap<string, readonly string[]>): void {
    const all = [...output.values()].flat();
    assert.equal(new Set(all).size, all.length, "no record is duplicated");
    this.checkSeen(all);
    for (const entry of this.entries) {
      if (!this.isThere(entry, all)) {
        assert.notEqual(entry.knowledge, "committed", `transaction ${entry.number} is missing`);
        continue;
      }
      for (const [topicPartition, values] of entry.values) {
        const own = output.get(topicPartition)!.filter((value) => this.#entryOf(value) === entry);
        assert.deepEqual(
          own,
          values,
          `transaction ${entry.number} is complete in ${topicPartition}`,
        );
      }
    }
    for (const values of output.values()) this.#checkOrder(values);
  }

  isThere(entry: LedgerEntry, all: readonly string[]): boolean {
    return all.some((value) => this.#entryOf(value) === entry);
  }

  #checkOrder(values: readonly string[]): void {
    const last = new Map<number, number>();
    for (const value of values) {
      const { producer, number } = this.#entryOf(value);
      assert.ok((last.get(producer) ?? 0) <= number, `${value} is in its producer's order`);
      last.set(producer, number);
    }
  }

  #entryOf(value: string): LedgerEntry {
    return this.entries[Number(value.split("/")[0]) - 1]!;
  }
}
