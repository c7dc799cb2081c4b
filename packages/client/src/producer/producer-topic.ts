import type { Clock, Random } from "@naru/runtime";
import { ProtocolError } from "@naru/protocol";
import type { BrokerHealth } from "../cluster/broker-health.ts";
import type { TopicView } from "../cluster/cluster-view.ts";
import type { LeaderAvailability } from "./leader-availability.ts";
import type { Partitioner, PartitionerTopic } from "./partitioners/partitioner.ts";
import type { OutgoingRecord, PartitionQueue } from "./producer-batch.ts";
import type { ProducerSettings } from "./producer-options.ts";
import { TopicReportBuilder } from "./producer-report.ts";
import type { RecordAccumulator } from "./record-accumulator.ts";

export interface ProducerTopicOptions {
  readonly accumulator: RecordAccumulator;
  readonly settings: ProducerSettings;
  readonly leaders: LeaderAvailability;
  readonly health: Pick<BrokerHealth, "unlistedBrokers">;
  readonly clock: Clock;
  readonly random: Random;
}

/** A producer's state for one topic: its partitioner and its partition queues. */
export class ProducerTopic implements PartitionerTopic {
  readonly name: string;
  readonly reportBuilder: TopicReportBuilder;
  /** The creation time of the batch that received the latest record, on the monotonic clock. */
  lastUsedMs: number;
  available: readonly number[] = [];
  readonly #options: ProducerTopicOptions;
  readonly #partitioner: Partitioner;
  readonly #queues: PartitionQueue[] = [];
  #view: TopicView;
  #availableSet: ReadonlySet<number> = new Set();

  constructor(view: TopicView, options: ProducerTopicOptions) {
    this.name = view.name;
    this.#options = options;
    this.#view = view;
    this.#partitioner = options.settings.partitioner(options.random, options.settings);
    this.lastUsedMs = options.clock.monotonicMs();
    this.reportBuilder = new TopicReportBuilder(view.name, options.settings.batchSize);
    this.update(view);
  }

  get numPartitions(): number {
    return this.#view.partitions.length;
  }

  /** Whether any batch is queued or in flight. */
  get isInUse(): boolean {
    return this.#queues.some((queue) => queue.batches.length + queue.inFlightCount > 0);
  }

  /** Applies new metadata for the topic. */
  update(view: TopicView): void {
    // A fenced broker may still serve its sole replicas, but it may also have vanished.
    const { unlistedBrokers } = this.#options.health;
    const withLeader = view.order.filter((index) => {
      const leaderId = view.partitions[index]?.leaderId ?? -1;
      return leaderId >= 0 && !unlistedBrokers.has(leaderId);
    });

    this.#view = view;
    this.available = withLeader.length > 0 ? withLeader : view.order;
    this.#availableSet = new Set(this.available);
  }

  isAvailable(partition: number): boolean {
    return this.#availableSet.has(partition);
  }

  /**
   * Returns the queue for a record, and chooses its partition if needed. Throws if the partition
   * does not exist.
   */
  queueFor(record: OutgoingRecord): PartitionQueue {
    if (record.partition === -1) {
      record.partition = this.#partitioner.partition(record, this);
      record.isPlaced = true;
    }
    const { partition } = record;
    if (partition < 0 || partition >= this.numPartitions) {
      throw new ProtocolError(
        "UNKNOWN_TOPIC_OR_PARTITION",
        `topic ${this.name}: there is no partition ${partition}, expected 0 to ${this.numPartitions - 1}.`,
        { topic: this.name, partition },
      );
    }
    return (this.#queues[partition] ??= this.#options.accumulator.queue(this.name, partition));
  }

  /** Reports appended bytes to the partitioner. */
  onBytesAppended(bytes: number): void {
    this.#partitioner.produced?.(bytes);
  }

  beginsBatch(partition: number, record: OutgoingRecord): boolean {
    const queue = this.#queues[partition];
    return queue === undefined || this.#options.accumulator.beginsBatch(queue, record);
  }

  queuedCount(partition: number): number | undefined {
    return this.#queues[partition]?.batches.length;
  }

  isStalled(partition: number): boolean {
    return this.#options.leaders.isStalled(this.#view.partitions[partition]?.leaderId ?? -1);
  }
}
