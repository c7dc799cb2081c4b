/** Why a dead letter was not written. */
export interface DeadLetterFailure {
  /** `records`: the topic rejected the batch, and may accept other records. */
  readonly kind: "retriable" | "permanent" | "records";
  /** The message for the broker's log, in complete sentences. */
  readonly message: string;
}

/** The partition that receives the dead letters of one source partition. */
export interface DeadLetterTarget {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
  readonly maxMessageBytes: number;
}

/** Access to the dead-letter topics of the cluster. No method rejects. */
export interface DeadLetterTopics {
  /** Returns whether the cluster's share.version allows dead-letter topics. */
  areSupported(): boolean;
  /** Validates a topic and creates it if that is allowed. */
  resolve(topic: string, sourcePartition: number): Promise<DeadLetterTarget | DeadLetterFailure>;
  /** Appends one record batch with `acks=all`. */
  produce(target: DeadLetterTarget, batch: Uint8Array): Promise<DeadLetterFailure | undefined>;
}
