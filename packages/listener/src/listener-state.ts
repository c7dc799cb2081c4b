import type { TopicPartition } from "@naru/client";

/** A partition that makes no progress because of an error. */
export interface StoppedPartition extends TopicPartition {
  /** Offset of the record that stopped the partition, or of the next record to fetch. */
  readonly offset: number;
  readonly reason: string;
}

/** A snapshot of a listener, including the consumers of its retry and dead-letter topics. */
export interface ListenerState {
  readonly id: string;
  /** "failed" means that an error stopped the listener. Call `start` to restart it. */
  readonly status: "stopped" | "starting" | "running" | "failed";
  /** The error message of a failed listener. */
  readonly error: string | undefined;
  readonly assignedPartitions: readonly TopicPartition[];
  /** Assigned partitions that the application has paused. */
  readonly pausedPartitions: readonly TopicPartition[];
  readonly stoppedPartitions: readonly StoppedPartition[];
}
