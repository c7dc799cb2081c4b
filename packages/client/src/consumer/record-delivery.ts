import type { CallOptions } from "../abortable.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { ConsumerRecord } from "../records/consumer-record.ts";
import { ConsumedRecord } from "../records/record-data.ts";
import { SerdeRetries } from "../serdes/serde-retries.ts";
import type { Topic } from "../serdes/topic.ts";
import type { AssignmentReader } from "./assignment-reader.ts";
import { originOf } from "./batch-origin.ts";
import { ConsumeLoop, type LoopOptions, type LoopSteps } from "./consume-loop.ts";
import type { ConsumerBatch } from "./consumer-batch.ts";
import type { ConsumerSettings } from "./consumer-settings.ts";
import { batchOf, eagerBatch } from "./delivered-batch.ts";
import type { Membership } from "./membership.ts";
import { StopOffsets } from "./stop-offsets.ts";

type AnyRecord = ConsumerRecord<string, unknown, unknown>;

const POLL_TIMEOUT_MS = 5_000;

interface RecordDeliveryOptions {
  readonly cluster: Cluster;
  readonly settings: ConsumerSettings;
  readonly membership: Membership;
  /** Returns the typed topics of the current subscription. */
  readonly serdes: () => ReadonlyMap<string, Topic>;
}

/** Delivers a consumer's records to the application, through one loop at a time or by polling. */
export class RecordDelivery<R extends AnyRecord> {
  readonly #cluster: Cluster;
  readonly #settings: ConsumerSettings;
  readonly #membership: Membership;
  readonly #reader: AssignmentReader;
  readonly #serdes: RecordDeliveryOptions["serdes"];
  #isStopped = false;
  #isLooping = false;
  #isShuttingDown = false;
  /** Resolves when the running loop ends, if it has `until`. */
  #boundedLoop: PromiseWithResolvers<void> | undefined;

  constructor({ cluster, settings, membership, serdes }: RecordDeliveryOptions) {
    this.#cluster = cluster;
    this.#settings = settings;
    this.#membership = membership;
    this.#reader = membership.reader;
    this.#serdes = serdes;
  }

  get isLooping(): boolean {
    return this.#isLooping;
  }

