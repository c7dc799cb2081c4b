import type {
  Consumer,
  ConsumerBatch,
  ConsumerOptions,
  PartitionError,
  TopicPartition,
} from "@naru/client";
import { clusterBehind, type FlowControl } from "@naru/client/parts";
import { deferred, exponentialBackoffMs, toError, type Clock, type Logger } from "@naru/runtime";
import { PartitionWorkers, nameOf } from "./partition-workers.ts";
import { Delivery, type RawRecord } from "./delivery.ts";
import type { ContainerOptions } from "./container-options.ts";
import { OffsetCommits } from "./offset-commits.ts";
import { DELIVERY_BYTES, type PartitionWorker } from "./partition-worker.ts";
import { WorkQueue } from "./work-queue.ts";

/** How long reading rests after an error; the time doubles with each one in a row. */
const BACKOFF = { initialMs: 1_000, maxMs: 30_000 };
/** How long a partition rests whose next records cannot be read. */
const REST_MS = 30_000;
/** What is left for the last commit and the goodbye when a listener closes. */
const LEAVING_MS_MAX = 3_000;
/** A fetch without news costs as much as one with: many idle listeners shall cost little. */
const FETCH_MAX_WAIT_MS = 15_000;
/** Records that are taken in before timers and sockets have their turn. */
const RECORDS_A_TURN = 500;

/**
 * One membership of a listener's group, from its start to its end: Spring's ListenerConsumer. It
 * always asks for the next records, whatever handlers do.
 *
 * Without a group it reads every partition from the beginning, and has started when it has worked
 * on all that was there.
 */
export class ListenerConsumer {
  /** The error that closed this consumer. */
  failure: Error | undefined;
  readonly #options: ContainerOptions;
  readonly #hasGroup: boolean;
  readonly #logger: Logger;
  readonly #clock: Clock;
  readonly #consumer: Consumer;
  readonly #works: PartitionWorkers;
  readonly #queue: WorkQueue;
  readonly #started = deferred<void>();
  /** Ends what waits here when the listener closes. */
  readonly #ending = new AbortController();
  /** Called when something was done, while somebody waits for that. */
  #heard: (() => void) | undefined;
  #hasStarted = false;
  #recordsInTurn = 0;
  #failureCount = 0;
  #closing: Promise<void> | undefined;

