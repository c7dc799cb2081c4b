import type { ListenerBatch } from "./listener-batch.ts";
import type { Delivery } from "../delivery/delivery.ts";
import type { HandledRecord } from "../delivery/handled-record.ts";

/** A batch for one call of a handler. */
export class HandledBatch implements ListenerBatch {
  readonly topic: string;
  readonly partition: number;
  readonly records: ListenerBatch["records"];
  /** What was thrown for single messages, by index. */
  readonly failures = new Map<number, unknown>();
  readonly #delivery: Delivery;
  #isOver = false;

  constructor(delivery: Delivery, records: readonly HandledRecord[]) {
    this.topic = delivery.record.topic;
    this.partition = delivery.record.partition;
    this.records = records as unknown as ListenerBatch["records"];
    this.#delivery = delivery;
  }

  get signal(): AbortSignal {
    return this.#delivery.signal;
  }

  fail(index: number, error: unknown): void {
    const { length } = this.records;
    if (!Number.isInteger(index) || index < 0 || index >= length) {
      throw new RangeError(`batch.fail: found index ${index}, expected 0 to ${length - 1}.`);
    }
    if (this.#isOver) {
      throw new TypeError(
        "batch.fail: called after the handler's promise resolved. Call it before the handler " +
          "returns.",
      );
    }
    this.failures.set(index, error);
  }

  /** The handler is done: nothing can fail any more. */
  end(): void {
    this.#isOver = true;
  }
}
