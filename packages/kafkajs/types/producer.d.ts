import type { ClientPayloads, EventSource, ProducerEvents } from "./events";
import type { Logger } from "./logging";
import type { Offsets, PartitionMetadata } from "./partitions";
import type { CompressionTypes, Message } from "./records";
import type { RetryOptions } from "./retry";

/** Times are in milliseconds. */
export interface ProducerConfig {
  /** Default: `Partitioners.DefaultPartitioner`. */
  createPartitioner?: ICustomPartitioner;
  /** Prevents duplicates and reordering on retries. Requires `acks: -1`. Default: false. */
  idempotent?: boolean;
  /** Required for `transaction`. A new producer fences earlier producers with the same id. */
  transactionalId?: string;
  /** The coordinator aborts a transaction that is open for longer than this. Default: 60,000. */
  transactionTimeout?: number;
  /** Maximum requests in flight per broker. At most 5 with idempotence. Default: 5. */
  maxInFlightRequests?: number;
  /** Whether a send may create its topic, if the brokers allow it. Default: true. */
  allowAutoTopicCreation?: boolean;
  /** Interval between metadata refreshes. Default: 300,000. */
  metadataMaxAge?: number;
  retry?: RetryOptions;
}

/** The messages to send to one topic. */
export interface TopicMessages {
  topic: string;
  messages: Message[];
}

/** The argument of `sendBatch`. */
export interface ProducerBatch {
  topicMessages?: TopicMessages[];
  /**
   * Required acknowledgements: -1 for all in-sync replicas (default), 1 for the leader, 0 for none.
   */
  acks?: number;
  /** Milliseconds that the leader waits for its followers. Default: 30,000. */
  timeout?: number;
  /** Default: None. */
  compression?: CompressionTypes;
}

/** The argument of `send`. */
export interface ProducerRecord extends TopicMessages, Omit<ProducerBatch, "topicMessages"> {}

/** The offsets at which one send's records were written in one partition. */
export type RecordMetadata = {
  topicName: string;
  partition: number;
  /** The offset of the first record. The others follow without a gap. */
  baseOffset?: string;
  /** "-1" unless the topic has log append time. */
  logAppendTime?: string;
  logStartOffset?: string;
  errorCode: number;
  /** Only brokers before Kafka 0.11 returned this field and `timestamp`. */
  offset?: string;
  timestamp?: string;
};

/** Both methods resolve to one entry per partition, or to an empty list with `acks: 0`. */
export type Sender = {
  send(record: ProducerRecord): Promise<RecordMetadata[]>;
  sendBatch(batch: ProducerBatch): Promise<RecordMetadata[]>;
};

/** Sends messages. Create one with `kafka.producer()`. */
export type Producer = Sender &
  EventSource<ProducerEvents, ClientPayloads> & {
    /** Must be called before the first send. */
    connect(): Promise<void>;
    /** Waits for pending sends. Sends that still need retries after 3 seconds are rejected. */
    disconnect(): Promise<void>;
    /** Begins a transaction. A producer can have one open transaction at a time. */
    transaction(): Promise<Transaction>;
    isIdempotent(): boolean;
    logger(): Logger;
  };

/** An open transaction. Start one with `producer.transaction()`. */
export type Transaction = Sender & {
  /** Commits a group's offsets with the transaction. */
  sendOffsets(offsets: { consumerGroupId: string } & Offsets): Promise<void>;
  /** Waits for all sends, then commits. Rejects if a send failed, in which case call `abort`. */
  commit(): Promise<void>;
  abort(): Promise<void>;
  isActive(): boolean;
};

/** The argument of a partitioner. */
export interface PartitionerArgs {
  message: Message;
  topic: string;
  partitionMetadata: PartitionMetadata[];
}

/** Called once for each producer. The returned function is called once for each record. */
export type ICustomPartitioner = () => (record: PartitionerArgs) => number;
/** The type of `Partitioners.DefaultPartitioner`, which matches the Java client. */
export type DefaultPartitioner = ICustomPartitioner;
/** The type of `Partitioners.LegacyPartitioner`, which matches KafkaJS 1.x. */
export type LegacyPartitioner = ICustomPartitioner;

/** Each partitioner uses `message.partition` if set, else the key's hash, else round-robin. */
export const Partitioners: {
  /** Hashes keys to the same partitions as the Java client. */
  DefaultPartitioner: ICustomPartitioner;
  /** An alias of `DefaultPartitioner`. */
  JavaCompatiblePartitioner: ICustomPartitioner;
  /** Hashes keys to the same partitions as KafkaJS 1. */
  LegacyPartitioner: ICustomPartitioner;
};
