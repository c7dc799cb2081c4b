import type { TopicPartition } from "@naru/client";

/** A partition that makes no progress because of an error. */
export interface StoppedPartition extends TopicPartition {
  /** Offset of the record that stopped the partition, or of the next record to fetch. */
  readonly offset: number;
  readonly reason: string;
}

/** A partition with a record that is unfinished after `stuckAfterMs`. */
export interface StuckPartition extends TopicPartition {
  /** Offset of the first such record. */
  readonly offset: number;
  readonly attempt: number;
  /** Time since its first attempt began, or the first after its last `Hold` with a delay. */
  readonly durationMs: number;
}

/** A partition in which a bound prevents later records from starting. */
export interface LimitedPartition extends TopicPartition {
  /**
   * With "memory", its incomplete records fill its share of `maxBufferedBytes`. With
   * "offsetMetadata", a commit could not describe more completed records.
   */
  readonly bound: "memory" | "offsetMetadata";
}

/** The lag of an assigned partition. */
export interface PartitionLag extends TopicPartition {
  /**
   * The last known end offset minus the first unfinished offset. undefined until the partition has
   * been fetched, and always in a share group.
   */
  readonly lag: number | undefined;
}

/** The work that a listener has in progress. */
export interface ListenerLoad {
  /** The number of handler calls in progress. A batch counts once. */
  readonly runningHandlers: number;
  /** The queued records that wait for a handler, an earlier record, a retry or a delay. */
  readonly waitingRecords: number;
  /** Only with `ordering: "key"` or `"none"`. Excludes paused and stopped partitions. */
  readonly limitedPartitions: readonly LimitedPartition[];
  /** The number of keys whose waiting records stay in the log. Set if keys can be isolated. */
  readonly isolatedKeys?: number;
  /** The total bytes that were fetched again for such keys. Set with `isolatedKeys`. */
  readonly rereadBytes?: number;
}

/** A snapshot of a listener, including the consumers of its retry and dead-letter topics. */
export interface ListenerState extends Partial<ListenerLoad> {
  readonly id: string;
  /**
   * "failed" means that an error stopped the listener, which `start` restarts, or that handlers
   * that have timed out block all its work.
   */
  readonly status: "stopped" | "starting" | "running" | "failed";
  /** The error message of a failed listener. */
  readonly error: string | undefined;
  /**
   * Whether the listener is running and in contact with Kafka. False while no broker responds, or
   * no heartbeat has succeeded within the session timeout. Always set by `state()`.
   */
  readonly isConnected?: boolean;
  readonly assignedPartitions: readonly TopicPartition[];
  /** Assigned partitions that the application has paused. */
  readonly pausedPartitions: readonly TopicPartition[];
  /** The remaining time of `pauseFor`. Set only during such a pause. */
  readonly pausedForMs?: number;
  readonly stoppedPartitions: readonly StoppedPartition[];
  /** Excludes paused and stopped partitions. Always set by `state()`. */
  readonly stuckPartitions?: readonly StuckPartition[];
}
