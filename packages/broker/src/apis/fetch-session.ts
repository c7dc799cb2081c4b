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
  /** Where the log of a follower begins; -1 from consumers. */
  logStartOffset: number;
  maxBytes: number;
  currentLeaderEpoch: number;
  lastFetchedEpoch: number;
  /**
   * The high watermark and log start that the client was last told; -1 before the first response.
   */
  toldHighWatermark: number;
  toldLogStartOffset: number;
}

/**
 * A fetch session (KIP-227): the partitions that a client follows, so that a request names only
 * what changed, and a response holds only what is new.
 */
export class FetchSession {
  readonly id: number;
  readonly usesTopicIds: boolean;
  readonly createdMs: number;
  lastUsedMs: number;
  /** The epoch that the next request must carry: 1, 2, ... and after 2^31-1 again 1. */
  epoch = 1;
  /**
   * In the order in which they are read. A partition that returned records moves to the end, so
   * that none starves.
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

  /** Whether the client needs this partition's part of the response; remembers what it was told. */
  isNews(partition: FetchedPartition, response: PartitionResponse): boolean {
    const hasRecords = bytesOf(response.records) > 0;
    if (hasRecords) {
      const key = partitionKey(partition.topic, partition.topicId, partition.index);
      this.partitions.delete(key);
      this.partitions.set(key, partition);
    }
    const isNews =
      hasRecords ||
      response.errorCode !== 0 ||
      response.divergingEpoch !== undefined ||
      response.preferredReadReplica !== undefined ||
      partition.toldHighWatermark !== response.highWatermark ||
      partition.toldLogStartOffset !== response.logStartOffset;
    // After an error the next response without one is always sent.
    partition.toldHighWatermark = response.errorCode === 0 ? response.highWatermark : -1;
    partition.toldLogStartOffset = response.logStartOffset ?? -1;
    return isNews;
  }

  advance(): void {
    this.epoch = this.epoch === 0x7fff_ffff ? 1 : this.epoch + 1;
  }
}

/** The partitions of a request, in its order. When it names one twice, the last entry counts. */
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
        toldHighWatermark: -1,
        toldLogStartOffset: -1,
      });
    }
  }
  return partitions;
}

function partitionKey(topic: string, topicId: string, index: number): string {
  return topic === "" ? `${topicId}/${index}` : `${topic}/${index}`;
}
