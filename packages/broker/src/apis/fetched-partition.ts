import type { Partition } from "../partition/partition.ts";

/** One partition of a Fetch request. A fetch session keeps it from request to request. */
export interface FetchedPartition {
  readonly topic: string;
  readonly topicId: string;
  readonly index: number;
  fetchOffset: number;
  /** The follower's log start offset, or -1 for a consumer. */
  logStartOffset: number;
  maxBytes: number;
  currentLeaderEpoch: number;
  lastFetchedEpoch: number;
  /**
   * The high watermark and log start offset last sent to the client, or -1 before the first
   * response.
   */
  sentHighWatermark: number;
  sentLogStartOffset: number;
  /** A session reads in ascending order. A partition that returns records moves to the end. */
  readOrder: number;
}

/** A partition that was read, with its readable byte count just before the read. */
export interface ReadPartition {
  readonly requested: FetchedPartition;
  readonly partition: Partition;
  readonly readableBytes: number;
  /** The follower whose fetch was recorded, if any. */
  readonly followerId: number | undefined;
  readBytes: number;
  /** Whether the read succeeded, and the reader already had every readable record. */
  isAtEnd: boolean;
}
