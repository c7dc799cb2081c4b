import type {
  FetchRequest,
  FetchResponsePartitionDataDraft as PartitionResponse,
} from "@naru/protocol/messages/fetch";
import { bytesOf } from "./fetched-bytes.ts";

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
}

/**
 * A fetch session (KIP-227). It caches a client's partitions, so that requests and responses need
 * to list only the partitions that changed.
 */
export class FetchSession {
  readonly id: number;
  readonly usesTopicIds: boolean;
  readonly createdMs: number;
  lastUsedMs: number;
  /** The epoch expected in the next request. Wraps from 2^31-1 to 1. */
  epoch = 1;
  /**
   * The partitions in read order. One that returned records moves to the end, so that none starves.
   */
  readonly partitions: Map<string, FetchedPartition>;

  constructor(options: {
    id: number;
    usesTopicIds: boolean;
    nowMs: number;
    partitions: Map<string, FetchedPartition>;
  }) {
    this.id = options.id;
    this.usesTopicIds = options.usesTopicIds;
    this.createdMs = options.nowMs;
    this.lastUsedMs = options.nowMs;
    this.partitions = options.partitions;
  }

  /** Applies the partitions that an incremental request adds, changes and forgets. */
  update(request: FetchRequest): void {
    for (const [key, asked] of partitionsOf(request)) {
      const known = this.partitions.get(key);
      if (known === undefined) {
        this.partitions.set(key, asked);
        continue;
      }
      known.fetchOffset = asked.fetchOffset;
      known.logStartOffset = asked.logStartOffset;
      known.maxBytes = asked.maxBytes;
      known.currentLeaderEpoch = asked.currentLeaderEpoch;
      known.lastFetchedEpoch = asked.lastFetchedEpoch;
    }
    for (const topic of request.forgottenTopicsData) {
      for (const index of topic.partitions) {
        this.partitions.delete(partitionKey(topic.topic, topic.topicId, index));
      }
    }
  }

  /**
   * Returns whether an incremental response must include the partition, and records what is sent.
   */
  shouldInclude(partition: FetchedPartition, response: PartitionResponse): boolean {
    const hasRecords = bytesOf(response.records) > 0;
    if (hasRecords) {
      const key = partitionKey(partition.topic, partition.topicId, partition.index);
      this.partitions.delete(key);
      this.partitions.set(key, partition);
    }
    const shouldInclude =
      hasRecords ||
      response.errorCode !== 0 ||
      response.divergingEpoch !== undefined ||
      response.preferredReadReplica !== undefined ||
      partition.sentHighWatermark !== response.highWatermark ||
      partition.sentLogStartOffset !== response.logStartOffset;
    // Reset after an error, so that the next successful response is always included.
    partition.sentHighWatermark = response.errorCode === 0 ? response.highWatermark : -1;
    partition.sentLogStartOffset = response.logStartOffset ?? -1;
    return shouldInclude;
  }

  advance(): void {
    this.epoch = this.epoch === 0x7fff_ffff ? 1 : this.epoch + 1;
  }
}

/** Returns a request's partitions in order. For a duplicate partition, the last entry wins. */
export function partitionsOf(request: FetchRequest): Map<string, FetchedPartition> {
  const partitions = new Map<string, FetchedPartition>();
  for (const { topic, topicId, partitions: asked } of request.topics) {
    for (const one of asked) {
      partitions.set(partitionKey(topic, topicId, one.partition), {
        topic,
        topicId,
        index: one.partition,
        fetchOffset: one.fetchOffset,
        logStartOffset: one.logStartOffset,
        maxBytes: one.partitionMaxBytes,
        currentLeaderEpoch: one.currentLeaderEpoch,
        lastFetchedEpoch: one.lastFetchedEpoch,
        sentHighWatermark: -1,
        sentLogStartOffset: -1,
      });
    }
  }
  return partitions;
}

function partitionKey(topic: string, topicId: string, index: number): string {
  return topic === "" ? `${topicId}/${index}` : `${topic}/${index}`;
}
