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
  /** Not in KafkaJS. A static member keeps its partitions over a restart (KIP-345). */
  groupInstanceId?: string;
  /**
   * Not in KafkaJS. With "consumer" the coordinator assigns (KIP-848, Kafka 4), and
   * `partitionAssigners`, `sessionTimeout` and `heartbeatInterval` cannot be set.
   */
  groupProtocol?: "classic" | "consumer";
  /** Best first. Default: `[PartitionAssigners.roundRobin]`. */
  partitionAssigners?: PartitionAssigner[];
  /** The group removes a member that is silent for so long. Default: 30,000. */
  sessionTimeout?: number;
  /** Heartbeats go on while a handler runs. Default: 3,000. */
  heartbeatInterval?: number;
  /** How long a rebalance waits for a running handler at most. Default: 60,000. */
  rebalanceTimeout?: number;
  /** A broker answers a fetch when it has so many bytes. Default: 1. */
  minBytes?: number;
  /** How long a broker waits for `minBytes`. Default: 5,000. */
  maxWaitTimeInMs?: number;
  /** The size of one fetch. Default: 10 MiB. */
  maxBytes?: number;
  /** The size of one batch. Default: 1 MiB. */
  maxBytesPerPartition?: number;
  /** Not in KafkaJS. Maximum size of a record batch after a built-in codec. Default: 2 GiB. */
  maxDecompressedBatchBytes?: number;
  /** Whether records of open and aborted transactions are read. Default: false. */
  readUncommitted?: boolean;
  /** Lets brokers send this consumer to a replica in its rack (KIP-392). */
  rackId?: string;
  /** Requests in flight on one connection. Default: no limit. */
  maxInFlightRequests?: number;
  /** Whether `subscribe` may create its topics, if the brokers allow it. Default: true. */
  allowAutoTopicCreation?: boolean;
  /** Partitions and leaders are asked for anew after this. Default: 300,000. */
  metadataMaxAge?: number;
  retry?: RetryOptions;
}

export type Consumer = EventSource<ConsumerEvents, ConsumerPayloads> & {
  connect(): Promise<void>;
  /** Adds topics, before `run`. A RegExp is matched against the topics of this moment. */
  subscribe(subscription: ConsumerSubscribeTopic | ConsumerSubscribeTopics): Promise<void>;
  /** Resolves when the group was joined, or the consumer has crashed. It runs on after that. */
  run(config?: ConsumerRunConfig): Promise<void>;
  /** Waits for running handlers, commits, and leaves the group. `run` may follow. */
  stop(): Promise<void>;
  /** Stops, and closes the connections. */
  disconnect(): Promise<void>;
  /** Commits these offsets, and does not change where reading goes on. */
  commitOffsets(offsets: TopicPartitionOffsetAndMetadata[]): Promise<void>;
  /** Goes on at an offset; "-2" is the earliest, "-1" the end. Commits it with `autoCommit`. */
  seek(place: TopicPartitionOffset): void;
  /** Without `partitions`, all of the topic. It lasts over rebalances, until `resume` or `stop`. */
  pause(topics: { topic: string; partitions?: number[] }[]): void;
  resume(topics: { topic: string; partitions?: number[] }[]): void;
  /** The assigned partitions that are paused. */
  paused(): TopicPartitions[];
  describeGroup(): Promise<GroupDescription>;
  logger(): Logger;
};

/** `fromBeginning` holds for partitions without a valid committed offset. Default: false. */
export type ConsumerSubscribeTopics = { fromBeginning?: boolean; topics: Array<RegExp | string> };
export type ConsumerSubscribeTopic = { fromBeginning?: boolean; topic: RegExp | string };

export type ConsumerRunConfig = {
  /** Wins over `eachBatch`. */
  eachMessage?: EachMessageHandler;
  eachBatch?: EachBatchHandler;
  /** Whether a batch is resolved when `eachBatch` returns. Default: true. */
  eachBatchAutoResolve?: boolean;
  /** Handlers that run at once, each for another partition. Default: 1. */
  partitionsConsumedConcurrently?: number;
  /** Whether resolved offsets are committed after each batch. Default: true. */
  autoCommit?: boolean;
  /** Commits within a batch, too, after so many milliseconds. */
  autoCommitInterval?: number | null;
  /** Commits within a batch, too, after so many records. */
  autoCommitThreshold?: number | null;
};

export type EachMessageHandler = (payload: EachMessagePayload) => Promise<void>;
export type EachBatchHandler = (payload: EachBatchPayload) => Promise<void>;
export type ConsumerEachMessagePayload = EachMessagePayload;
export type ConsumerEachBatchPayload = EachBatchPayload;

export interface EachMessagePayload extends TopicPartition {
  message: KafkaMessage;
  /** Rejects with REBALANCE_IN_PROGRESS when the partition must be given back. Let that pass. */
  heartbeat(): Promise<void>;
  /** Pauses this partition; returns the function that resumes it. */
  pause(): () => void;
}

export interface EachBatchPayload extends Pick<EachMessagePayload, "heartbeat" | "pause"> {
  batch: Batch;
  /** Marks this record and all before it as done. The others come again. */
  resolveOffset(offset: string): void;
  /** Resolved offsets that are not committed yet, of all partitions. */
  uncommittedOffsets(): OffsetsByTopicPartition;
  /** Commits `offsets`; without them the resolved ones, if interval or threshold is reached. */
  commitOffsetsIfNecessary(offsets?: Offsets): Promise<void>;
  /** false once the consumer is stopping. */
  isRunning(): boolean;
  /** true after a `seek`, and when the partition has gone: leave the rest of the batch. */
  isStale(): boolean;
}

/** The records that one fetch brought from one partition. */
export type Batch = TopicPartition & {
  messages: KafkaMessage[];
  highWatermark: string;
  /** These two count transaction markers and aborted records, which `messages` leaves out. */
  firstOffset(): string | null;
  lastOffset(): string;
  /** Offsets in the partition after the last one of the batch. */
  offsetLag(): string;
  /** Offsets in the partition after the first one of the batch. */
  offsetLagLow(): string;
  isEmpty(): boolean;
};
