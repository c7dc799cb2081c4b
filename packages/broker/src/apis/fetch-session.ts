import type {
  FetchRequest,
  FetchResponsePartitionDataDraft as PartitionResponse,
} from "@naru/protocol/messages/fetch";
import { FetchActivity } from "./fetch-activity.ts";
import { bytesOf } from "./fetched-bytes.ts";
import type { FetchedPartition } from "./fetched-partition.ts";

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
  readonly partitions = new Map<string, FetchedPartition>();
  readonly activity = new FetchActivity();
  #lastReadOrder = 0;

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
    for (const [key, requested] of options.partitions) this.#add(key, requested);
  }

  /** Applies the partitions that an incremental request adds, changes and forgets. */
  update(request: FetchRequest): void {
    // An earlier request that still waits must now watch every partition itself.
    if (this.activity.delayedFetch !== undefined) this.activity.activateAll();

    for (const [key, requested] of partitionsOf(request)) {
      const known = this.partitions.get(key);
      if (known === undefined) {
        this.#add(key, requested);
        continue;
      }
      known.fetchOffset = requested.fetchOffset;
      known.logStartOffset = requested.logStartOffset;
      known.maxBytes = requested.maxBytes;
      known.currentLeaderEpoch = requested.currentLeaderEpoch;
      known.lastFetchedEpoch = requested.lastFetchedEpoch;
      this.activity.activate(known);
    }

    for (const topic of request.forgottenTopicsData) {
      for (const index of topic.partitions) {
        const key = partitionKey(topic.topic, topic.topicId, index);
        const known = this.partitions.get(key);
        if (known !== undefined) this.activity.remove(known);
        this.partitions.delete(key);
      }
    }
  }

  #add(key: string, requested: FetchedPartition): void {
    requested.readOrder = ++this.#lastReadOrder;
    this.partitions.set(key, requested);
    this.activity.activate(requested);
  }

  /**
   * Returns whether an incremental response must include the partition, and records what is sent.
   */
  shouldInclude(partition: FetchedPartition, response: PartitionResponse): boolean {
    const hasRecords = bytesOf(response.records) > 0;
    if (hasRecords) partition.readOrder = ++this.#lastReadOrder;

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

  advanceEpoch(): void {
    this.epoch = this.epoch === 0x7fff_ffff ? 1 : this.epoch + 1;
  }
}

/** Returns a request's partitions in order. For a duplicate partition, the last entry wins. */
export function partitionsOf(request: FetchRequest): Map<string, FetchedPartition> {
  const partitions = new Map<string, FetchedPartition>();
  for (const { topic, topicId, partitions: entries } of request.topics) {
    for (const entry of entries) {
      partitions.set(partitionKey(topic, topicId, entry.partition), {
        topic,
        topicId,
        index: entry.partition,
        fetchOffset: entry.fetchOffset,
        logStartOffset: entry.logStartOffset,
        maxBytes: entry.partitionMaxBytes,
        currentLeaderEpoch: entry.currentLeaderEpoch,
        lastFetchedEpoch: entry.lastFetchedEpoch,
        sentHighWatermark: -1,
        sentLogStartOffset: -1,
        readOrder: 0,
      });
    }
  }

  return partitions;
}

function partitionKey(topic: string, topicId: string, index: number): string {
  return topic === "" ? `${topicId}/${index}` : `${topic}/${index}`;
}
