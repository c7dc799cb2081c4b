import type { ConsumerBatch, ConsumerRecord, ProducerRecord, RecordMetadata } from "@naru/client";
import type { CopyCompression } from "@naru/client/parts";
import type { Fifo, Timer } from "@naru/runtime";

/** Not Infinity, which V8 would store as a separate object for each delivery. */
export const ANY_BATCH_SIZE = 2 ** 30;

/** A consumed record before deserialization. The key and value are bytes. */
export type RawRecord = ConsumerRecord;

/** Records that were delivered together. Those of a share group have no `origin`. */
type DeliveredBatch = Pick<ConsumerBatch<RawRecord>, "records"> & Partial<ConsumerBatch<RawRecord>>;

/** The error of a failed attempt, as passed to the next attempt and stored in dead letters. */
export interface Failure {
  readonly name: string;
  readonly message: string;
  readonly stack?: string | undefined;
}

/** One way to write a copy. A source topic may have accepted a record only in compressed form. */
export interface CopyForm {
  readonly record: ProducerRecord;
  /** undefined selects the producer's default. */
  readonly compression?: CopyCompression | undefined;
}

/** A failed record to forward to another topic. The original is done once the copy is written. */
export interface ForwardedCopy {
  readonly record: ProducerRecord;
  /** The forms to try, in order, when the record is too large for its topic. */
  readonly smaller?: readonly CopyForm[] | undefined;
  /** Called after the copy is written. */
  readonly written: (metadata: RecordMetadata) => void;
}

export function isCopy(outcome: unknown): outcome is ForwardedCopy {
  return typeof outcome === "object" && outcome !== null && "record" in outcome;
}

/** The transaction of one attempt. */
export interface AttemptTransaction {
  /** Runs `work` in the transaction's async context. */
  run<Result>(work: () => Result): Result;
  /** Associates the transaction with the handler's record or batch. */
  attachTo(input: object): void;
}

/** Deliveries that must be processed sequentially: those of one key, or of one partition. */
export interface Lane {
  readonly name: string;
  /** Whether one of the lane's deliveries is ready, in progress or waiting for a retry. */
  isBusy: boolean;
  waiting: Fifo<Delivery>;
}

/** The memory that the records of a batch share. */
export interface BatchMemory {
  readonly bytes: number;
  /** The number of its unprocessed deliveries. */
  deliveryCount: number;
  /** Their part of `bytes`, if each has one record. */
  unprocessedBytes: number;
  /** Whether all records have left the queue, and can complete out of order. */
  isCompactable: boolean;
}

/**
 * The processing state of a record, from its arrival until it is done. With `batch: true` and
 * partition order, one delivery has all records of a batch. Other batches have a member per record.
 */
export class Delivery {
  /** The record, or the first record of a batch. */
  readonly record: RawRecord;
  /** The consumer batch of the record. It keeps its `records` only for a batch listener. */
  batch: DeliveredBatch;
  /** The offset after its last record. */
  readonly nextOffset: number;
  /** The number of attempts so far, including the current one. */
  attempt = 0;
  /** Identifies the current handler call. It also counts the calls that use no attempt. */
  callCount = 0;
  failure: Failure | undefined;
  /** The pending outcome after a failure. Once it is set, the handler is not called again. */
  failureOutcome: ForwardedCopy | "done" | undefined;
  /** The transaction of the running attempt. Read it before any await, as attempts can overlap. */
  transaction: AttemptTransaction | undefined;
  /** With transactions: how many forms of its copy were rejected. */
  rejectedFormCount = 0;
  /** The start time of the first attempt, in monotonic milliseconds. */
  beganMs = -1;
  /** Whether its records are in the metric of consumed records. */
  isCounted = false;
  isInProgress = false;
  /** Whether it occupies a concurrency slot. Only the first member of a batch does. */
  hasSlot = false;
  /** Whether the listener stopped waiting for the running attempt, whose result is then ignored. */
  isAbandoned = false;
  /** The end offset and leader epoch of the preceding record in the log. */
  previousEnd = -1;
  previousEpoch = -1;
  /** The lane that this delivery blocks until it is done. undefined if it is unordered. */
  lane: Lane | undefined;
  /** Set on the first member of a batch: all of them, each partition's in offset order. */
  members: readonly Delivery[] | undefined;
  /** The largest batch that it may be a member of. Each of its batches that throws halves this. */
  batchSizeMax = ANY_BATCH_SIZE;
  /** Whether `batchSizeMax` has been reset. */
  wasBatchSizeReset = false;
  /** Whether it was a member of a batch that threw. */
  wasInFailedBatch = false;
  /** Whether it was a member of a batch that timed out. */
  hasTimedOut = false;
  /** Whether the last batch call that it stood for threw. */
  hasThrown = false;
  /** When it was queued, in monotonic milliseconds. Set only if batches wait to fill. */
  queuedMs = 0;
  /** The failure of every attempt, if `orderingKey` failed for the record. */
  orderingKeyError: Error | undefined;
  /** undefined if the record has its own buffer. */
  memory: BatchMemory | undefined;
  /** Links in the partition's list of unprocessed deliveries, sorted by offset. */
  previous: Delivery | undefined;
  next: Delivery | undefined;
  /** Set while the delivery waits for its next attempt. */
  retryTimer: Timer | undefined;
  #abort: AbortController | undefined;
  #abortReason: Error | undefined;

