import { toError, type Timer } from "@naru/runtime";
import { ClosedError } from "@naru/protocol";
import type { Cluster } from "../cluster/cluster.ts";
import type { MetadataFollower } from "../cluster/metadata-updates.ts";
import type { Topic } from "../serdes/topic.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import { Assignment, type PartitionRecords } from "./assignment.ts";
import type { ConsumerMetrics } from "./consumer-metrics.ts";
import type { ConsumerSettings } from "./consumer-settings.ts";
import { Fetcher, type FetchWatch } from "./fetch/fetcher.ts";
import type { RecordView } from "./fetch/record-view.ts";
import type { TopicPartition } from "./topic-partition.ts";
import { Positions, type PositionsOptions } from "./positions.ts";

/** Gives each consumer connections of its own. */
let readingCount = 0;

export interface ReadingOptions {
  readonly cluster: Cluster;
  readonly settings: ConsumerSettings;
  readonly committed: PositionsOptions["committed"];
  readonly watch?: FetchWatch;
  readonly serdesOf: (topic: string) => Topic | undefined;
}

/** Reads the assigned partitions: positions, fetches, and records as they are asked for. */
export class Reading implements MetadataFollower {
  readonly assignment = new Assignment();
  readonly #options: ReadingOptions;
  readonly #fetcher: Fetcher;
  readonly #positions: Positions;
  readonly #errors: Error[] = [];
  #news: (() => void)[] = [];
  isClosed = false;

  constructor(options: ReadingOptions) {
    this.#options = options;
    readingCount += 1;
    const onNews = (): void => this.changed();
    const onError = (error: Error): void => this.fail(error);
    this.#positions = new Positions({ ...options, onNews, onError });
    this.#fetcher = new Fetcher({
      ...options,
      partitions: () => this.assignment.partitions,
      lane: `consumer-${readingCount}`,
      onNews,
      onError,
      onOutOfRange: (partition) => this.#positions.outOfRange(partition),
    });
    options.cluster.updates.follow(this);
  }

  /** The topics that are read, also those of `assign`, which no subscription names. */
  get followedTopics(): Iterable<string> {
    return Array.from(this.assignment.partitions, ({ topic }) => topic);
  }

  /** Begins anew where a topic has another id: the old offset would skip its first records. */
  metadataChanged(): void {
    const { metadata, logger } = this.#options.cluster;
    for (const partition of this.assignment.partitions) {
      const topicId = metadata.topic(partition.topic)?.topicId;
      if (topicId === undefined || topicId === (partition.topicId ?? topicId)) continue;
      logger.warn(
        `${partition.name}: its topic was deleted and made anew. It is read from offset 0.`,
      );
      partition.beginAnew(topicId);
      this.changed();
    }
  }

  /** Reads these from now on, from where the group or `auto.offset.reset` says. */
  add(partitions: readonly TopicPartition[]): AssignedPartition[] {
    const added = this.assignment.add(partitions);
    if (added.length > 0) void this.#positions.find(added);
    return added;
  }

  /** Resolves when it is known where these begin; those that go meanwhile are left out. */
  async positioned(partitions: readonly TopicPartition[]): Promise<AssignedPartition[]> {
    const found = partitions.flatMap((each) => this.assignment.find(each) ?? []);
    while (!this.isClosed && found.some(({ hasPosition, isGone }) => !hasPosition && !isGone)) {
      await this.wait({});
    }
    return found.filter(({ hasPosition, isGone }) => hasPosition && !isGone);
  }

  next(): RecordView | undefined {
    return this.#taken(this.assignment.next());
  }

  nextBatch(): PartitionRecords | undefined {
    return this.#taken(this.assignment.nextBatch(this.#options.settings.maxPollRecords));
  }

  metrics(): ConsumerMetrics {
    const partitions = [...this.assignment.partitions];
    const lags = partitions.map(({ position, highWatermark }) => highWatermark - position);
    return this.#fetcher.counts.metrics({
      "records-consumed-total": this.assignment.takenCount,
      "assigned-partitions": partitions.length,
      "records-lag-max": Math.max(0, ...lags),
    });
  }

  /** Something happened that may have brought records, an error or an end. */
  changed(): void {
    const waiting = this.#news;
    this.#news = [];
    for (const resolve of waiting) resolve();
    this.#fetcher.wake();
  }

  /** Throws this at whoever asks for records next. */
  fail(error: unknown): void {
    const failure = toError(error);
    // What is tried again fails in the same way: one error of a kind waits.
    if (!this.#errors.some(({ message }) => message === failure.message)) {
      this.#errors.push(failure);
    }
    this.changed();
  }

  /** Whether somebody waits for records. */
  get isAwaited(): boolean {
    return this.#news.length > 0;
  }

  /**
   * Waits until something has changed, or the time is over. The process stays alive meanwhile, also
   * while no broker can be reached.
   */
  async wait({
    timeoutMs,
    signal,
  }: {
    timeoutMs?: number;
    signal?: AbortSignal | undefined;
  }): Promise<void> {
    const { clock } = this.#options.cluster.runtime;
    const alive = clock.keepAlive();
    let timer: Timer | undefined;
    let resolve = (): void => {};
    const news = new Promise<void>((done) => {
      resolve = done;
    });
    this.#news.push(resolve);
    if (timeoutMs !== undefined) timer = clock.schedule(timeoutMs, resolve);
    signal?.addEventListener("abort", resolve, { once: true });
    this.#fetcher.wake();
    await news;
    this.#news = this.#news.filter((each) => each !== resolve);
    timer?.cancel();
    alive.cancel();
    signal?.removeEventListener("abort", resolve);
  }

  /** Throws what stands in the way of reading on. */
  check(): void {
    if (this.isClosed) throw new ClosedError("the consumer is closed: nothing can be read.");
    const error = this.#errors.shift();
    if (error !== undefined) throw error;
    this.#askAgain();
  }

  close(): void {
    this.isClosed = true;
    this.#options.cluster.updates.unfollow(this);
    this.#fetcher.close();
    this.changed();
  }

  /** Whoever goes on after an error wants to know whether it still stands. */
  #askAgain(): void {
    const refused = [...this.assignment.partitions].filter(
      ({ retryAtMs, isPaused }) => retryAtMs === Number.POSITIVE_INFINITY && !isPaused,
    );
    for (const partition of refused) partition.retryAtMs = 0;
    if (refused.length > 0) void this.#positions.find(refused);
  }

  /** A buffer that has run dry is filled while the user works on what came of it. */
  #taken<Taken>(taken: Taken | undefined): Taken | undefined {
    this.#fetcher.wake();
    return taken;
  }
}
