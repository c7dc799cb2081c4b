import type { HandledRecord } from "../attempts/handled-record.ts";
import type { Delivery } from "../delivery/delivery.ts";
import type { ListenerBatch } from "../listener-batch.ts";

/** The batch passed to one handler call. */
export class HandledBatch implements ListenerBatch {
  readonly topic: string;
  readonly partition: number;
  readonly records: ListenerBatch["records"];
  /** The errors passed to `fail`, by message index. */
  readonly failures = new Map<number, unknown>();
  /** Not a closure, which would keep each batch alive until a full garbage collection. */
  readonly #signalOwner: { readonly signal: AbortSignal };
  /** The handler can modify its arrays, so their original contents are kept. */
  readonly #arrays: readonly Record<"exposed" | "original", readonly unknown[]>[];
  readonly #recordCount: number;
  #lowestIndex = Infinity;
  #isModified = false;
  #hasEnded = false;

  constructor(delivery: Delivery, records: readonly HandledRecord[], messages: readonly unknown[]) {
    this.topic = delivery.record.topic;
    this.partition = delivery.record.partition;
    this.records = [...records] as unknown as ListenerBatch["records"];
    this.#signalOwner = records[0] ?? delivery;
    this.#recordCount = records.length;
    this.#arrays = [
      { exposed: messages, original: [...messages] },
      { exposed: this.records, original: records },
    ];
  }

  get signal(): AbortSignal {
    return this.#signalOwner.signal;
  }

  fail(index: number, error: unknown): void {
    const length = this.#recordCount;
    if (!Number.isInteger(index) || index < 0 || index >= length) {
      throw new RangeError(`batch.fail: found index ${index}, expected 0 to ${length - 1}.`);
    }
    if (this.#hasEnded) {
      throw new TypeError(
        "batch.fail: called after the handler's promise resolved. Call it before the handler " +
          "returns.",
      );
    }

    // A descending loop may have removed the elements that it failed, which moves no earlier one.
    const removedMax = index < this.#lowestIndex ? this.failures.size : 0;
    this.#lowestIndex = Math.min(this.#lowestIndex, index);
    this.#isModified ||= this.#arrays.some(
      ({ exposed, original }) =>
        exposed.length > length ||
        exposed.length < length - removedMax ||
        !Object.is(exposed[index], original[index]),
    );
    this.failures.set(index, error);
  }

  /** Called when the handler has returned. Later calls to `fail` throw. */
  end(): void {
    this.#hasEnded = true;
  }

  /** Whether an index passed to `fail` may refer to either the original or a modified array. */
  get hasAmbiguousFailures(): boolean {
    return this.#isModified && this.#recordCount > 1;
  }
}
