import type { ConsumerBatch, ConsumerRecord, ProducerRecord, RecordMetadata } from "@naru/client";
import type { Fifo, Timer } from "@naru/runtime";
import type { CopyForm } from "./forwarding-producer.ts";

/** A record as the client hands it out, without serdes: key and value are bytes. */
export type RawRecord = ConsumerRecord;

/** Records that were delivered together. Those of a share group have no `origin`. */
type DeliveredBatch = Pick<ConsumerBatch<RawRecord>, "records"> & Partial<ConsumerBatch<RawRecord>>;

/** What was wrong with the last try, as the next one and dead letters are told. */
export interface Failure {
  readonly name: string;
  readonly message: string;
  readonly stack?: string | undefined;
}

/** A failed record goes on in another topic: it is done when its copy stands there. */
export interface Copy {
  readonly record: ProducerRecord;
  /** The forms to try, in order, when the record is too large for its topic. */
  readonly smaller?: readonly CopyForm[] | undefined;
  /** Called once the copy is there, and the record is done. */
  readonly written: (metadata: RecordMetadata) => void;
}

/** Deliveries that must be worked on one after the other: those of a key, or of a partition. */
export interface Lane {
  readonly name: string;
  /** Whether one of them is in work, or waits for its next try. */
  isBusy: boolean;
  waiting: Fifo<Delivery>;
}

/** The bytes of a batch, which stay in memory until the last of its records is done. */
export interface Load {
  bytes: number;
  deliveryCount: number;
}

/**
 * A record on its way through a listener, from its arrival until it is done. A batch listener has
 * one for all records of a batch.
 */
export class Delivery {
  /** The record; of a batch the first. */
  readonly record: RawRecord;
  /** What the consumer handed out, with this record in it. */
  readonly batch: DeliveredBatch;
  /** The offset after its last record. */
  readonly nextOffset: number;
  /** How often a handler was called with it, this time included. */
  attempt = 0;
  failure: Failure | undefined;
  /** Decided when it had failed: no handler is called any more, and it is done once this is. */
  fate: Copy | "done" | undefined;
  /** With transactions: how many forms of its copy were rejected. */
  rejectedFormCount = 0;
  /** When its first try began, in monotonic milliseconds. */
  beganMs = -1;
  isDone = false;
  isInWork = false;
  /** Its partition went away while it was in work: what still comes of the try counts no more. */
  isAbandoned = false;
  /** It was in work once. */
  isStarted = false;
  /** Where the record before it in the log ends, and that one's leader epoch. */
  previousEnd = -1;
  previousEpoch = -1;
  /** What must wait until this one is done; undefined where nothing must. */
  lane: Lane | undefined;
  load: Load | undefined;
  /** Its neighbours among those of its partition that are not done, by offset. */
  previous: Delivery | undefined;
  next: Delivery | undefined;
  /** Runs while it waits for its next try. */
  retryTimer: Timer | undefined;
  #abort: AbortController | undefined;
  #endReason: Error | undefined;

  constructor(record: RawRecord, batch: DeliveredBatch, nextOffset: number) {
    this.record = record;
    this.batch = batch;
    this.nextOffset = nextOffset;
  }

  /** Aborts when the try that is in work must end. Made when a handler asks for it. */
  get signal(): AbortSignal {
    this.#abort ??= new AbortController();
    if (this.#endReason !== undefined) this.#abort.abort(this.#endReason);
    return this.#abort.signal;
  }

  /** A try begins, with a signal of its own. */
  beginTry(): void {
    this.attempt += 1;
    this.#abort = undefined;
    this.#endReason = undefined;
  }

  /** Aborts the signal of the try that is in work, also for a handler that asks for it later. */
  endTry(reason: Error): void {
    this.#endReason ??= reason;
    this.#abort?.abort(reason);
  }
}

/** The records of a delivery: several in a batch listener. */
export function recordsOf({ record, batch, nextOffset }: Delivery): readonly RawRecord[] {
  if (nextOffset === record.offset + 1) return [record];
  return batch.records.filter(({ offset }) => offset >= record.offset && offset < nextOffset);
}

/** A delivery for each record of a batch, after as many tries; a single one stays what it is. */
export function singlesOf(delivery: Delivery): readonly Delivery[] {
  const records = recordsOf(delivery);
  if (records.length === 1) return [delivery];
  let { previousEnd, previousEpoch } = delivery;
  return records.map((record) => {
    const single = new Delivery(record, delivery.batch, record.offset + 1);
    Object.assign(single, { previousEnd, previousEpoch, attempt: delivery.attempt });
    [previousEnd, previousEpoch] = [single.nextOffset, record.leaderEpoch];
    return single;
  });
}
