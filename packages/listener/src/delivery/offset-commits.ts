import type { Consumer, GroupMetadata, OffsetToCommit, TopicPartition } from "@naru/client";
import type { TestHooks } from "@naru/client/parts";
import { groupBy, toError, type Clock, type Logger, type Timer } from "@naru/runtime";
import type { PartitionWorker, Progress } from "./partition-worker.ts";

export interface OffsetCommitsOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly commitIntervalMs: number;
  readonly testHooks: TestHooks;
  readonly consumer: Pick<Consumer, "commit" | "position" | "groupMetadata">;
  /** If set, handlers' transactions commit the offsets. This class commits only idle partitions. */
  readonly transactions: OffsetTransactions | undefined;
  /** Returns the currently assigned partitions. */
  readonly works: () => Iterable<PartitionWorker>;
}

/**
 * Interval for checking whether a position has advanced without a record: past a transaction
 * marker, aborted records or deleted records.
 */
const IDLE_LOOK_MS = 30_000;

/** Commits offsets in a transaction that contains no records. */
export interface OffsetTransactions {
  commitOffsets(offsets: readonly OffsetToCommit[], group: GroupMetadata): Promise<void>;
}

/** A partition whose progress differs from its last commit. */
interface News {
  readonly work: PartitionWorker;
  readonly progress: Progress;
}

/** Commits the progress of partitions, either after the commit interval or immediately. */
export class OffsetCommits {
  readonly #options: OffsetCommitsOptions;
  #timer: Timer | undefined;
  /** Whether the timer is for a pending commit rather than for the idle check. */
  #isSoon = false;
  #isStopped = false;

  constructor(options: OffsetCommitsOptions) {
    this.#options = options;
    this.#lookAfter(IDLE_LOOK_MS);
    options.testHooks.committers.add(this.#commitEarly);
  }

  readonly #commitEarly = (): void => {
    if (this.#isSoon) this.#lookAfter(0);
  };

  /** Schedules a commit within `commitIntervalMs`. */
  soon(): void {
    if (this.#isSoon) return;
    this.#isSoon = true;
    this.#lookAfter(this.#options.commitIntervalMs);
  }

  #lookAfter(delayMs: number): void {
    if (this.#isStopped) return;
    const { clock, logger, works } = this.#options;
    this.#timer?.cancel();
    this.#timer = clock.schedule(delayMs, () => {
      this.#isSoon = false;
      void this.now(works()).then((error) => {
        if (error !== undefined) {
          // Expected during a rebalance or a coordinator change.
          logger.debug(
            `listener: offsets were not committed. The commit will be retried. ${error.message}`,
          );
          this.soon();
        } else if (!this.#isSoon) this.#lookAfter(IDLE_LOOK_MS);
      });
    });
  }

  /** Commits the partitions whose progress has changed. Returns the error instead of rejecting. */
  async now(works: Iterable<PartitionWorker>): Promise<Error | undefined> {
    const news = [...works].flatMap((work) => this.#newsOf(work));
    const error = await this.#commit(news);
    const topics = groupBy(news, ({ work }) => work.topic);
    if (topics.size <= 1 || !isOfTopic(error)) return error;
    // Retry per topic, so that a deleted topic does not block the commits of the others.
    const errors: (Error | undefined)[] = [];
    for (const ofTopic of topics.values()) errors.push(await this.#commit(ofTopic));
    return errors.find((each) => each !== undefined);
  }

  stop(): void {
    this.#isStopped = true;
    this.#options.testHooks.committers.delete(this.#commitEarly);
    this.#timer?.cancel();
  }

  #newsOf(work: PartitionWorker): News[] {
    if (!work.hasBegun || (this.#options.transactions !== undefined && !work.isDone)) return [];
    const progress = work.progress(this.#position(work));
    const last = work.committed;
    const isNews = progress.offset !== last?.offset || progress.metadata !== last.metadata;
    return isNews ? [{ work, progress }] : [];
  }

  async #commit(news: readonly News[]): Promise<Error | undefined> {
    if (news.length === 0) return undefined;
    const { consumer, transactions } = this.#options;
    const offsets = news.map(({ work: { topic, partition }, progress }) => {
      return { topic, partition, ...progress };
    });
    try {
      if (transactions === undefined) await consumer.commit(offsets);
      else await transactions.commitOffsets(offsets, consumer.groupMetadata());
    } catch (error) {
      return toError(error);
    }
    for (const { work, progress } of news) work.committed = progress;
    return undefined;
  }

  /** The position also passes trailing markers and aborted records, so that lag can reach zero. */
  #position(place: TopicPartition): number | undefined {
    return this.#options.consumer.position(place);
  }
}

function isOfTopic(error: (Error & { readonly code?: unknown }) | undefined): boolean {
  return error !== undefined && TOPIC_ERRORS.has(error.code);
}

const TOPIC_ERRORS: ReadonlySet<unknown> = new Set([
  "UNKNOWN_TOPIC_OR_PARTITION",
  "UNKNOWN_TOPIC_ID",
  "TOPIC_AUTHORIZATION_FAILED",
]);
