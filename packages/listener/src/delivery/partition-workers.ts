import type { Consumer, TopicPartition } from "@naru/client";
import { waitAtMost, type Clock, type Logger } from "@naru/runtime";
import type { Emitter, ListenerEvents } from "../events.ts";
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
  /**
   * The listener's limit. Half is divided equally among the partitions. An eighth lets busy
   * partitions exceed their shares while the others are idle. The consumer buffers the rest.
   */
  readonly maxBufferedBytes: number;
  /** How long a revocation waits for records in progress. The rebalance timeout limits it. */
  readonly handOverMs: number;
  readonly isPaused: (place: TopicPartition) => boolean;
  /** Called when the first commit of new partitions fails with a different error than last time. */
  readonly onFirstCommitFailed: (error: Error) => void;
}

/** The reason why fetching from a partition is paused. */
type HoldReason = "begins" | "is full" | "is in trouble";

/** Manages a worker for each assigned partition: assignment, backpressure and revocation. */
export class PartitionWorkers {
  /** Commits the workers' progress. undefined without a group. */
  commits: OffsetCommits | undefined;
  readonly #options: PartitionWorkersOptions;
  readonly #works = new Map<string, PartitionWorker>();
  readonly #holds = new Map<PartitionWorker, Set<HoldReason>>();
  #isClosing = false;

  constructor(options: PartitionWorkersOptions) {
    this.#options = options;
  }

  get all(): Iterable<PartitionWorker> {
    return this.#works.values();
  }

  find(place: TopicPartition): PartitionWorker | undefined {
    return this.#works.get(nameOf(place));
  }

  /** Resolves when the start offsets are known and the first records can be processed. */
  async assigned(partitions: readonly TopicPartition[]): Promise<void> {
    const works = new Set(partitions.map((place) => this.#add(place)));
    this.#options.events.emit("assigned", { partitions });
    const begin = await this.#options.consumer.startingPositions(partitions);
    for (const { offset, metadata, ...place } of begin) {
      const work = this.find(place);
      if (work === undefined || !works.has(work)) continue;
      work.begin({ offset, done: decodeOffsetMetadata(offset, metadata) });
      if (metadata !== undefined) {
        work.committed = { offset, metadata: metadata ?? "" };
      }
    }
    await this.#release([...works]);
  }

  /** Resolves when the partitions have no records in progress and their progress is committed. */
  async revoked(partitions: readonly TopicPartition[]): Promise<void> {
    const works = partitions.flatMap((place) => this.find(place) ?? []);
    await this.settle(works, this.#options.handOverMs);
    const error = await this.commits?.now(works);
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
      const work = this.find(place);
      if (work === undefined) continue;
      void work.close();
      this.#options.queue.abandon(work, `${nameOf(place)} was reassigned to another member.`);
    }
    this.#remove(partitions);
  }

  /** Settles all workers. Partitions that are assigned afterwards are not started. */
  async close(timeoutMs: number): Promise<void> {
    this.#isClosing = true;
    await this.settle([...this.all], timeoutMs);
  }

  /** Waits for records in progress and starts no new ones. Aborts their signals at the deadline. */
  async settle(works: readonly PartitionWorker[], timeoutMs: number): Promise<void> {
    const { closeClock, queue, logger } = this.#options;
    await waitAtMost(closeClock, timeoutMs, Promise.all(works.map((work) => work.close())));
    for (const work of works) {
      if (work.inWork === 0) continue;
      const place = `${nameOf(work)} at offset ${work.progress().offset}`;
      logger.warn(
        `listener: ${place} was still being processed after ${timeoutMs} ms, so its signal ` +
          "was aborted. The record will be redelivered. Awaiting close() inside a handler " +
          "blocks until this timeout.",
      );
      queue.abandon(work, `the listener waited for ${timeoutMs} ms.`);
    }
  }

  /**
   * Applies backpressure: pauses a partition while its buffer is full, and resumes it afterwards.
   */
  applyBackpressure(work: PartitionWorker): void {
    const bytesMax = this.#shareBytes;
    if (work.bytes >= bytesMax) this.#hold(work, "is full");
    else if (this.#holds.has(work) && work.bytes < bytesMax / 2) this.#letGo(work, "is full");
  }

  isFull(place: TopicPartition): boolean {
    return (this.find(place)?.bytes ?? 0) >= this.#shareBytes;
  }

  /** Returns how many more bytes a partition may queue. */
  acceptedBytes(place: TopicPartition): number {
    const ownBytes = this.#shareBytes - (this.find(place)?.bytes ?? 0);
    let spareBytes = this.#options.maxBufferedBytes / 8;
    // Only a paused partition can be above its share.
    for (const { bytes } of this.#holds.keys()) {
      if (spareBytes <= ownBytes) break;
      spareBytes -= bytes;
    }
    return Math.max(ownBytes, spareBytes);
  }

  get #shareBytes(): number {
    return this.#options.maxBufferedBytes / 2 / Math.max(1, this.#works.size);
  }

  /** Pauses a partition whose next records cannot be read, and retries it after a delay. */
  backOff(work: PartitionWorker, restMs: number, error: string): void {
    work.fetchError = error;
    this.#hold(work, "is in trouble");
    this.#options.clock.schedule(restMs, () => {
      work.fetchError = undefined;
      this.#letGo(work, "is in trouble");
    });
  }

