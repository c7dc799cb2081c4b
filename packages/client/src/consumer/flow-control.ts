import type { TopicPartition } from "./topic-partition.ts";

/** Implemented by a listener, which queues the records of many partitions at the same time. */
export interface FlowControl {
  /** Returns how many bytes of a partition's records it accepts now. It always gets one record. */
  acceptedBytes(partition: TopicPartition): number;
  /** The memory that it needs for a record, in addition to the record's bytes. */
  readonly recordOverheadBytes: number;
  /** Returns whether all handlers are busy, so that more records would only wait. */
  isSaturated(): boolean;
}