  constructor(options: ContainerOptions, isPaused: (place: TopicPartition) => boolean) {
    const { kafka, concurrency, process, commitIntervalMs } = options;
    const { clock } = kafka.runtime;
    const { testHooks } = clusterBehind(kafka);
    this.#options = options;
    this.#logger = kafka.logger;
    this.#clock = clock;
    this.#queue = new WorkQueue({
      clock,
      concurrency,
      process,
      onDone: (work) => this.#done(work),
      onFault: (work, { message }) =>
        this.#logger.error(
          `listener: ${nameOf(work)} stopped after an unrecoverable error. ${message}`,
        ),
    });
    const flowControl: FlowControl = {
      acceptedBytes: (place) => this.#works.acceptedBytes(place),
      recordOverheadBytes: DELIVERY_BYTES,
      isSaturated: () => this.#queue.isSaturated,
    };
    const keys = { ...consumerKeys(options), flowControl };
    this.#hasGroup = keys.groupId !== undefined;
    this.#consumer = kafka.consumer({
      ...keys,
      // The group does not wait until it is known where these begin.
      onPartitionsAssigned: (partitions) => void this.#assigned(partitions),
      onPartitionsRevoked: (partitions) => this.#works.revoked(partitions),
      onPartitionsLost: (partitions) => this.#works.lost(partitions),
    });
    this.#works = new PartitionWorkers({
      ...options,
      clock,
      closeClock: testHooks.closeClock,
      logger: this.#logger,
      consumer: this.#consumer,
      queue: this.#queue,
      handOverMs: handOverMs(keys),
      isPaused,
      onFirstCommitFailed: (error) => this.#firstCommitFailed(error),
    });
    if (this.#hasGroup) {
      this.#works.commits = new OffsetCommits({
        clock,
        logger: this.#logger,
        commitIntervalMs,
        testHooks,
        consumer: this.#consumer,
        transactions: options.transactions,
        works: () => this.#works.all,
      });
    }
    // Nobody may wait for it.
    this.#started.promise.catch(() => {});
  }

  /**
   * Resolves when the group has let it in, and it is known where its partitions begin: from then on
   * it gets every new record. Rejects when no retry can help.
   */
  get started(): Promise<void> {
    return this.#started.promise;
  }

  get works(): PartitionWorkers {
    return this.#works;
  }

  get isClosing(): boolean {
    return this.#closing !== undefined;
  }

  /** Resolves when it has closed, once it was told to. */
  get closed(): Promise<void> | undefined {
    return this.#closing;
  }

  /** Something of this partition may be worked on again. */
  wake(work: PartitionWorker): void {
    this.#queue.wake(work);
  }

  /** Ends within `timeoutMs`, whatever handlers and brokers do. */
  close(timeoutMs: number): Promise<void> {
    return (this.#closing ??= this.#close(timeoutMs));
  }

  async #close(timeoutMs: number): Promise<void> {
    this.#started.reject(
      new Error(`listener ${this.#options.name}: closed before it had started.`),
    );
    this.#ending.abort();
    this.#heard?.();
    const deadlineMs = this.#clock.monotonicMs() + timeoutMs;
    const leavingMs = Math.min(LEAVING_MS_MAX, timeoutMs / 4);
    await this.#works.close(timeoutMs - leavingMs);
    await this.#consumer.close({ timeoutMs: Math.max(0, deadlineMs - this.#clock.monotonicMs()) });
    this.#works.commits?.stop();
  }

  async #assigned(partitions: readonly TopicPartition[]): Promise<void> {
    await this.#works.assigned(partitions);
    if (this.#hasGroup) this.#start();
  }

  /** A missing right fails the start; all else is tried again. */
  #firstCommitFailed(error: Error & ErrorTraits): void {
    if (!this.#hasStarted && String(error.code).endsWith("_AUTHORIZATION_FAILED")) {
      this.failure = error;
      this.#started.reject(error);
      void this.close(LEAVING_MS_MAX);
      return;
    }
    this.#logger.warn(
      `listener: no record is processed until the starting offset is committed. ${error.message}`,
    );
  }

  #start(): void {
    this.#hasStarted = true;
    this.#started.resolve();
  }

  /** Begins, once the membership before this one is over, and goes on until it is closed. */
  async read(after: Promise<void> | undefined): Promise<void> {
    await after;
    while (!this.isClosing) {
      const isCatchingUp = !this.#hasGroup && !this.#hasStarted;
      try {
        const batches = this.#consumer.batches(isCatchingUp ? { until: "end" } : {});
        for await (const batch of batches) {
          this.#take(batch);
          this.#recordsInTurn += batch.records.length;
          // The consumer frees the memory of paused partitions between event-loop iterations.
          if (this.#recordsInTurn >= RECORDS_A_TURN || this.#works.isFull(batch))
            await this.#nextTurn();
        }
        if (isCatchingUp) await this.#catchUp();
      } catch (error) {
        const failure: Error & { code?: unknown } = toError(error);
        // A topic that does not exist yet has no records to catch up with.
        if (isCatchingUp && failure.code === "UNKNOWN_TOPIC_OR_PARTITION") await this.#catchUp();
        else await this.#goOnAfter(toError(error));
      }
    }
  }

  #take(batch: ConsumerBatch<RawRecord>): void {
    const { records } = batch;
    const first = records[0]!;
    let work = this.#works.find(batch);
    // It was lost while these were on their way.
    if (work === undefined) return;
    if (first.offset < work.position) {
      if (work.isClosed) return;
      work = this.#works.restartAt(batch, first.offset);
    }
    // A partition that is closed takes them in, too: so nobody commits past them.
    work.add(
      this.#options.isBatch
        ? work.together(batch)
        : records.map((record) => new Delivery(record, batch, record.offset + 1)),
    );
    this.#failureCount = 0;
    this.#works.applyBackpressure(work);
    this.#queue.wake(work);
    // What the last member had done already is news for nobody else.
    this.#works.commits?.soon();
  }

  #done(work: PartitionWorker): void {
    this.#works.commits?.soon();
    this.#works.applyBackpressure(work);
    this.#heard?.();
  }

  /** Handlers that wait for nothing must not keep timers and sockets waiting. */
  #nextTurn(): Promise<void> {
    this.#recordsInTurn = 0;
    return new Promise((resolve) => {
      this.#clock.atEndOfTurn(resolve);
    });
  }

  /** All that was there has been read: it has started when that is done, too. */
  async #catchUp(): Promise<void> {
    while (!this.isClosing && ![...this.#works.all].every(({ isDone }) => isDone)) {
      await new Promise<void>((resolve) => {
        this.#heard = resolve;
      });
    }
    this.#heard = undefined;
    this.#start();
  }

  async #goOnAfter(failure: Error & Partial<PartitionError> & ErrorTraits): Promise<void> {
    if (this.isClosing) return;
    const { code, topicPartition, message } = failure;
    const name = `listener ${this.#options.name}`;
    const work = topicPartition === undefined ? undefined : this.#works.find(topicPartition);
    // autoOffsetReset is none: whoever starts a listener wants to know.
    const isWithoutOffset = code === "OFFSET_OUT_OF_RANGE" && !this.#hasStarted;
    if (work !== undefined && !isWithoutOffset) {
      this.#logger.error(
        `${name}: ${nameOf(work)} cannot be read. Retrying in ${REST_MS} ms. Other ` +
          `partitions are not affected. ${message}`,
      );
      this.#works.backOff(work, REST_MS, message);
      return;
    }
    const isOver = code === "CLOSED" || code === "FENCED_INSTANCE_ID";
    if (isOver || (!this.#hasStarted && failure.retriable !== true)) {
      if (this.#hasStarted && code !== "CLOSED") {
        this.#logger.error(`${name}: stopped until it is restarted. ${message}`);
      }
      this.failure = failure;
      this.#started.reject(failure);
      void this.close(LEAVING_MS_MAX);
      return;
    }
    this.#logger.error(`${name}: cannot consume records. Retrying. ${message}`);
    const backoffMs = exponentialBackoffMs(this.#failureCount, BACKOFF);
    await this.#clock.after(backoffMs, this.#ending.signal).catch(() => {});
    this.#failureCount += 1;
  }
}

