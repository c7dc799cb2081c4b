import type { Clock } from "@naru/runtime";
import type { Log } from "../log/log.ts";
import type { TopicCounters } from "./topic-counters.ts";

/**
 * When an acks=all append is acknowledged: after fsync, or, as in Kafka, once it is in the page
 * cache.
 */
export type AcksAllFlush = "disk" | "page-cache";

/** Options for a replica: its identity, its log, and the callbacks to the broker. */
export interface PartitionOptions {
  readonly topic: string;
  readonly index: number;
  readonly topicId: string;
  readonly log: Log;
  readonly clock: Clock;
  readonly nodeId: number;
  readonly acksAllFlush: AcksAllFlush;
  readonly counters?: TopicCounters | undefined;
  /**
   * Called on a read error. The broker must shut down, because an empty response would be wrong.
   */
  readonly onDiskFailure: (error: unknown) => void;
  /** Called when a follower outside the ISR has fetched, and may be eligible to join. */
  readonly onCaughtUp?: () => void;
}
