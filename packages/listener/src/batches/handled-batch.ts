import type { HandledRecord } from "../attempts/handled-record.ts";
import type { Delivery, Lane } from "../delivery/delivery.ts";
import type { Work } from "../delivery/running-batch.ts";
import type { TopicBatch } from "../listener-batch.ts";

interface Contents {
  readonly records: readonly HandledRecord[];
  readonly messages: readonly unknown[];
  /** The member of each record, if the batch has members. */
  readonly members: readonly Delivery[] | undefined;
}

/** The batch passed to one handler call. */
export class HandledBatch implements TopicBatch {
  readonly topic: string;
  readonly records: TopicBatch["records"];
  /** The errors passed to `fail`, by message index. */
  readonly failures = new Map<number, unknown>();
  /** Not a closure, which would keep each batch alive until a full garbage collection. */
  readonly #signalOwner: { readonly signal: AbortSignal };
  /** The handler can modify its arrays, so their original contents are kept. */
  readonly #arrays: readonly Record<"exposed" | "original", readonly unknown[]>[];
  readonly #recordCount: number;
  readonly #members: Contents["members"];
  /** The lane of all records, if the batch has no members. A share group has none. */
  readonly #lane: Lane | undefined;
  /** The indexes for which `willRedeliver` has returned true. */
  #skipped: Set<number> | undefined;
  /** The lowest failed index of each lane. */
  #firstFailures: Map<Lane | undefined, number> | undefined;
  #lowestIndex = Infinity;
  #isModified = false;
  #hasEnded = false;

  constructor(work: Work, { records, messages, members }: Contents, hasPartition: boolean) {
    const { topic, partition } = work.origin ?? work.record;
    this.topic = topic;
    if (hasPartition)
      Object.defineProperty(this, "partition", { value: partition, enumerable: true });
    this.records = [...records] as unknown as TopicBatch["records"];
    this.#signalOwner = records[0] ?? work;
    this.#recordCount = records.length;
    this.#members = members;
    this.#lane = work.members === undefined ? work.lane : undefined;
    this.#arrays = [
      { exposed: messages, original: [...messages] },
      { exposed: this.records, original: records },
    ];
  }

  /** Not an own property, so a batch can be logged or spread. A polled batch overrides it. */
  get partition(): number {
    throw new TypeError(
      'batch.partition: with ordering: "key" or batch: { maxRecords, maxWaitMs }, a batch can ' +
        "have records of several partitions. Read batch.records[index].partition instead.",
    );
  }

  get signal(): AbortSignal {
    return this.#signalOwner.signal;
  }

  fail(index: number, error: unknown): void {
    const length = this.#recordCount;
    this.#checkIndex("fail", index);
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

    const lane = this.#laneOf(index);
    if (lane === undefined) return;
    this.#firstFailures ??= new Map();
    this.#firstFailures.set(lane, Math.min(index, this.#firstFailures.get(lane) ?? index));
  }

  willRedeliver(index: number): boolean {
    this.#checkIndex("willRedeliver", index);
    if (index <= (this.#firstFailures?.get(this.#laneOf(index)) ?? Infinity)) return false;

    (this.#skipped ??= new Set()).add(index);
    return true;
  }

  /** Whether the handler may have processed a record behind the first failure of a polled batch. */
  get hasUnskippedRecords(): boolean {
    for (let index = this.#lowestIndex + 1; index < this.#recordCount; index += 1)
      if (!this.#skipped?.has(index) && !this.failures.has(index)) return true;
    return false;
  }

  /** Called when the handler has returned. Later calls to `fail` throw. */
  end(): void {
    this.#hasEnded = true;
  }

  /** Whether an index passed to `fail` may refer to either the original or a modified array. */
  get hasAmbiguousFailures(): boolean {
    return this.#isModified && this.#recordCount > 1;
  }

  #laneOf(index: number): Lane | undefined {
    return this.#members?.[index]!.lane ?? this.#lane;
  }

  #checkIndex(method: string, index: number): void {
    if (Number.isInteger(index) && index >= 0 && index < this.#recordCount) return;
    throw new RangeError(
      `batch.${method}: found index ${index}, expected 0 to ${this.#recordCount - 1}.`,
    );
  }
}
