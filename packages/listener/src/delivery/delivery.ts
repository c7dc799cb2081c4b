import type { ConsumerBatch, ProducerRecord, RecordMetadata } from "@naru/client";
import type { CopyCompression } from "@naru/client/parts";
import type { Fifo, Timer } from "@naru/runtime";
import { BatchHistory } from "./batch-history.ts";
import { WorkItem, type RawRecord } from "./work-item.ts";

export type { Failure, RawRecord } from "./work-item.ts";

/** Records that were delivered together. Those of a share group have no `origin`. */
type DeliveredBatch = Pick<ConsumerBatch<RawRecord>, "records"> & Partial<ConsumerBatch<RawRecord>>;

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
  /**
   * Set if the topic may be missing. Resolves to the copy to write instead of this one, or to the
   * time of the next try. Never rejects.
   */
  readonly prepare?: (() => Promise<ForwardedCopy | { readonly retryAtMs: number }>) | undefined;
  /** Called after a failed write. Returns the copy for the next try. */
  readonly failed?: ((error: unknown) => ForwardedCopy) | undefined;
}

export function isCopy(outcome: unknown): outcome is ForwardedCopy {
  return typeof outcome === "object" && outcome !== null && "record" in outcome;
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
export class Delivery extends WorkItem {
  /** Distinguishes it from a `RunningBatch`. */
  declare readonly members?: undefined;
  /** The consumer batch of the record. It keeps its `records` only for a batch listener. */
  batch: DeliveredBatch;
  /** The offset after its last record. */
  readonly nextOffset: number;
  /** The pending outcome after a failure. Once it is set, the handler is not called again. */
  failureOutcome: ForwardedCopy | "done" | undefined;
  /** When its call timed out, in monotonic milliseconds. Set while that call is still running. */
  declare timedOutMs?: number | undefined;
  /** When it first had to wait for a retry, and when its latest is due. Both are monotonic. */
  declare failedMs?: number | undefined;
  declare retryAtMs?: number | undefined;
  /** When its latest `Hold` with a delay is due, in monotonic milliseconds. */
  declare heldUntilMs?: number | undefined;
  /** When it was first called after that `Hold`, or -1 until then. */
  declare private resumedMs?: number | undefined;
  /** Why its dead letter cannot be written until an operator acts. */
  declare stopReason?: string | undefined;
  /** With transactions: how many forms of its copy were rejected. */
  rejectedFormCount = 0;
  /** Whether its records are in the metric of consumed records. */
  isCounted = false;
  isInProgress = false;
  /** The end offset and leader epoch of the preceding record in the log. */
  previousEnd = -1;
  previousEpoch = -1;
  /** The lane that this delivery blocks until it is done. undefined if it is unordered. */
  lane: Lane | undefined;
  /** Limits the batches that it may be a member of. */
  history: BatchHistory = BatchHistory.CLEAN;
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

  constructor(record: RawRecord, batch: DeliveredBatch, nextOffset: number) {
    super(record);
    this.batch = batch;
    this.nextOffset = nextOffset;
  }

  /** The time from which it can become stuck, or -1 while it waits for its first or a held call. */
  get overdueFromMs(): number {
    return this.resumedMs ?? this.beganMs;
  }

  markHeld(untilMs: number): void {
    this.heldUntilMs = untilMs;
    this.resumedMs = -1;
  }

  override markBegun(nowMs: number): void {
    super.markBegun(nowMs);
    if (this.resumedMs === -1) this.resumedMs = Math.max(nowMs, this.heldUntilMs!);
  }
}

/** A `RunningBatch`. */
interface HasMembers {
  readonly members: readonly Delivery[];
}

/** Returns the records of a call. Only a batch listener's calls have more than one. */
export function recordsOf(work: Delivery | HasMembers): readonly RawRecord[] {
  if (work.members !== undefined) return work.members.map((each) => each.record);

  const { record, batch, nextOffset } = work;
  if (nextOffset === record.offset + 1) return [record];
  return batch.records.filter(({ offset }) => offset >= record.offset && offset < nextOffset);
}

/** Splits a batch into one delivery per record, keeping the attempt count. */
export function splitByRecord(work: Delivery | HasMembers): readonly Delivery[] {
  if (work.members !== undefined) return work.members;

  const records = recordsOf(work);
  if (records.length === 1) return [work];

  return splitAt(work, Array.from(records.keys()).slice(1));
}

/** Splits a batch before each of these record indexes, keeping the attempt count. */
export function splitAt(delivery: Delivery, indexes: readonly number[]): Delivery[] {
  const records = recordsOf(delivery);
  const { pastAttempts, holdCount, isCounted } = delivery;
  let { previousEnd, previousEpoch } = delivery;

  return [0, ...indexes].map((from, at) => {
    const last = records[(indexes[at] ?? records.length) - 1]!;
    const part = new Delivery(records[from]!, delivery.batch, last.offset + 1);
    Object.assign(part, { previousEnd, previousEpoch, pastAttempts, holdCount, isCounted });
    [previousEnd, previousEpoch] = [part.nextOffset, last.leaderEpoch];
    return part;
  });
}
