import type { ConsumerRecord, RecordOf } from "../records/consumer-record.ts";
import type { Topic } from "../serdes/topic.ts";

/** The lock that reserves a record for one member of a share group. */
export interface RecordLock {
  /** False once an acknowledgement is confirmed, or the lock is known to be lost. */
  readonly isHeld: boolean;
  /** Aborted when the lock is lost. Another member may then receive the record. */
  readonly signal: AbortSignal;
}

/** The fields that a share consumer adds to a consumed record. */
export interface ShareDelivery {
  /** The number of times that the group has acquired this record, starting at 1. */
  readonly deliveryCount: number;
  readonly lock: RecordLock;
}

/** A record of a topic, as delivered to a member of a share group. */
export type ShareRecord<T extends string | Topic = string> = RecordOf<T> & ShareDelivery;

/** A share record of any topic. */
export type AnyShareRecord = ConsumerRecord<string, unknown, unknown> & ShareDelivery;

/** Acquired records of one partition. Their offsets need not be consecutive. */
export interface ShareBatch<R extends AnyShareRecord = ShareRecord> extends Iterable<R> {
  readonly topic: R["topic"];
  readonly partition: number;
  /** At least one, at most `maxPollRecords`. */
  readonly records: readonly R[];
}
