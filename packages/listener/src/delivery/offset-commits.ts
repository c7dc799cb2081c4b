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
  /** Where they are, all that is done is committed by them, but for what no record brings. */
  readonly transactions: OffsetTransactions | undefined;
  /** The partitions that are this member's now. */
  readonly works: () => Iterable<PartitionWorker>;
}

/**
 * How often it is looked whether a position has moved though no record came: past the marker of a
 * transaction, past aborted records, or past deleted ones.
 */
const IDLE_LOOK_MS = 30_000;

/** Commits offsets alone, in a transaction. */
export interface OffsetTransactions {
  commitOffsets(offsets: readonly OffsetToCommit[], group: GroupMetadata): Promise<void>;
}

/** How far a partition is done, and that it is news to the group. */
interface News {
  readonly work: PartitionWorker;
  readonly progress: Progress;
}

/** Commits how far partitions are done: some time after something was done, or at once. */
export class OffsetCommits {
  readonly #options: OffsetCommitsOptions;
  #timer: Timer | undefined;
  /** Whether the timer runs because something was done. */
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

  /** Something was done: it is committed within `commitIntervalMs`. */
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
          // A rebalance is under way, or the coordinator moves.
          logger.debug(
            `listener: offsets were not committed. The commit will be retried. ${error.message}`,
          );
          this.soon();
        } else if (!this.#isSoon) this.#lookAfter(IDLE_LOOK_MS);
      });
    });
  }

  /** Commits what is news of these partitions. Returns the last error; never rejects. */
  async now(works: Iterable<PartitionWorker>): Promise<Error | undefined> {
    const news = [...works].flatMap((work) => this.#newsOf(work));
    const error = await this.#commit(news);
    const topics = groupBy(news, ({ work }) => work.topic);
    if (topics.size <= 1 || !isOfTopic(error)) return error;
    // A topic that was deleted must not hold up the others.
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

  /** Beyond the last record where only markers and aborted records follow; else lag never ends. */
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
