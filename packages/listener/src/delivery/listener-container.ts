import type { TopicPartition } from "@naru/client";
import type { StoppedPartition } from "../listener-state.ts";
import { nameOf } from "./partition-workers.ts";
import type { ContainerOptions } from "./container-options.ts";
import type { Delivery } from "./delivery.ts";
import { ListenerConsumer } from "./listener-consumer.ts";
import type { PartitionWorker } from "./partition-worker.ts";

export const CLOSE_TIMEOUT_MS = 30_000;

/** The state of an assigned partition, for `Listener.state`. */
export type PartitionState = Pick<
  PartitionWorker,
  "topic" | "partition" | "position" | "isPaused"
> &
  Partial<Pick<PartitionWorker, "isClosed" | "stoppedBy" | "fetchError">>;

/** The source of a listener's records: a consumer group or a share group. */
export interface Container extends Pick<
  ListenerContainer,
  "start" | "pause" | "resume" | "open" | "close" | "failure"
> {
  readonly workers: Iterable<PartitionState>;
  /** In a share group, a record can also block a partition that is not assigned. */
  readonly blockedPartitions?: readonly StoppedPartition[];
}

/**
 * Has each record of its topics worked on, as one member of its group: Spring's
 * MessageListenerContainer. It may be started again after it was closed.
 */
export class ListenerContainer {
  readonly #options: ContainerOptions;
  #consumer: ListenerConsumer | undefined;
  /** Whether partitions are paused that nobody named. */
  #isPaused = false;
  /** Whether those that were named are, here or at another member meanwhile. */
  readonly #pauses = new Map<string, boolean>();

  constructor(options: ContainerOptions) {
    this.#options = options;
  }

  /** Resolves when the group has let it in, and every new record will come. */
  start(): Promise<void> {
    const last = this.#consumer;
    if (last !== undefined && !last.isClosing) return last.started;
    const consumer = new ListenerConsumer(this.#options, (place) => this.#isPausedAt(place));
    this.#consumer = consumer;
    void consumer.read(last?.closed);
    return consumer.started;
  }

  /** Works on nothing more of these partitions, or of any, without a rebalance. */
  pause(partitions?: readonly TopicPartition[]): void {
    this.#setPaused(partitions, true);
  }

  /** Also where a record has stopped its partition: it is tried again. */
  resume(partitions?: readonly TopicPartition[]): void {
    this.#setPaused(partitions, false);
  }

  /** Before `start`: pauses what another container of the same listener was told to pause. */
  copyPausesOf(other: ListenerContainer): void {
    this.#isPaused = other.#isPaused;
    for (const [name, isPaused] of other.#pauses) this.#pauses.set(name, isPaused);
  }

  /** Deliveries that are not done, of all partitions. */
  *open(): Iterable<Delivery> {
    for (const work of this.workers) yield* work.open();
  }

  /**
   * Takes no new record, waits for those in work, commits, and leaves the group. Ends within
   * `timeoutMs` (30,000): records that are still in work then come again, and their signals abort.
   */
  async close({ timeoutMs = CLOSE_TIMEOUT_MS } = {}): Promise<void> {
    await this.#consumer?.close(timeoutMs);
  }

  /** The error that closed the consumer, until the container is restarted. */
  get failure(): Error | undefined {
    return this.#consumer?.failure;
  }

  get workers(): Iterable<PartitionWorker> {
    return this.#consumer?.works.all ?? [];
  }

  #isPausedAt(place: TopicPartition): boolean {
    return this.#pauses.get(nameOf(place)) ?? this.#isPaused;
  }

  #setPaused(partitions: readonly TopicPartition[] | undefined, isPaused: boolean): void {
    if (partitions === undefined) {
      this.#isPaused = isPaused;
      this.#pauses.clear();
    } else for (const place of partitions) this.#pauses.set(nameOf(place), isPaused);
    const named = new Set(partitions?.map(nameOf));
    for (const work of this.workers) {
      if (partitions !== undefined && !named.has(nameOf(work))) continue;
      work.isPaused = isPaused;
      if (!isPaused) work.stoppedBy = undefined;
      this.#consumer?.wake(work);
    }
  }
}
