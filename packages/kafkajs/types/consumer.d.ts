import type { GroupDescription } from "./admin";
import type { PartitionAssigner } from "./assigners";
import type { ConsumerEvents, ConsumerPayloads, EventSource } from "./events";
import type { Logger } from "./logging";
import type {
  Offsets,
  OffsetsByTopicPartition,
  TopicPartition,
  TopicPartitionOffset,
  TopicPartitionOffsetAndMetadata,
  TopicPartitions,
} from "./partitions";
import type { KafkaMessage } from "./records";
import type { RetryOptions } from "./retry";

/** Times are in milliseconds. */
export interface ConsumerConfig {
  groupId: string;
  /** Not in KafkaJS. A static member keeps its partitions across a restart (KIP-345). */
  groupInstanceId?: string;
  /**
   * Not in KafkaJS. With "consumer" the coordinator assigns (KIP-848, Kafka 4), and
   * `partitionAssigners`, `sessionTimeout` and `heartbeatInterval` cannot be set.
   */
  groupProtocol?: "classic" | "consumer";
  /** Assigners in order of preference. Default: `[PartitionAssigners.roundRobin]`. */
  partitionAssigners?: PartitionAssigner[];
  /** The group removes a member that sends no heartbeat for this long. Default: 30,000. */
  sessionTimeout?: number;
  /**
   * Not in KafkaJS. With `groupProtocol: "consumer"`, the broker's session timeout, for a consumer
   * that may not read the group's configuration. Default: 45,000.
   */
  assumedSessionTimeoutMs?: number;
  /** Interval between heartbeats, which continue while a handler runs. Default: 3,000. */
  heartbeatInterval?: number;
  /** Maximum time that a rebalance waits for a running handler. Default: 60,000. */
  rebalanceTimeout?: number;
  /** Minimum bytes that a broker accumulates before it responds to a fetch. Default: 1. */
  minBytes?: number;
  /** How long a broker waits for `minBytes`. Default: 5,000. */
  maxWaitTimeInMs?: number;
  /** Maximum bytes per fetch response. Default: 10 MiB. */
  maxBytes?: number;
  /** Maximum bytes per partition in a fetch response. Default: 1 MiB. */
  maxBytesPerPartition?: number;
  /** Not in KafkaJS. Maximum decompressed batch size, for built-in codecs. Default: 2 GiB. */
  maxDecompressedBatchBytes?: number;
  /** Whether records of open and aborted transactions are read. Default: false. */
  readUncommitted?: boolean;
  /** The consumer's rack, for fetching from a replica in the same rack (KIP-392). */
  rackId?: string;
  /** Maximum requests in flight per connection. Default: no limit. */
  maxInFlightRequests?: number;
  /** Whether `subscribe` may create its topics, if the brokers allow it. Default: true. */
  allowAutoTopicCreation?: boolean;
  /** Interval between metadata refreshes. Default: 300,000. */
  metadataMaxAge?: number;
  retry?: RetryOptions;
}

/** A member of a consumer group. Create one with `kafka.consumer()`. */
export type Consumer = EventSource<ConsumerEvents, ConsumerPayloads> & {
  connect(): Promise<void>;
  /**
   * Adds topics. Call it before `run`. A RegExp matches only the topics that exist at this time.
   */
  subscribe(subscription: ConsumerSubscribeTopic | ConsumerSubscribeTopics): Promise<void>;
  /** Starts consuming in the background. Resolves after the first join, or after a crash. */
  run(config?: ConsumerRunConfig): Promise<void>;
  /** Waits for running handlers, commits, and leaves the group. `run` can be called again. */
  stop(): Promise<void>;
  /** Stops the consumer and closes its connections. */
  disconnect(): Promise<void>;
  /** Commits these offsets without changing the consumer's position. */
  commitOffsets(offsets: TopicPartitionOffsetAndMetadata[]): Promise<void>;
  /** Seeks to an offset, or to "-2" (earliest) or "-1" (latest). With `autoCommit`, commits it. */
  seek(topicPartitionOffset: TopicPartitionOffset): void;
  /** Pauses partitions, or whole topics. The pause survives rebalances until `resume` or `stop`. */
  pause(topics: { topic: string; partitions?: number[] }[]): void;
  resume(topics: { topic: string; partitions?: number[] }[]): void;
  /** The assigned partitions that are paused. */
  paused(): TopicPartitions[];
  describeGroup(): Promise<GroupDescription>;
  logger(): Logger;
};