  /** Restarts a partition at an offset, after log truncation replaced records that were read. */
  restartAt(place: TopicPartition, offset: number): PartitionWorker {
    const old = this.find(place);
    if (old !== undefined) {
      void old.close();
      this.#options.queue.abandon(old, `the log of ${nameOf(place)} was truncated to ${offset}.`);
      this.#holds.delete(old);
    }
    const work = this.#add(place);
    work.begin({ offset, done: [] });
    this.#letGo(work, "begins");
    return work;
  }

  #add(place: TopicPartition): PartitionWorker {
    const work = new PartitionWorker(place, this.#options.ordering);
    work.isPaused = this.#options.isPaused(place);
    if (this.#isClosing) void work.close();
    this.#works.set(nameOf(place), work);
    this.#hold(work, "begins");
    return work;
  }

  /**
   * Starts processing once the group has a committed offset. Otherwise, after a crash, the next
   * member would start at the log end and skip the records that were in progress.
   */
  async #release(works: readonly PartitionWorker[]): Promise<void> {
    const { clock, onFirstCommitFailed } = this.#options;
    let told: string | undefined;
    for (let open = works; ;) {
      const error = await this.commits?.now(
        open.filter(({ committed }) => committed === undefined),
      );
      open = open.filter((work) => {
        const isReady = this.commits === undefined || work.committed !== undefined;
        if (isReady) this.#letGo(work, "begins");
        return !isReady && !work.isClosed && work.hasBegun;
      });
      if (open.length === 0) return;
      if (error !== undefined && error.message !== told) onFirstCommitFailed(error);
      told = error?.message;
      await clock.after(COMMIT_RETRY_MS);
    }
  }

  #hold(work: PartitionWorker, reason: HoldReason): void {
    const reasons = this.#holds.get(work);
    if (reasons !== undefined) {
      reasons.add(reason);
      return;
    }
    this.#holds.set(work, new Set([reason]));
    this.#options.consumer.pause(work);
  }

  #letGo(work: PartitionWorker, reason: HoldReason): void {
    const reasons = this.#holds.get(work);
    if (reasons?.delete(reason) !== true || reasons.size > 0) return;
    this.#holds.delete(work);
    if (!work.isClosed) this.#options.consumer.resume(work);
  }

  #remove(partitions: readonly TopicPartition[]): void {
    for (const place of partitions) {
      const work = this.find(place);
      if (work !== undefined) this.#holds.delete(work);
      this.#works.delete(nameOf(place));
    }
    this.#options.events.emit("revoked", { partitions });
  }
}

/** The delay before retrying a failed first commit. */
const COMMIT_RETRY_MS = 500;

export function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}
