import type { Consumer, TopicPartition } from "@naru/client";
import type { Clock, Logger, Timer } from "@naru/runtime";
import type { Emitter, ListenerEvents } from "../events.ts";
import { decodeNote } from "./offset-note.ts";
import type { OffsetCommits } from "./offset-commits.ts";
import { PartitionWork, type Ordering } from "./partition-work.ts";
import type { WorkQueue } from "./work-queue.ts";

export interface AssignedWorksOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly consumer: Consumer;
  readonly queue: WorkQueue;
  readonly events: Emitter<ListenerEvents>;
  readonly ordering: Ordering;
  /** Over all partitions: each has its part. */
  readonly maxBufferedBytes: number;
  /** How long the group waits for records that are in work, when their partition moves. */
  readonly handOverMs: number;
  readonly isPaused: (place: TopicPartition) => boolean;
  /** The first commit of partitions has failed, for a reason other than the last time. */
  readonly onFirstCommitFailed: (error: Error) => void;
}

/** Why no more records of a partition are asked for. */
type HoldReason = "begins" | "is full" | "is in trouble";

/** The partitions that a member has now: they come, begin, are held up when full, and go. */
export class AssignedWorks {
  /** Commits how far they are done; nobody does without a group. */
  commits: OffsetCommits | undefined;
  readonly #options: AssignedWorksOptions;
  readonly #works = new Map<string, PartitionWork>();
  readonly #holds = new Map<PartitionWork, Set<HoldReason>>();
  #isClosing = false;

  constructor(options: AssignedWorksOptions) {
    this.#options = options;
  }

  get all(): Iterable<PartitionWork> {
    return this.#works.values();
  }

  find(place: TopicPartition): PartitionWork | undefined {
    return this.#works.get(nameOf(place));
  }

  /** Resolves when it is known where they begin, and their first records may be worked on. */
  async assigned(partitions: readonly TopicPartition[]): Promise<void> {
    const works = partitions.map((place) => this.#add(place));
    this.#options.events.emit("assigned", { partitions });
    const begin = await this.#options.consumer.startingPositions(partitions);
    for (const { offset, metadata, ...place } of begin) {
      const work = this.find(place);
      if (work === undefined || !works.includes(work)) continue;
      work.begin({ offset, done: decodeNote(offset, metadata) });
      if (metadata !== undefined) {
        work.committed = { offset, metadata: metadata ?? "" };
      }
    }
    await this.#release(works);
  }

  /** Resolves when nothing of them is in work any more, and how far they are done is committed. */
  async revoked(partitions: readonly TopicPartition[]): Promise<void> {
    const works = partitions.flatMap((place) => this.find(place) ?? []);
    await this.settle(works, this.#options.handOverMs);
    const error = await this.commits?.now(works);
    if (error !== undefined) {
      this.#options.logger.warn(
        `listener: offsets were not committed before partitions were given back. ` +
          `Their last records come again. ${error.message}`,
      );
    }
    this.#remove(partitions);
  }

  /** Another member has them already: what handlers still do here is done a second time there. */
  lost(partitions: readonly TopicPartition[]): void {
    for (const place of partitions) {
      const work = this.find(place);
      if (work === undefined) continue;
      void work.close();
      this.#options.queue.abandon(work, `${nameOf(place)} is another member's now.`);
    }
    this.#remove(partitions);
  }

  /** As `settle`, for all. Partitions that still come are not begun: others will have them soon. */
  async close(timeoutMs: number): Promise<void> {
    this.#isClosing = true;
    await this.settle([...this.all], timeoutMs);
  }

  /** Waits for what is in work; at the deadline its signals abort. Nothing new is started. */
  async settle(works: readonly PartitionWork[], timeoutMs: number): Promise<void> {
    const { clock, queue, logger } = this.#options;
    let timer: Timer | undefined;
    const isLate = new Promise<void>((resolve) => {
      timer = clock.schedule(timeoutMs, resolve);
    });
    await Promise.race([Promise.all(works.map((work) => work.close())), isLate]);
    timer?.cancel();
    for (const work of works) {
      if (work.inWork === 0) continue;
      const place = `${nameOf(work)} at offset ${work.progress().offset}`;
      logger.warn(
        `listener: ${place} was still in work after ${timeoutMs} ms, and its signal aborts. ` +
          `It comes again. A handler that awaits close() waits for itself.`,
      );
      queue.abandon(work, `the listener waited for ${timeoutMs} ms.`);
    }
  }

  /** Asks for no more records of a partition that has enough, until it has room again. */
  regulate(work: PartitionWork): void {
    const bytesMax = this.#options.maxBufferedBytes / Math.max(1, this.#works.size);
    if (work.bytes >= bytesMax) this.#hold(work, "is full");
    else if (this.#holds.has(work) && work.bytes < bytesMax / 2) this.#letGo(work, "is full");
  }

  /** Its next records cannot be read now: others go on, and it is tried again after a while. */
  rest(work: PartitionWork, restMs: number): void {
    this.#hold(work, "is in trouble");
    this.#options.clock.schedule(restMs, () => this.#letGo(work, "is in trouble"));
  }

  /**
   * The log was cut, and other records stand where some were read already: work begins anew there.
   */
  beginAnew(place: TopicPartition, offset: number): PartitionWork {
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

  #add(place: TopicPartition): PartitionWork {
    const work = new PartitionWork(place, this.#options.ordering);
    work.isPaused = this.#options.isPaused(place);
    if (this.#isClosing) void work.close();
    this.#works.set(nameOf(place), work);
    this.#hold(work, "begins");
    return work;
  }

  /**
   * Lets records in once the group has an offset: else whoever comes after a crash would begin at
   * the end, and skip those that were in work.
   */
  async #release(works: readonly PartitionWork[]): Promise<void> {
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
      await clock.after(COMMIT_AGAIN_MS);
    }
  }

  #hold(work: PartitionWork, reason: HoldReason): void {
    const reasons = this.#holds.get(work);
    if (reasons !== undefined) {
      reasons.add(reason);
      return;
    }
    this.#holds.set(work, new Set([reason]));
    this.#options.consumer.pause(work);
  }

  #letGo(work: PartitionWork, reason: HoldReason): void {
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

/** How soon a first commit that has failed is tried again. */
const COMMIT_AGAIN_MS = 500;

export function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}