/** `fromBeginning` applies to partitions without a valid committed offset. Default: false. */
export type ConsumerSubscribeTopics = { fromBeginning?: boolean; topics: Array<RegExp | string> };
/** The single-topic argument of `subscribe`. */
export type ConsumerSubscribeTopic = { fromBeginning?: boolean; topic: RegExp | string };

/** The handlers and commit options of `consumer.run`. */
export type ConsumerRunConfig = {
  /** Takes precedence over `eachBatch`. */
  eachMessage?: EachMessageHandler;
  eachBatch?: EachBatchHandler;
  /** Whether a batch is resolved when `eachBatch` returns. Default: true. */
  eachBatchAutoResolve?: boolean;
  /** Maximum number of concurrent handlers, each for a different partition. Default: 1. */
  partitionsConsumedConcurrently?: number;
  /** Whether resolved offsets are committed after each batch. Default: true. */
  autoCommit?: boolean;
  /** Also commits during a batch, after this many milliseconds. */
  autoCommitInterval?: number | null;
  /** Also commits during a batch, after this many records. */
  autoCommitThreshold?: number | null;
};

/** Handles one record. If it rejects, the record is retried. */
export type EachMessageHandler = (payload: EachMessagePayload) => Promise<void>;
/** Handles the records of one partition from one fetch. */
export type EachBatchHandler = (payload: EachBatchPayload) => Promise<void>;
/** An alias of `EachMessagePayload`. */
export type ConsumerEachMessagePayload = EachMessagePayload;
/** An alias of `EachBatchPayload`. */
export type ConsumerEachBatchPayload = EachBatchPayload;

/** The argument of an `eachMessage` handler. */
export interface EachMessagePayload extends TopicPartition {
  message: KafkaMessage;
  /**
   * Rejects with REBALANCE_IN_PROGRESS if the partition is being revoked. Do not catch that error.
   */
  heartbeat(): Promise<void>;
  /** Pauses this partition, and returns a function that resumes it. */
  pause(): () => void;
}

/** The argument of an `eachBatch` handler. */
export interface EachBatchPayload extends Pick<EachMessagePayload, "heartbeat" | "pause"> {
  batch: Batch;
  /** Marks this record and all earlier ones as processed. Unresolved records are redelivered. */
  resolveOffset(offset: string): void;
  /** Returns the resolved but uncommitted offsets of all partitions. */
  uncommittedOffsets(): OffsetsByTopicPartition;
  /** Commits `offsets`. By default, commits the resolved offsets if an auto-commit is due. */
  commitOffsetsIfNecessary(offsets?: Offsets): Promise<void>;
  /** Returns false once the consumer is stopping. */
  isRunning(): boolean;
  /** Returns true after a `seek` or the loss of the partition. Skip the rest of the batch then. */
  isStale(): boolean;
}

/** The records that one fetch returned for one partition. */
export type Batch = TopicPartition & {
  messages: KafkaMessage[];
  highWatermark: string;
  /** The first and last offsets include markers and aborted records, which `messages` omits. */
  firstOffset(): string | null;
  lastOffset(): string;
  /** The lag behind the high watermark after the batch's last offset. */
  offsetLag(): string;
  /** The lag behind the high watermark after the batch's first offset. */
  offsetLagLow(): string;
  isEmpty(): boolean;
};
