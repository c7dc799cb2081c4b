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
  readonly handOverMs: number;
  readonly isPaused: (place: TopicPartition) => boolean;
  /** Called when the first commit of new partitions fails, once per cause. */
  readonly onFirstCommitFailed: (error: Error) => void;
}

/** The reason why fetching from a partition is paused. */
type HoldReason = "starting" | "buffer full" | "fetch error";

/** Manages a worker for each assigned partition: assignment, backpressure and revocation. */
export class PartitionWorkers {
  /** Commits the workers' progress. undefined without a group. */
  commits: OffsetCommits | undefined;
  readonly #options: PartitionWorkersOptions;
  readonly #workers = new Map<string, PartitionWorker>();
  /** The workers of a batch listener that hold records. */
  readonly #filled = new Set<PartitionWorker>();
  readonly #holds = new Map<PartitionWorker, Set<HoldReason>>();
  readonly #limits: BufferLimits;
  #isClosing = false;

  constructor(options: PartitionWorkersOptions) {
    const { maxBufferedBytes, isBatch, concurrency } = options;
    const queues = { maxBufferedBytes, all: this.#workers, filled: this.#filled };
    this.#options = options;
    this.#limits = isBatch ? batchLimits(queues, concurrency) : recordLimits(queues, this.#holds);
  }

  get all(): Iterable<PartitionWorker> {
    return this.#workers.values();
  }

  find(place: TopicPartition): PartitionWorker | undefined {
    return this.#workers.get(nameOf(place));
  }

  /** Resolves when the start offsets are known and the first records can be processed. */
  async assigned(partitions: readonly TopicPartition[]): Promise<void> {
    const workers = new Set(partitions.map((place) => this.#add(place)));
    this.#options.events.emit("assigned", { partitions });
    const begin = await this.#options.consumer.startingPositions(partitions);
    for (const { offset, metadata, ...place } of begin) {
      const worker = this.find(place);
      if (worker === undefined || !workers.has(worker)) continue;
      worker.begin({ offset, done: decodeOffsetMetadata(offset, metadata) });
      if (metadata !== undefined) {
        worker.committed = { offset, metadata: metadata ?? "" };
      }
    }
    await this.#release([...workers]);
  }

  /** Resolves when the partitions have no records in progress and their progress is committed. */
  async revoked(partitions: readonly TopicPartition[]): Promise<void> {
    const workers = partitions.flatMap((place) => this.find(place) ?? []);
    await this.settle(workers, this.#options.handOverMs);
    const error = await this.commits?.now(workers);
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
    for (const place of partitions) {
      const worker = this.find(place);
      if (worker === undefined) continue;
      void worker.close();
      this.#options.queue.abandon(worker, `${nameOf(place)} was reassigned to another member.`);
    }
    this.#remove(partitions);
  }

  /** Settles all workers. Partitions that are assigned afterwards are not started. */
  async close(timeoutMs: number): Promise<void> {
    this.#isClosing = true;
    await this.settle([...this.all], timeoutMs);
  }

  /** Waits for records in progress and starts no new ones. Aborts their signals at the deadline. */
  async settle(workers: readonly PartitionWorker[], timeoutMs: number): Promise<void> {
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

    if (this.#limits.isFull(worker.bytes)) this.#hold(worker, "buffer full");
    else if (this.#holds.has(worker) && this.#limits.isDrained(worker.bytes))
      this.#releaseHold(worker, "buffer full");
  }

  isFull(place: TopicPartition): boolean {
    return this.#limits.isFull(this.find(place)?.bytes ?? 0);
  }

  /** Returns how many more bytes a partition may queue. */
  acceptedBytes(place: TopicPartition): number {
    return this.#limits.acceptedBytes(this.find(place)?.bytes ?? 0);
  }

  /** Pauses a partition whose next records cannot be read, and retries it after a delay. */
  backOff(worker: PartitionWorker, backoffMs: number, error: string): void {
    worker.fetchError = error;
    this.#hold(worker, "fetch error");
    this.#options.clock.schedule(backoffMs, () => {
      worker.fetchError = undefined;
      this.#releaseHold(worker, "fetch error");
    });
  }

  /** Restarts a partition at an offset, after log truncation replaced records that were read. */
  restartAt(place: TopicPartition, offset: number): PartitionWorker {
    const old = this.find(place);
    if (old !== undefined) {
      void old.close();
      this.#options.queue.abandon(old, `the log of ${nameOf(place)} was truncated to ${offset}.`);
      this.#holds.delete(old);
      this.#filled.delete(old);
    }
    const worker = this.#add(place);
    worker.begin({ offset, done: [] });
    this.#releaseHold(worker, "starting");
    return worker;
  }

  #add(place: TopicPartition): PartitionWorker {
    const worker = new PartitionWorker(place, this.#options.ordering);
    worker.isPaused = this.#options.isPaused(place);
    if (this.#isClosing) void worker.close();
    this.#workers.set(nameOf(place), worker);
    this.#hold(worker, "starting");
    return worker;
  }

  /**
   * Starts processing once the group has a committed offset. Otherwise, after a crash, the next
   * member would start at the log end and skip the records that were in progress.
   */
  async #release(workers: readonly PartitionWorker[]): Promise<void> {
    const { clock, logger, onFirstCommitFailed } = this.#options;
    const outages = new OutageLog(logger);
    const subject = "listener: starting offset commit";

    for (let open = workers; ;) {
      const error = await this.commits?.now(
        open.filter(({ committed }) => committed === undefined),
      );
      open = open.filter((worker) => {
        const isReady = this.commits === undefined || worker.committed !== undefined;
        if (isReady) this.#releaseHold(worker, "starting");
        return !isReady && !worker.isClosed && worker.hasBegun;
      });
      if (error === undefined) outages.recovered(subject);
      if (open.length === 0) return;
      if (error !== undefined && outages.isNew(subject, error)) onFirstCommitFailed(error);
      await clock.after(COMMIT_RETRY_MS);
    }
  }

  #hold(worker: PartitionWorker, reason: HoldReason): void {
    const reasons = this.#holds.get(worker);
    if (reasons !== undefined) {
      reasons.add(reason);
      return;
    }
    this.#holds.set(worker, new Set([reason]));
    this.#options.consumer.pause(worker);
  }

  #releaseHold(worker: PartitionWorker, reason: HoldReason): void {
    const reasons = this.#holds.get(worker);
    if (reasons?.delete(reason) !== true || reasons.size > 0) return;
    this.#holds.delete(worker);
    if (!worker.isClosed) this.#options.consumer.resume(worker);
  }

  #remove(partitions: readonly TopicPartition[]): void {
    for (const place of partitions) {
      const worker = this.find(place);
      if (worker === undefined) continue;
      this.#holds.delete(worker);
      this.#filled.delete(worker);
      this.#workers.delete(nameOf(place));
    }
    this.#options.events.emit("revoked", { partitions });
  }
}

/** The delay before retrying a failed first commit. */
const COMMIT_RETRY_MS = 500;

export function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}
