/** The topic, partition and offset at which a record was written. */
export interface RecordMetadata {
  readonly topic: string;
  readonly partition: number;
  /** -1 with `acks: 0`, because the broker sends no response. */
  readonly offset: number;
  /** Milliseconds since the epoch: the record's timestamp, or the broker's log append time. */
  readonly timestamp: number;
}

/** Metadata for the records of one call, in order. Each entry is created on access. */
export interface SentRecords extends Iterable<RecordMetadata> {
  readonly length: number;
  /** Returns the metadata of one record, or undefined if the index is out of range. */
  at(index: number): RecordMetadata | undefined;
}
