import type { Consumer, TopicPartition } from "@naru/client";
import { OutageLog } from "@naru/client/parts";
import { waitAtMost, type Clock, type Logger } from "@naru/runtime";
import type { Emitter, ListenerEvents } from "../events.ts";
import { batchLimits, recordLimits, type BufferLimits } from "./buffer-limits.ts";
import { decodeOffsetMetadata } from "./offset-metadata.ts";
import type { OffsetCommits } from "./offset-commits.ts";
import { PartitionWorker, type Ordering } from "./partition-worker.ts";
import type { WorkQueue } from "./work-queue.ts";

export interface PartitionWorkersOptions {
  readonly clock: Clock;
  readonly closeClock: Pick<Clock, "schedule">;
  readonly logger: Logger;
  readonly consumer: Consumer;
  readonly queue: WorkQueue;
  readonly events: Emitter<ListenerEvents>;
  readonly ordering: Ordering;
  readonly isBatch: boolean;
  readonly concurrency: number;
  readonly maxBufferedBytes: number;
  /** How long a revocation waits for records in progress. The rebalance timeout limits it. */
  readonly revokeTimeoutMs: number;
  readonly isPaused: (partition: TopicPartition) => boolean;
  /** Called when the first commit of new partitions fails, once per cause. */
  readonly onFirstCommitFailed: (error: Error) => void;
}

type FetchPauseReason = "starting" | "buffer full" | "fetch error";

/** Manages a worker for each assigned partition: assignment, backpressure and revocation. */
export class PartitionWorkers {
  /** Commits the workers' progress. undefined without a group. */
  commits: OffsetCommits | undefined;
  readonly #options: PartitionWorkersOptions;
  readonly #workers = new Map<string, PartitionWorker>();
  /** The workers of a batch listener that hold records. */
  readonly #filled = new Set<PartitionWorker>();
  readonly #fetchPauses = new Map<PartitionWorker, Set<FetchPauseReason>>();
  readonly #limits: BufferLimits;
  #isClosing = false;

