import type { TopicPartition } from "@naru/client";
import { clusterBehind, prepareShareGroup } from "@naru/client/parts";
import type { Delivery } from "../delivery/delivery.ts";
import type { ListenerLoad, PartitionLag, StoppedPartition } from "../listener-state.ts";
import {
  CLOSE_TIMEOUT_MS,
  type Container,
  type PartitionState,
} from "../membership/listener-container.ts";
import { shareConsumerOptions } from "./share-consumer-options.ts";
import type { ShareContainerOptions } from "./share-deliveries.ts";
import { ShareListenerConsumer } from "./share-listener-consumer.ts";

/** Feeds a listener from a share group. It can be started again after it was closed. */
export class ShareContainer implements Container {
  isPaused = false;
  readonly #options: ShareContainerOptions;
  #consumer: ShareListenerConsumer | undefined;
  /** Replaced at each close. */
  #closing = new AbortController();

  constructor(options: ShareContainerOptions) {
    this.#options = options;
  }

  get failure(): Error | undefined {
    return this.#consumer?.failure;
  }

  get workers(): PartitionState[] {
    const { isPaused } = this;
    return (this.#consumer?.assignment ?? []).map((topicPartition) => ({
      ...topicPartition,
      isPaused,
      position: -1,
    }));
  }

  get blockedPartitions(): StoppedPartition[] {
    return this.#consumer?.blocked.all ?? [];
  }

  blockageOf(delivery: Delivery): string | undefined {
    return this.#consumer?.blocked.blockageOf(delivery);
  }

  async start(): Promise<void> {
    const { kafka, consumer, limits, name } = this.#options;
    const { signal } = this.#closing;
    const [unstartedTopics] = await Promise.all([
      prepareShareGroup(clusterBehind(kafka), { ...shareConsumerOptions(kafka, consumer), signal }),
      limits.refresh(),
      this.#consumer?.closed,
    ]);

    if (!signal.aborted) {
      if (this.#consumer === undefined || this.#consumer.closed !== undefined) {
        this.#consumer = new ShareListenerConsumer(this.#options, unstartedTopics);
        this.#consumer.setPaused(this);
      }
      await this.#consumer.started;
    }
    if (signal.aborted) throw new Error(`listener ${name}: closed before it had started.`);
    if (this.failure !== undefined) throw this.failure;
  }

  pause(partitions?: readonly TopicPartition[]): void {
    this.#checkNoPartitions(partitions);
    this.isPaused = true;
    this.#consumer?.setPaused(this);
  }

  resume(partitions?: readonly TopicPartition[]): void {
    this.#checkNoPartitions(partitions);
    this.isPaused = false;
    this.#consumer?.setPaused(this);
  }

  onTimedPauseEnded(): void {
    this.#consumer?.deliveries.advance();
  }

  *unprocessed(): Iterable<Delivery> {
    for (const { delivery } of this.#consumer?.deliveries.jobs ?? []) yield delivery;
  }

  load(): ListenerLoad {
    const jobs = [...(this.#consumer?.deliveries.jobs ?? [])];
    const waiting = jobs.filter(({ isRunning }) => !isRunning);
    return {
      runningHandlers: jobs.length - waiting.length,
      waitingRecords: waiting.reduce((sum, { records }) => sum + records.length, 0),
      limitedPartitions: [],
    };
  }

  /** The members share each partition, so none of them knows its first unfinished offset. */
  lag(): PartitionLag[] {
    return this.workers.map(({ topic, partition }) => ({ topic, partition, lag: undefined }));
  }

  async close({ timeoutMs = CLOSE_TIMEOUT_MS } = {}): Promise<void> {
    this.#closing.abort();
    this.#closing = new AbortController();
    await this.#consumer?.close(timeoutMs);
  }

  #checkNoPartitions(partitions: readonly TopicPartition[] | undefined): void {
    if (partitions === undefined) return;
    throw new TypeError(
      `listener ${this.#options.name}: a member of a share group does not own partitions. ` +
        "Call pause and resume without arguments.",
    );
  }
}
