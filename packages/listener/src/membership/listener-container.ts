import type { GroupMetadata, TopicPartition } from "@naru/client";
import type { Lease } from "@naru/client/parts";
import { recordsOf, type Delivery } from "../delivery/delivery.ts";
import type { ListenerLoad, PartitionLag, StoppedPartition } from "../listener-state.ts";
import type { PartitionWorker } from "../scheduling/partition-worker.ts";
import type { ContainerOptions } from "./container-options.ts";
import { ListenerConsumer } from "./listener-consumer.ts";
import { nameOf } from "./partition-workers.ts";

export const CLOSE_TIMEOUT_MS = 30_000;

/** The state of an assigned partition, for `Listener.state`. */
export type PartitionState = Pick<
  PartitionWorker,
  "topic" | "partition" | "position" | "isPaused"
> &
  Partial<Pick<PartitionWorker, "isClosed" | "stoppedBy" | "fetchError">>;

/** The source of a listener's records: a consumer group or a share group. */
export interface Container extends Omit<
  ListenerContainer,
  "copyPausesOf" | "lease" | "workers" | "hasLostSession" | "groupId" | "groupMetadata"
> {
  readonly workers: Iterable<PartitionState>;
  readonly hasLostSession?: boolean;
  /** In a share group, a record can also block a partition that is not assigned. */
  readonly blockedPartitions?: readonly StoppedPartition[];
}

/**
 * Consumes and processes the records of its topics as one group member, like Spring's
 * MessageListenerContainer. It can be restarted after it is closed.
 */
export class ListenerContainer {
  readonly #options: ContainerOptions;
  #consumer: ListenerConsumer | undefined;
  /** The earlier consumers that were still closing at a restart. */
  readonly #closing = new Set<ListenerConsumer>();
  /** The pause state of partitions without an entry in `#pauses`. */
  #isPaused = false;
  /**
   * Pause state by partition. An entry is kept while its partition is assigned to another member.
   */
  readonly #pauses = new Map<string, boolean>();

  /** The bytes that its earlier consumers fetched again. */
  #earlierRereadBytes = 0;

  constructor(options: ContainerOptions) {
    this.#options = options;
  }

  /** Resolves when the consumer has joined the group and will receive every new record. */
  start(): Promise<void> {
    const previous = this.#consumer;
    if (previous !== undefined && !previous.isClosing) return previous.started;

    const consumer = new ListenerConsumer(this.#options, this.#isPartitionPaused);
    this.#earlierRereadBytes += previous?.workers.hotKeys?.rereadBytes ?? 0;
    this.#consumer = consumer;
    void consumer.run(previous && this.#awaitClosed(previous));
    return consumer.started;
  }

  async #awaitClosed(previous: ListenerConsumer): Promise<void> {
    this.#closing.add(previous);
    await Promise.all(Array.from(this.#closing, ({ closed }) => closed!));
    this.#closing.delete(previous);
  }

  /** Pauses processing of the given partitions, or of all partitions, without a rebalance. */
  pause(partitions?: readonly TopicPartition[]): void {
    // Mark: the application pauses a listener
    this.#setPaused(partitions, true);
  }

  /** Resumes the partitions. A record that stopped its partition is retried. */
  resume(partitions?: readonly TopicPartition[]): void {
    this.#setPaused(partitions, false);
  }

  /** Starts the deliveries that a timed pause held back. */
  onTimedPauseEnded(): void {
    this.#consumer?.queue.resume();
  }

  /** Copies the pause state of another container of the same listener. Call it before `start`. */
  copyPausesOf(other: ListenerContainer): void {
    this.#isPaused = other.#isPaused;
    for (const [name, isPaused] of other.#pauses) this.#pauses.set(name, isPaused);
  }

  *unprocessed(): Iterable<Delivery> {
    for (const worker of this.workers) yield* worker.unprocessed();
  }

  load(): ListenerLoad {
    let runningHandlers = this.#consumer?.queue.runningBatchCount ?? 0;
    let waitingRecords = 0;

    for (const worker of this.workers) {
      if (!worker.isClosed) waitingRecords += worker.queuedCount;
      for (const delivery of worker.unprocessed()) {
        if (delivery.isInProgress) runningHandlers += Number(delivery.hasSlot);
        else if (!worker.isClosed) waitingRecords += recordsOf(delivery).length;
      }
    }

    const limitedPartitions = this.#consumer?.workers.limitedPartitions() ?? [];
    return { runningHandlers, waitingRecords, limitedPartitions, ...this.#isolationLoad() };
  }

  lag(): PartitionLag[] {
    return this.#consumer?.workers.lag() ?? [];
  }

  #isolationLoad(): Pick<ListenerLoad, "isolatedKeys" | "rereadBytes"> {
    const hotKeys = this.#consumer?.workers.hotKeys;
    const rereadBytes = this.#earlierRereadBytes + (hotKeys?.rereadBytes ?? 0);
    if (!hotKeys && !this.#options.isolatedKeysMax && rereadBytes === 0) return {};

    const open = [...this.workers].filter(({ isClosed }) => !isClosed);
    const isolatedKeys = open.reduce((sum, each) => sum + (each.isolatedKeys?.size ?? 0), 0);
    return { isolatedKeys, rereadBytes };
  }

  /**
   * Stops starting records, waits for those in progress, commits and leaves the group. Resolves
   * within `timeoutMs` (default 30,000). Records still in progress then are aborted and later
   * redelivered.
   */
  async close({ timeoutMs = CLOSE_TIMEOUT_MS } = {}): Promise<void> {
    const consumers = this.#consumer === undefined ? [] : [...this.#closing, this.#consumer];
    await Promise.all(consumers.map((each) => each.close(timeoutMs)));
  }

  /** The error that closed the consumer, until the container is restarted. */
  get failure(): Error | undefined {
    return this.#consumer?.failure;
  }

  get groupId(): string | null | undefined {
    return this.#options.consumer.groupId;
  }

  /** Returns the membership of the started container. Throws the error that has closed it. */
  groupMetadata(): GroupMetadata {
    if (this.failure !== undefined) throw this.failure;
    return this.#consumer!.groupMetadata();
  }

  get lease(): Lease | undefined {
    return this.#consumer?.lease;
  }

  get hasLostSession(): boolean {
    return this.#consumer?.hasLostSession ?? false;
  }

  get workers(): Iterable<PartitionWorker> {
    return this.#consumer?.workers.all ?? [];
  }

  readonly #isPartitionPaused = (partition: TopicPartition): boolean =>
    this.#pauses.get(nameOf(partition)) ?? this.#isPaused;

  #setPaused(partitions: readonly TopicPartition[] | undefined, isPaused: boolean): void {
    if (partitions === undefined) {
      this.#isPaused = isPaused;
      this.#pauses.clear();
    } else {
      for (const partition of partitions) this.#pauses.set(nameOf(partition), isPaused);
    }

    const names = new Set(partitions?.map(nameOf));
    const workers = [...this.workers].filter((each) => !partitions || names.has(nameOf(each)));
    for (const worker of workers) {
      worker.isPaused = isPaused;
      if (!isPaused) worker.stoppedBy = undefined;
    }
    // Waking one partition can start the records of any other.
    for (const worker of workers) this.#consumer?.queue.wake(worker);
  }
}
