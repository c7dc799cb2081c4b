import type { ClientPayloads, EventSource, ProducerEvents } from "./events";
import type { Logger } from "./logging";
import type { Offsets, PartitionMetadata } from "./partitions";
import type { CompressionTypes, Message } from "./records";
import type { RetryOptions } from "./retry";

/** Times are in milliseconds. */
export interface ProducerConfig {
  /** Default: `Partitioners.DefaultPartitioner`. */
  createPartitioner?: ICustomPartitioner;
  /** Whether a retry writes nothing twice, and keeps the order. Needs acks -1. Default: false. */
  idempotent?: boolean;
  /** Needed for `transaction`. A producer fences those that had its id before. */
  transactionalId?: string;
  /** The cluster aborts a transaction that is open for longer. Default: 60,000. */
  transactionTimeout?: number;
  /** Requests in flight to one broker; at most 5 with idempotence. Default: 5. */
  maxInFlightRequests?: number;
  /** Whether a send may create its topic, if the brokers allow it. Default: true. */
  allowAutoTopicCreation?: boolean;
  /** Partitions and leaders are asked for anew after this. Default: 300,000. */
  metadataMaxAge?: number;
  retry?: RetryOptions;
}

export interface TopicMessages {
  topic: string;
  messages: Message[];
}

export interface ProducerBatch {
  topicMessages?: TopicMessages[];
  /** -1: all in-sync replicas have the records (the default); 1: the leader; 0: no response. */
  acks?: number;
  /** Milliseconds that the leader waits for its followers. Default: 30,000. */
  timeout?: number;
  /** Default: None. */
  compression?: CompressionTypes;
}

export interface ProducerRecord extends TopicMessages, Omit<ProducerBatch, "topicMessages"> {}

/** The place of one send's records in one partition. */
export type RecordMetadata = {
  topicName: string;
  partition: number;
  /** The offset of the first record. The others follow without a gap. */
  baseOffset?: string;
  /** "-1" unless the topic has log append time. */
  logAppendTime?: string;
  logStartOffset?: string;
  errorCode: number;
  /** Only brokers before Kafka 0.11 gave this and `timestamp`. */
  offset?: string;
  timestamp?: string;
};

/** Both resolve to one entry for each partition, and to none with acks 0. */
export type Sender = {
  send(record: ProducerRecord): Promise<RecordMetadata[]>;
  sendBatch(batch: ProducerBatch): Promise<RecordMetadata[]>;
};

export type Producer = Sender &
  EventSource<ProducerEvents, ClientPayloads> & {
    /** Must come before the first send. */
    connect(): Promise<void>;
    /** Waits for open sends. Those that still need retries after 3 seconds are rejected. */
    disconnect(): Promise<void>;
    /** Begins a transaction. A producer has one at a time. */
    transaction(): Promise<Transaction>;
    isIdempotent(): boolean;
    logger(): Logger;
  };

export type Transaction = Sender & {
  /** Commits a group's offsets with the transaction. */
  sendOffsets(offsets: { consumerGroupId: string } & Offsets): Promise<void>;
  /** Waits for all sends. Rejects when a broker has refused one: abort then. */
  commit(): Promise<void>;
  abort(): Promise<void>;
  isActive(): boolean;
};

export interface PartitionerArgs {
  message: Message;
  topic: string;
  partitionMetadata: PartitionMetadata[];
}

/** Called once for each producer. Its result is asked once for each record. */
export type ICustomPartitioner = () => (record: PartitionerArgs) => number;
export type DefaultPartitioner = ICustomPartitioner;
export type LegacyPartitioner = ICustomPartitioner;

/** All take `message.partition`, else a hash of the key, else the partitions in turn. */
export const Partitioners: {
  /** Places keys as Java's client does. */
  DefaultPartitioner: ICustomPartitioner;
  /** Another name of `DefaultPartitioner`. */
  JavaCompatiblePartitioner: ICustomPartitioner;
  /** Places keys as KafkaJS 1 did. */
  LegacyPartitioner: ICustomPartitioner;
};