  constructor(record: RawRecord, batch: DeliveredBatch, nextOffset: number) {
    this.record = record;
    this.batch = batch;
    this.nextOffset = nextOffset;
  }

  /** The abort signal of the current attempt. Created on first access. */
  get signal(): AbortSignal {
    this.#abort ??= new AbortController();
    if (this.#abortReason !== undefined) this.#abort.abort(this.#abortReason);
    return this.#abort.signal;
  }

  /** Returns the signal of a handler call. That of an earlier call is aborted. */
  signalOf(callCount: number): AbortSignal {
    return callCount === this.callCount ? this.signal : AbortSignal.abort();
  }

  /** Starts a new attempt, with a new signal. */
  beginAttempt(): void {
    this.attempt += 1;
    this.callCount += 1;
    this.#abort = undefined;
    this.#abortReason = undefined;
  }

  /** Aborts the signal of the current attempt, even if the handler accesses it only later. */
  abortAttempt(reason: Error): void {
    this.#abortReason ??= reason;
    this.#abort?.abort(reason);
  }
}

/** Returns whether a record was a member of a batch that threw, and so may be the cause. */
export function isSuspect({ batchSizeMax }: Delivery): boolean {
  return batchSizeMax < ANY_BATCH_SIZE;
}

/**
 * Lets a suspect join full batches again. It works only once for each record, because runs of bad
 * records would undo the halving repeatedly.
 */
export function resetBatchSize(delivery: Delivery): void {
  if (!isSuspect(delivery) || delivery.wasBatchSizeReset) return;

  delivery.batchSizeMax = ANY_BATCH_SIZE;
  delivery.wasBatchSizeReset = true;
}

/** Returns the records of a delivery. Only a batch listener's deliveries have more than one. */
export function recordsOf({ record, batch, nextOffset, members }: Delivery): readonly RawRecord[] {
  if (members !== undefined) return members.map((each) => each.record);
  if (nextOffset === record.offset + 1) return [record];
  return batch.records.filter(({ offset }) => offset >= record.offset && offset < nextOffset);
}

/** Splits a batch into one delivery per record, keeping the attempt count. */
export function splitByRecord(delivery: Delivery): readonly Delivery[] {
  if (delivery.members !== undefined) return delivery.members;

  const records = recordsOf(delivery);
  if (records.length === 1) return [delivery];

  return splitAt(delivery, Array.from(records.keys()).slice(1));
}

/** Splits a batch before each of these record indexes, keeping the attempt count. */
export function splitAt(delivery: Delivery, indexes: readonly number[]): Delivery[] {
  const records = recordsOf(delivery);
  const { attempt, isCounted } = delivery;
  let { previousEnd, previousEpoch } = delivery;

  return [0, ...indexes].map((from, at) => {
    const last = records[(indexes[at] ?? records.length) - 1]!;
    const part = new Delivery(records[from]!, delivery.batch, last.offset + 1);
    Object.assign(part, { previousEnd, previousEpoch, attempt, isCounted });
    [previousEnd, previousEpoch] = [part.nextOffset, last.leaderEpoch];
    return part;
  });
}