  constructor(options: PartitionWorkersOptions) {
    const { maxBufferedBytes, isBatch, concurrency } = options;
    const queues = { maxBufferedBytes, all: this.#workers, filled: this.#filled };
    this.#options = options;
    this.#limits = isBatch
      ? batchLimits(queues, concurrency)
      : recordLimits(queues, this.#fetchPauses);
  }

  get all(): Iterable<PartitionWorker> {
    return this.#workers.values();
  }

  find(partition: TopicPartition): PartitionWorker | undefined {
    return this.#workers.get(nameOf(partition));
  }

  /** Resolves when the start offsets are known and the first records can be processed. */
  async assigned(partitions: readonly TopicPartition[]): Promise<void> {
    const workers = new Set(partitions.map((partition) => this.#add(partition)));
    this.#options.events.emit("assigned", { partitions });

    const positions = await this.#options.consumer.startingPositions(partitions);
    for (const position of positions) {
      const worker = this.find(position);
      if (worker === undefined || !workers.has(worker)) continue;

      const { offset, metadata } = position;
      worker.startAt({ offset, done: decodeOffsetMetadata(offset, metadata) });
      if (metadata !== undefined) {
        worker.committed = { offset, metadata: metadata ?? "" };
      }
    }

    await this.#resumeAfterFirstCommit([...workers]);
  }

  /** Resolves when the partitions have no records in progress and their progress is committed. */
  async revoked(partitions: readonly TopicPartition[]): Promise<void> {
    const workers = partitions.flatMap((partition) => this.find(partition) ?? []);
    await this.#drain(workers, this.#options.revokeTimeoutMs);

    const error = await this.commits?.commitNow(workers);
    if (error !== undefined) {
      this.#options.logger.warn(
        "listener: offsets were not committed before partitions were revoked. Uncommitted " +
          `records will be redelivered. ${error.message}`,
      );
    }

    this.#remove(partitions);
  }

  /**
   * Drops partitions that another member already owns. That member repeats any unfinished records.
   */
  lost(partitions: readonly TopicPartition[]): void {
    for (const partition of partitions) {
      const worker = this.find(partition);
      if (worker === undefined) continue;
      void worker.close();
      this.#options.queue.abandon(worker, `${nameOf(partition)} was reassigned to another member.`);
    }

    this.#remove(partitions);
  }

  /** Drains all workers. Partitions that are assigned afterwards are not started. */
  async close(timeoutMs: number): Promise<void> {
    this.#isClosing = true;
    await this.#drain([...this.all], timeoutMs);
  }

  /** Waits for records in progress and starts no new ones. Aborts their signals at the deadline. */
  async #drain(workers: readonly PartitionWorker[], timeoutMs: number): Promise<void> {
    const { closeClock, queue, logger } = this.#options;
    await waitAtMost(closeClock, timeoutMs, Promise.all(workers.map((worker) => worker.close())));

    for (const worker of workers) {
      if (worker.inProgress === 0) continue;
      const place = `${nameOf(worker)} at offset ${worker.progress().offset}`;
      logger.warn(
        `listener: ${place} was still being processed after ${timeoutMs} ms, so its signal ` +
          "was aborted. The record will be redelivered. Awaiting close() inside a handler " +
          "blocks until this timeout.",
      );
      queue.abandon(worker, `the listener waited for ${timeoutMs} ms.`);
    }
  }

  /**
   * Applies backpressure: pauses a partition while its buffer is full, and resumes it afterwards.
   */
  applyBackpressure(worker: PartitionWorker): void {
    if (worker.bytes === 0) this.#filled.delete(worker);
    else if (this.#options.isBatch && this.find(worker) === worker) this.#filled.add(worker);

    if (this.#limits.isFull(worker.bytes)) this.#pauseFetching(worker, "buffer full");
    else if (this.#fetchPauses.has(worker) && this.#limits.isDrained(worker.bytes))
      this.#resumeFetching(worker, "buffer full");
  }

  isFull(partition: TopicPartition): boolean {
    return this.#limits.isFull(this.find(partition)?.bytes ?? 0);
  }

  /** Returns how many more bytes a partition may queue. */
  acceptedBytes(partition: TopicPartition): number {
    return this.#limits.acceptedBytes(this.find(partition)?.bytes ?? 0);
  }

  /** Pauses a partition whose next records cannot be read, and retries it after a delay. */
  backOff(worker: PartitionWorker, backoffMs: number, error: string): void {
    worker.fetchError = error;
    this.#pauseFetching(worker, "fetch error");
    this.#options.clock.schedule(backoffMs, () => {
      worker.fetchError = undefined;
      this.#resumeFetching(worker, "fetch error");
    });
  }

  /** Restarts a partition at an offset, after log truncation replaced records that were read. */
  restartAt(partition: TopicPartition, offset: number): PartitionWorker {
    const old = this.find(partition);
    if (old !== undefined) {
      void old.close();
      this.#options.queue.abandon(
        old,
        `the log of ${nameOf(partition)} was truncated to ${offset}.`,
      );
      this.#fetchPauses.delete(old);
      this.#filled.delete(old);
    }

    const worker = this.#add(partition);
    worker.startAt({ offset, done: [] });
    this.#resumeFetching(worker, "starting");
    return worker;
  }

  #add(partition: TopicPartition): PartitionWorker {
    const worker = new PartitionWorker(partition, this.#options.ordering);
    worker.isPaused = this.#options.isPaused(partition);
    if (this.#isClosing) void worker.close();

    this.#workers.set(nameOf(partition), worker);
    this.#pauseFetching(worker, "starting");
    return worker;
  }

  /**
   * Starts processing once the group has a committed offset. Otherwise, after a crash, the next
   * member would start at the log end and skip the records that were in progress.
   */
  async #resumeAfterFirstCommit(workers: readonly PartitionWorker[]): Promise<void> {
    const { clock, logger, onFirstCommitFailed } = this.#options;
    const outages = new OutageLog(logger);
    const subject = "listener: starting offset commit";

    for (let pending = workers; ;) {
      const error = await this.commits?.commitNow(
        pending.filter(({ committed }) => committed === undefined),
      );
      pending = pending.filter((worker) => {
        const isReady = this.commits === undefined || worker.committed !== undefined;
        if (isReady) this.#resumeFetching(worker, "starting");
        return !isReady && !worker.isClosed && worker.hasPosition;
      });

      if (error === undefined) outages.recovered(subject);
      if (pending.length === 0) return;

      if (error !== undefined && outages.isNew(subject, error)) onFirstCommitFailed(error);
      await clock.after(COMMIT_RETRY_MS);
    }
  }

  #pauseFetching(worker: PartitionWorker, reason: FetchPauseReason): void {
    const reasons = this.#fetchPauses.get(worker);
    if (reasons !== undefined) {
      reasons.add(reason);
      return;
    }

    this.#fetchPauses.set(worker, new Set([reason]));
    this.#options.consumer.pause(worker);
  }

  #resumeFetching(worker: PartitionWorker, reason: FetchPauseReason): void {
    const reasons = this.#fetchPauses.get(worker);
    if (reasons?.delete(reason) !== true || reasons.size > 0) return;

    this.#fetchPauses.delete(worker);
    if (!worker.isClosed) this.#options.consumer.resume(worker);
  }

  #remove(partitions: readonly TopicPartition[]): void {
    for (const partition of partitions) {
      const worker = this.find(partition);
      if (worker === undefined) continue;
      this.#fetchPauses.delete(worker);
      this.#filled.delete(worker);
      this.#workers.delete(nameOf(partition));
    }

    this.#options.events.emit("revoked", { partitions });
  }
}

/** The delay before retrying a failed first commit. */
const COMMIT_RETRY_MS = 500;

export function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}