/** The listener's own defaults, then those of its `Kafka`, then what was said for it alone. */
function consumerKeys(options: ContainerOptions): ConsumerOptions {
  const { kafka, consumer, maxBufferedBytes, transactions } = options;
  const defaults = kafka.defaults.consumer;
  const given = Object.fromEntries(
    Object.entries(consumer).filter(([, value]) => value !== undefined),
  );
  const hasGroup = (given["groupId"] ?? defaults?.groupId) !== undefined;
  return {
    outOfRange: "nearest",
    // With fetchMinBytes the wait delays records, and stays Kafka's.
    ...((consumer.fetchMinBytes ?? defaults?.fetchMinBytes ?? 1) > 1
      ? {}
      : { fetchMaxWaitMs: FETCH_MAX_WAIT_MS }),
    // PartitionWorkers uses the other five eighths.
    fetchMaxBytes: Math.ceil((maxBufferedBytes * 3) / 8),
    ...defaults,
    ...(hasGroup ? {} : { autoOffsetReset: "earliest" }),
    ...given,
    ...(transactions === undefined ? {} : { isolationLevel: "read_committed" }),
    enableAutoCommit: false,
  };
}

/**
 * How long records of a moving partition may be in work. The group waits for `max.poll.interval.ms`
 * in all: from before a heartbeat tells of it until the offsets are committed.
 */
function handOverMs({
  maxPollIntervalMs = 300_000,
  heartbeatIntervalMs = 3_000,
}: ConsumerOptions): number {
  return Math.max(maxPollIntervalMs / 2, maxPollIntervalMs - 2 * heartbeatIntervalMs);
}

interface ErrorTraits {
  readonly code?: unknown;
  readonly retriable?: unknown;
}
