import type { Logger } from "@naru/runtime";
import { FetchCounts, type ConsumerMetrics } from "../consumer/consumer-metrics.ts";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import { diagnostics } from "../diagnostics.ts";
import type { AcquisitionLock } from "./acquisition-lock.ts";

/** Share consumer metrics, with the names used by the Java client where it has them. */
export interface ShareConsumerMetrics extends Omit<ConsumerMetrics, "records-lag-max"> {
  /** Records whose acknowledgement has completed, successfully or not. */
  readonly "acknowledgements-send-total": number;
  /** Records whose acknowledgement was not confirmed. */
  readonly "acknowledgements-error-total": number;
  readonly "locks-renewed-total": number;
  readonly "locks-lost-total": number;
}

/** Reports the outcomes of locks to the metrics, the diagnostics channel and the log. */
export class ShareMonitor {
  readonly fetches = new FetchCounts();
  deliveredCount = 0;
  renewedCount = 0;
  readonly #groupId: string;
  readonly #logger: Logger;
  #lostCount = 0;
  #acknowledgedCount = 0;
  #failedCount = 0;
  /** The lost locks that the next warning reports, by partition name. */
  readonly #unloggedLosses = new Map<string, number>();
  #firstFailure: Error | undefined;

  constructor(groupId: string, logger: Logger) {
    this.#groupId = groupId;
    this.#logger = logger;
  }

  /** Records that locks were confirmed or, with an error, lost. */
  settled(topicPartition: TopicPartition, locks: readonly AcquisitionLock[], error?: Error): void {
    if (error !== undefined && locks.length > 0) {
      this.#lostCount += locks.length;
      this.#logLoss(topicPartition, locks.length, error);
    }
    const acknowledged = locks.filter(({ type }) => type !== undefined);
    if (acknowledged.length > 0) this.acknowledged(topicPartition, acknowledged, error);
  }

  /** Logs one warning for all partitions that lose locks together, with the first cause. */
  #logLoss({ topic, partition }: TopicPartition, count: number, error: Error): void {
    const name = `${topic}-${partition}`;
    const isFirst = this.#unloggedLosses.size === 0;
    this.#unloggedLosses.set(name, (this.#unloggedLosses.get(name) ?? 0) + count);
    if (!isFirst) return;

    void Promise.resolve().then(() => {
      const total = [...this.#unloggedLosses.values()].reduce((sum, each) => sum + each);
      const location =
        this.#unloggedLosses.size === 1 ? name : `${this.#unloggedLosses.size} partitions`;
      this.#unloggedLosses.clear();
      this.#logger.warn(
        `share group ${this.#groupId}: lost ${total} record lock(s) in ${location}. ` +
          `The records may be redelivered. ${error.message}`,
      );
    });
  }

  /** Records the result of acknowledgements. */
  acknowledged(
    { topic, partition }: TopicPartition,
    locks: readonly AcquisitionLock[],
    error?: Error,
  ): void {
    this.#acknowledgedCount += locks.length;
    if (error !== undefined) this.#failedCount += locks.length;
    this.#firstFailure ??= error;
    const channel = diagnostics["naru:client:acknowledge"];
    if (!channel.hasSubscribers) return;
    const records = locks.map(({ offset, type }) => ({ offset, type: type! }));
    channel.publish({ groupId: this.#groupId, topic, partition, records, error });
  }

  /** Returns the first acknowledgement error since the previous call. */
  takeFailure(): Error | undefined {
    const failure = this.#firstFailure;
    this.#firstFailure = undefined;
    return failure;
  }

  metrics(assignedCount: number): ShareConsumerMetrics {
    return this.fetches.metrics({
      "records-consumed-total": this.deliveredCount,
      "assigned-partitions": assignedCount,
      "acknowledgements-send-total": this.#acknowledgedCount,
      "acknowledgements-error-total": this.#failedCount,
      "locks-renewed-total": this.renewedCount,
      "locks-lost-total": this.#lostCount,
    });
  }
}
