import type { TopicPartition } from "@naru/client";
import { ErrorReporter } from "@naru/client/parts";
import { groupBy, type Timer } from "@naru/runtime";
import { nameOf } from "../delivery/partition-workers.ts";
import type { StoppedPartition } from "../listener-state.ts";
import type { Job } from "./job.ts";
import type { ShareContainerOptions, ShareDeliveries } from "./share-deliveries.ts";

const CHECK_INTERVAL_MS = 5_000;

/**
 * Finds the partitions that a failing or paused job blocks. No response reports a full lock window.
 * A partition counts as blocked if it delivers nothing and has records beyond that job's window.
 */
export class BlockedPartitions {
  readonly #options: ShareContainerOptions;
  readonly #deliveries: ShareDeliveries;
  /** The partitions that have delivered a record since the last check. */
  readonly #active = new Set<string>();
  readonly #logged = new WeakSet<Job>();
  readonly #errorReporter: ErrorReporter;
  #blockers: readonly Job[] = [];
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(options: ShareContainerOptions, deliveries: ShareDeliveries) {
    const { logger, runtime } = options.kafka;
    const operation = `listener ${options.name}: checking for blocked partitions`;
    this.#errorReporter = new ErrorReporter(logger, operation, runtime.clock);
    this.#options = options;
    this.#deliveries = deliveries;
  }

  get all(): StoppedPartition[] {
    return this.#blockers
      .filter((job) => this.#deliveries.jobs.has(job))
      .map((job) => {
        const { topic, partition, offset } = job.record;
        return { topic, partition, offset, reason: this.#reasonOf(job) };
      });
  }

  onDelivered(topicPartition: TopicPartition): void {
    this.#active.add(nameOf(topicPartition));
    this.#schedule();
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  #schedule(): void {
    if (this.#isClosed) return;
    this.#timer ??= this.#options.kafka.runtime.clock.schedule(CHECK_INTERVAL_MS, () => {
      // If the end offsets cannot be listed, the previous result is kept.
      void Promise.allSettled([this.#check()]).then(([result]) => {
        if (this.#isClosed) return;
        if (result.status === "rejected") this.#errorReporter.failed(result.reason);
        else this.#errorReporter.recovered();

        this.#timer = undefined;
        if (this.#deliveries.jobs.size > 0) this.#schedule();
      });
    });
  }

  async #check(): Promise<void> {
    const { kafka, name, limits } = this.#options;
    const { jobs, isPaused } = this.#deliveries;
    const isWaiting = (job: Job): boolean => job.hasFailed || (isPaused && !job.isRunning);

    const oldest = [...groupBy(jobs, ({ record }) => nameOf(record))]
      .filter(([partitionName, all]) => !this.#active.has(partitionName) && all.every(isWaiting))
      .map(([, all]) => all.reduce((a, b) => (b.record.offset < a.record.offset ? b : a)));
    this.#active.clear();
    const ends = await kafka
      .admin()
      .listOffsets(
        oldest.map(({ record: { topic, partition } }) => ({ topic, partition, spec: "latest" })),
      );
    this.#blockers = oldest.filter(
      ({ record }, at) => ends[at]!.offset > record.offset + limits.lockWindow,
    );

    for (const job of this.#blockers.filter((each) => !this.#logged.has(each))) {
      this.#logged.add(job);
      kafka.logger.error(
        `listener ${name}: ${job.name} blocks its partition: ${this.#reasonOf(job)}`,
      );
    }
  }

  #reasonOf({ record, delivery }: Job): string {
    const cause = this.#deliveries.isPaused
      ? "The listener is paused."
      : (delivery.failure?.message ?? "It is being retried.");
    return (
      `records from offset ${record.offset + this.#options.limits.lockWindow} on are not delivered ` +
      `until this record is finished (share.partition.max.record.locks). ${cause}`
    );
  }
}