  records(options: LoopOptions): AsyncIterableIterator<R> {
    return this.#loop(options, {
      nextBuffered: () => this.#reader.next(),
      decode: (view) => view.decode(this.#serdeRetries(options)),
      deliver: (view) =>
        (options.lazy === true ? view : new ConsumedRecord(view)) as AnyRecord as R,
    });
  }

  batches(options: LoopOptions): AsyncIterableIterator<ConsumerBatch<R>> {
    return this.#loop(options, {
      nextBuffered: () => {
        const next = this.#reader.nextBatch();
        return next && batchOf(next, originOf(next, this.#membership, this.#settings));
      },
      decode: async ({ records }) => {
        const retries = this.#serdeRetries(options);
        for (const view of records) await view.decode(retries);
      },
      deliver: (batch) => (options.lazy === false ? eagerBatch(batch) : batch) as ConsumerBatch<R>,
    });
  }

  async poll(
    options: CallOptions & Pick<LoopOptions, "lazy"> & { readonly timeoutMs?: number },
  ): Promise<readonly R[]> {
    const { clock } = this.#cluster.runtime;
    const timeoutMs = options.timeoutMs ?? POLL_TIMEOUT_MS;
    const deadlineMs = clock.monotonicMs() + timeoutMs;

    this.#onRead();
    // A shutdown may have closed the resources that the last result needed.
    if (this.#reader.isDeliveryStopped) this.rewindLastPoll();
    else this.#reader.assignment.unprocessed.markProcessed();

    for (const { slice } = this.#reader; ;) {
      while (slice.isSpent()) await slice.pause();
      options.signal?.throwIfAborted();

      const batch = this.#reader.nextBatch();
      if (batch !== undefined) {
        if (this.#hasAsyncSerde) {
          const retries = this.#serdeRetries(options);
          for (const record of batch.records) await record.decode(retries);
        }
        const views: readonly AnyRecord[] = batch.records;
        return (
          options.lazy === true ? views : views.map((view) => new ConsumedRecord(view))
        ) as R[];
      }

      this.#reader.throwIfFailed();
      const remainingMs = deadlineMs - clock.monotonicMs();
      if (remainingMs <= 0) return [];
      this.#membership.joinIfSubscribed();
      await this.#reader.wait({ timeoutMs: remainingMs, signal: options.signal });
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#reader.changed();
  }

  /** Withholds further records, and resolves when the delivered ones are processed. */
  async shutDown(): Promise<void> {
    const { groupId, flowControl } = this.#settings;
    if (groupId === null || flowControl !== undefined || !this.#membership.hasPolled) return;

    this.#isShuttingDown = true;
    // The application would take an early end of this loop for the end of the records.
    if (this.#boundedLoop !== undefined) return this.#boundedLoop.promise;

    this.#reader.isDeliveryStopped = true;
    if (!this.#isLooping) return;

    this.stop();
    const { unprocessed, partitions } = this.#reader.assignment;
    await unprocessed.waitUntilProcessed([...partitions]);
  }

  /** No further poll will mark the last result as processed, so uncommitted records are rewound. */
  rewindLastPoll(): void {
    if (!this.#isLooping) this.#reader.assignment.unprocessed.rewind();
  }

  #onRead(): void {
    this.#membership.commits.onRead();
    this.#membership.onPoll();
  }

  get #hasAsyncSerde(): boolean {
    return [...this.#serdes().values()].some(({ key, value }) => key.async || value.async);
  }

  /** Retries for at most half the poll interval, so that an outage does not evict the member. */
  #serdeRetries({ signal }: CallOptions): SerdeRetries {
    const { runtime, logger } = this.#cluster;
    const wasStopped = this.#isStopped;
    return new SerdeRetries({
      clock: runtime.clock,
      logger,
      timeoutMs: this.#settings.maxPollIntervalMs / 2,
      isCancelled: () => (this.#isStopped && !wasStopped) || signal?.aborted === true,
    });
  }

  #loop<Buffered, Item>(
    options: LoopOptions,
    { nextBuffered, decode, deliver }: LoopSteps<Buffered, Item>,
  ): ConsumeLoop<Buffered, Item> {
    if (this.#isLooping) {
      throw new TypeError(
        "this consumer is already being iterated. End that loop first, or use another consumer.",
      );
    }
    this.#isLooping = true;
    const until = (["end", "stable"] as const).find((each) => each === options.until);
    if (until !== undefined) {
      this.#boundedLoop = Promise.withResolvers();
      this.#reader.isDeliveryStopped = false;
    }

    // A loop that ends at once must not join the group.
    const isStoppedAtStart = this.#isStopped;
    const stopOffsets =
      until === undefined
        ? undefined
        : new StopOffsets(this.#cluster, this.#membership, this.#settings, until);

    return new ConsumeLoop<Buffered, Item>(
      {
        unprocessed: this.#reader.assignment.unprocessed,
        slice: this.#reader.slice,
        nextBuffered,
        deliver,
        prepare: this.#hasAsyncSerde ? decode : undefined,
        throwIfFailed: () => {
          this.#reader.throwIfFailed();
          if (stopOffsets?.failure !== undefined) throw stopOffsets.failure;
        },
        wait: (signal) => {
          this.#membership.joinIfSubscribed();
          return this.#reader.wait({ signal });
        },
        isFinished: () => this.#isStopped || (stopOffsets?.areReached() ?? false),
        onPoll: () => {
          if (!isStoppedAtStart) this.#onRead();
        },
        onEnd: () => {
          this.#isLooping = false;
          this.#isStopped = false;
          this.#boundedLoop?.resolve();
          this.#boundedLoop = undefined;
          this.#reader.isDeliveryStopped = this.#isShuttingDown;
          stopOffsets?.clear();
          this.#reader.changed();
        },
      },
      options.signal,
    );
  }
}
