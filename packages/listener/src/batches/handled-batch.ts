import type { ListenerBatch } from "./listener-batch.ts";
import type { Delivery } from "../delivery/delivery.ts";
import type { HandledRecord } from "../delivery/handled-record.ts";

/** The batch passed to one handler call. */
export class HandledBatch implements ListenerBatch {
  readonly topic: string;
  readonly partition: number;
  readonly records: ListenerBatch["records"];
  /** The errors passed to `fail`, by message index. */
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

  /** Called when the handler has returned. Later calls to `fail` throw. */
  end(): void {
    this.#isOver = true;
  }
}
