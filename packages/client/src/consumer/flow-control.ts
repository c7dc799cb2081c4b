import type { TopicPartition } from "./topic-partition.ts";

/** Implemented by a listener, which queues the records of many partitions at the same time. */
export interface FlowControl {
  /**
   * Returns how many bytes the listener accepts for a partition. One record is always delivered.
   */
  acceptedBytes(partition: TopicPartition): number;
  /** The listener's memory use per record, in addition to the record's bytes. */
  readonly recordOverheadBytes: number;
  /** Returns whether all handlers are busy, so that more records would only wait. */
  isSaturated(): boolean;
  /** Set by a batch listener, which reads a few partitions at a time, in rotation. */
  readonly batches?:
    | {
        readonly concurrency: number;
        /** Returns whether to deliver a batch now. Otherwise, the records stay in the consumer. */
        isWanted(): boolean;
      }
    | undefined;
}
