import assert from "node:assert/strict";
import * as timers from "node:timers/promises";
import type { RecordToWrite } from "@naru/protocol";
import { type Address, WireConnection } from "@naru/harness/wire/connection";
import {
  batchOf,
  newProducer,
  type PartitionName,
  produce,
  readAll,
} from "@naru/harness/wire/topic";

const BATCH_RECORDS = 5;
const PAUSE_MS = 20;
const ATTEMPT_LIMIT_MS = 5_000;

/** A batch that the broker has acknowledged. */
interface AcknowledgedBatch {
  readonly firstValue: number;
  readonly baseOffset: number;
}

/**
 * An idempotent producer that writes the numbers 0, 1, 2 ... with acks=all, one batch at a time. It
 * retries each batch until it is acknowledged, and reconnects when necessary.
 *
 * Regardless of broker failures, the partition must therefore contain each number once and in
 * order, with every batch at its acknowledged offset.
 */
export class NumberWriter {
  readonly #partition: PartitionName;
  readonly #address: () => Address | undefined;
  readonly #acknowledged: AcknowledgedBatch[] = [];
  readonly #errors = new Map<string, number>();
  #connection: WireConnection | undefined;
  #producer: { producerId: number; producerEpoch: number } | undefined;
  #isStopped = false;
  #running: Promise<void> | undefined;

  /** `address` returns the broker's current address, or undefined while it is down. */
  constructor(at: PartitionName, address: () => Address | undefined) {
    this.#partition = at;
    this.#address = address;
  }

  /** Number of acknowledged records. */
  get count(): number {
    return this.#acknowledged.length * BATCH_RECORDS;
  }

  /** Counts of the errors that the broker returned, by error name. */
  get errors(): ReadonlyMap<string, number> {
    return this.#errors;
  }

  start(): void {
    this.#running = this.#run();
  }

  /** Stops after the in-flight batch is acknowledged. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#running;
    this.#connection?.[Symbol.dispose]();
  }

  async #run(): Promise<void> {
    for (let next = 0; !this.#isStopped; next += BATCH_RECORDS) {
      const baseOffset = await this.#writeUntilAcknowledged(next);
      if (baseOffset === undefined) return;
      this.#acknowledged.push({ firstValue: next, baseOffset });
    }
  }

  async #writeUntilAcknowledged(first: number): Promise<number | undefined> {
    for (;;) {
      try {
        const baseOffset = await this.#write(first);
        if (baseOffset !== undefined) return baseOffset;
      } catch {
        // The connection was lost or refused. The next attempt reconnects.
      }
      this.#connection?.[Symbol.dispose]();
      this.#connection = undefined;
      if (this.#isStopped && this.#address() === undefined) return undefined;
      await timers.setTimeout(PAUSE_MS);
    }
  }

  async #write(first: number): Promise<number | undefined> {
    const address = this.#address();
    if (address === undefined) return undefined;
    this.#connection ??= await WireConnection.open(address);
    this.#producer ??= await newProducer(this.#connection);
    const batch = batchOf(numbersFrom(first), { ...this.#producer, baseSequence: first });
    const response = produce(this.#connection, this.#partition, batch);
    const timeout = timers.setTimeout(ATTEMPT_LIMIT_MS, undefined, { ref: false });
    const appended = await Promise.race([response, timeout]);
    if (appended === undefined) return undefined;
    if (appended.error === "NONE") return appended.baseOffset;
    this.#errors.set(appended.error, (this.#errors.get(appended.error) ?? 0) + 1);
    return undefined;
  }

  /** Reads the partition and verifies it against the acknowledgements. */
  async check(connection: WireConnection): Promise<void> {
    const records = await readAll(connection, this.#partition);
    const values = records.map(({ value }) => Number(new TextDecoder().decode(value ?? undefined)));
    const partitionName = `${this.#partition.topic}-${this.#partition.partition}`;
    for (const { firstValue, baseOffset } of this.#acknowledged) {
      const found = values[baseOffset];
      assert.equal(
        found,
        firstValue,
        `${partitionName}: acknowledged ${firstValue} at ${baseOffset}`,
      );
    }
    for (const [index, value] of values.entries()) {
      assert.equal(value, index, `${partitionName}: offset ${index} holds ${value}`);
    }
    assert.ok(
      values.length >= this.count,
      `${partitionName}: ${values.length} of ${this.count} numbers`,
    );
  }
}

function numbersFrom(first: number): RecordToWrite[] {
  return Array.from({ length: BATCH_RECORDS }, (_, i) => ({
    // Use the current time, because producer state expires a day after the last record's timestamp.
    timestamp: Date.now(),
    key: null,
    value: new TextEncoder().encode(String(first + i)),
  }));
}
