import {
  isProtocolError,
  ProtocolError,
  type RecordHeader,
  type TimestampType,
} from "@naru/protocol";
import type { AssignedPartition } from "../consumer/assigned-partition.ts";
import { consumerSettings } from "../consumer/consumer-settings.ts";
import { AssignmentReader } from "../consumer/assignment-reader.ts";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import type { RecordView } from "../consumer/fetch/record-view.ts";
import { sharedCluster, type Cluster } from "./cluster.ts";

/** @deprecated Use `ConsumerRecord`. */
export interface FetchedRecord extends TopicPartition {
  readonly offset: number;
  readonly timestamp: number;
  readonly timestampType: TimestampType;
  readonly leaderEpoch: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
}

/** @deprecated Use `Place`. */
export interface StartingPoint extends TopicPartition {
  readonly offset: number;
}

/** @deprecated Use `ConsumerOptions`. */
export interface PartitionReaderOptions {
  readonly isolationLevel?: "read_uncommitted" | "read_committed";
  /** Default: "none", which throws OFFSET_OUT_OF_RANGE. */
  readonly autoOffsetReset?: "none" | "earliest" | "latest";
  readonly fetchMinBytes?: number;
  readonly fetchMaxWaitMs?: number;
  readonly fetchMaxBytes?: number;
  readonly maxPartitionFetchBytes?: number;
  readonly maxPollRecords?: number;
  readonly checkCrcs?: boolean;
}

const POLL_TIMEOUT_MS = 5_000;

/**
 * Reads the given partitions from the given offsets, without a group.
 *
 * @deprecated Use `kafka.consumer()` with `assign` and `seek`.
 */
export class PartitionReader {
  readonly #cluster: Cluster;
  readonly #reader: AssignmentReader;
  readonly #maxPollRecords: number;
  readonly #uncheckedTopics: Set<string>;

  constructor(
    cluster: Cluster,
    start: readonly StartingPoint[],
    options: PartitionReaderOptions = {},
  ) {
    const settings = consumerSettings({
      ...options,
      isolationLevel: options.isolationLevel ?? "read_uncommitted",
      autoOffsetReset: options.autoOffsetReset ?? "none",
      allowAutoCreateTopics: false,
    });
    this.#cluster = cluster;
    this.#maxPollRecords = settings.maxPollRecords;
    this.#uncheckedTopics = new Set(start.map(({ topic }) => topic));

    this.#reader = new AssignmentReader({
      cluster: sharedCluster(cluster),
      settings,
      committed: () => Promise.resolve([]),
      serdesOf: () => undefined,
    });

    this.#reader.assignment.add(start);
    for (const point of start) this.#find(point).seek(point.offset);
  }

  /** Returns the next records, or none after `timeoutMs` (5,000). */
  async poll(options: { timeoutMs?: number } = {}): Promise<FetchedRecord[]> {
    const { clock } = this.#cluster.runtime;
    const deadlineMs = clock.monotonicMs() + (options.timeoutMs ?? POLL_TIMEOUT_MS);
    for (const topic of this.#uncheckedTopics) void this.#checkExists(topic);
    for (const { slice } = this.#reader; ;) {
      while (slice.isSpent()) await slice.pause();
      const records = this.#reader.isClosed ? [] : this.#readBuffered();
      if (records.length > 0) return records;
      this.#reader.throwIfFailed();
      const timeoutMs = deadlineMs - clock.monotonicMs();
      if (timeoutMs <= 0) return [];
      await this.#reader.wait({ timeoutMs });
    }
  }

  /** Returns the offset of the next record that `poll` returns for this partition. */
  position(partition: TopicPartition): number {
    return this.#find(partition).position;
  }

  /** Returns the high watermark of the last fetch response, or -1 before the first. */
  highWatermark(partition: TopicPartition): number {
    return this.#find(partition).highWatermark;
  }

  seek(partition: TopicPartition, offset: number): void {
    this.#find(partition).seek(offset);
    this.#reader.changed();
  }

  close(): void {
    this.#reader.close();
  }

  #find(topicPartition: TopicPartition): AssignedPartition {
    const found = this.#reader.assignment.find(topicPartition);
    if (found !== undefined) return found;
    throw new TypeError(
      `${topicPartition.topic}-${topicPartition.partition} is not assigned to this reader`,
    );
  }

  #readBuffered(): FetchedRecord[] {
    const records: FetchedRecord[] = [];
    try {
      while (records.length < this.#maxPollRecords) {
        const record = this.#reader.next();
        if (record === undefined) break;
        records.push(fetchedRecord(record));
      }
    } catch (error) {
      // The next poll reads the same batch again, and throws then.
      if (records.length === 0) throw error;
    }
    this.#reader.assignment.unprocessed.markProcessed();
    return records;
  }

  /** A consumer waits for a missing partition to be created, but this reader throws. */
  async #checkExists(topic: string): Promise<void> {
    this.#uncheckedTopics.delete(topic);
    try {
      const { partitions } = await this.#cluster.topic(topic);
      for (const each of this.#reader.assignment.partitions) {
        if (each.topic !== topic || each.partition < partitions.length) continue;
        throw new ProtocolError("UNKNOWN_TOPIC_OR_PARTITION", `${each.name} does not exist.`);
      }
    } catch (error) {
      this.#uncheckedTopics.add(topic);
      if (isProtocolError(error)) this.#reader.fail(error);
    }
  }
}

function fetchedRecord(record: RecordView): FetchedRecord {
  const { topic, partition, offset, timestamp, timestampType, leaderEpoch, raw } = record;
  const headers = record.headers.map(([key, value]) => ({ key, value }));
  return { topic, partition, offset, timestamp, timestampType, leaderEpoch, ...raw, headers };
}
