/**
 * A task is a pipeline of stages, which `mapValuesAsync` separates. Most tasks have only one.
 *
 *   input ─> stage 1: the nodes above the calls ─> inbox ─> stage 0: all other nodes ─> producer
 *
 * Everything that one step passes to later stages forms a batch: the results of calls, records that
 * bypass the calls, punctuations, errors and changelog records. Batches run in order, each when all
 * its calls have settled. Every node therefore receives the same sequence as with `mapValues`, and
 * only the last stage writes to Kafka.
 */
import type { Horizon } from "../state/horizon.ts";
import type { Steps } from "../state/steps.ts";
import type { Store } from "../state/store.ts";
import type { OutputRecord } from "../stream-record.ts";
import { DeferredWork } from "./deferred-work.ts";
import { Punctuations } from "./punctuations.ts";
import type { ReadAhead } from "./read-ahead.ts";

/** Bounds the records that wait behind a call without making one, such as updates of a table. */
const INBOX_BATCH_COUNT_MAX = 10_000;
const STEP_CHANGELOG_COUNT_MAX = 256;

interface Batch {
  readonly streamTime: number;
  readonly works: (() => void)[];
  /** The operator of each call in the batch. */
  readonly calls: AsyncOperator[];
  unsettledCount: number;
}

/** An operator that applies backpressure to its stage. */
interface AsyncOperator {
  readonly node: string;
  readonly concurrency: number;
  readonly readAhead: ReadAhead;
  readonly isFull: boolean;
  /** The number of its calls whose batches have not run. */
  heldCount: number;
  /** Reports the number of updates in the stage's record caches. */
  setCachedCount(count: number): void;
}

export class Stage {
  readonly next: Stage | undefined;
  readonly agenda = new DeferredWork();
  readonly streamClock = new Punctuations();
  readonly wallClock = new Punctuations();
  readonly stores = new Set<Store>();
  readonly mappers: AsyncOperator[] = [];
  /** The highest timestamp among the input records that have reached this stage. */
  streamTime: number;
  /** Limits the stream time of punctuators. */
  horizon: Horizon | undefined;
  /** The work that an advance of a horizon has made due. */
  readonly #dueWork: (() => void)[] = [];
  /** Set while wall-clock punctuators are due. */
  #punctuationMs: number | undefined;
  readonly #inbox: Batch[] = [];
  #output: Batch | undefined;
  #cacheFlush: Steps | undefined;
  /**
   * Changelog records wait for the agenda. With at-least-once, a crash could otherwise persist the
   * state that marks a record as handled, but lose its results.
   */
  #changelog: OutputRecord[] = [];
  #releasedCount = 0;
  readonly #release: (record: OutputRecord) => void;

  constructor(next: Stage | undefined, streamTime: number, send: (record: OutputRecord) => void) {
    this.next = next;
    this.streamTime = streamTime;
    this.#release = next === undefined ? send : this.route(next, next.log);
  }

  /** Whether the stage has work that precedes its next record. */
  get isBusy(): boolean {
    return (
      !this.agenda.isEmpty ||
      this.#changelog.length > 0 ||
      this.#cacheFlush !== undefined ||
      this.#dueWork.length > 0 ||
      this.#punctuationMs !== undefined
    );
  }

  get isFlushing(): boolean {
    return this.#cacheFlush !== undefined;
  }

  get isIdle(): boolean {
    return !this.isBusy && this.#inbox.length === 0;
  }

  get isBlocked(): boolean {
    if (this.next === undefined) return false;
    return (
      this.next.#inbox.length >= INBOX_BATCH_COUNT_MAX || this.mappers.some(({ isFull }) => isFull)
    );
  }

  get canStep(): boolean {
    const hasBatch = this.#inbox.length > 0 && this.#inbox[0]!.unsettledCount === 0;
    return (hasBatch || this.isBusy) && !this.isBlocked;
  }

  /** The batch that the current step passes to the next stage. */
  get output(): Batch {
    return (this.#output ??= {
      streamTime: this.streamTime,
      works: [],
      calls: [],
      unsettledCount: 0,
    });
  }

  readonly log = (record: OutputRecord): void => void this.#changelog.push(record);

  /** Returns a function for this stage that runs `work` in `target`, the same or a later stage. */
  route<Value>(target: Stage, work: (value: Value) => void): (value: Value) => void {
    if (target === this) return work;
    const runInNextStage = this.next!.route(target, work);
    return this.agenda.ordered((value) => void this.output.works.push(() => runInNextStage(value)));
  }

  /** Returns whether a wall-clock punctuator is due. A later step calls it. */
  advanceWallClock(nowMs: number): boolean {
    if (this.wallClock.nextTime <= nowMs) this.#punctuationMs = nowMs;
    return this.#punctuationMs !== undefined;
  }

  /** The stream time of punctuators. */
  get punctuationTime(): number {
    return Math.min(this.streamTime, this.horizon?.time ?? Infinity);
  }

  punctuateByStreamTime(): void {
    this.streamClock.run(this.punctuationTime);
  }

  /** Makes a later step run `work`, before the stage's next record. */
  runNext(work: () => void): void {
    this.#dueWork.push(work);
  }

  /** Starts to flush a store's cache. The stage must not be busy. */
  startFlush(store: Store): void {
    this.#cacheFlush = store.flush();
  }

  /** Runs one step. Requires `canStep`. */
  step(): void {
    if (!this.agenda.isEmpty) this.agenda.step();
    else if (this.#changelog.length === 0) this.#startWork();
    this.endStep();
  }

  /** Passes on the output of a step. */
  endStep(): void {
    if (this.#changelog.length > 0 && this.agenda.isEmpty) this.#releaseChangelog();
    if (this.next === undefined) return;

    if (this.#output !== undefined) this.next.#inbox.push(this.#output);
    this.#output = undefined;

    // Each cached update may become a call for which a commit waits.
    let cachedCount = 0;
    for (const store of this.stores) {
      cachedCount += store.dirtyCount;
      if (this.mappers.some(({ concurrency }) => store.dirtyCount > concurrency))
        this.#cacheFlush ??= store.flush();
    }
    for (const mapper of this.mappers) mapper.setCachedCount(cachedCount);
  }

  #startWork(): void {
    if (this.#cacheFlush !== undefined) {
      if (this.#cacheFlush.next().done === true) this.#cacheFlush = undefined;
      else for (const { readAhead } of this.mappers) readAhead.recordFlushedUpdate();
    } else if (this.#dueWork.length > 0) {
      this.#dueWork.shift()!();
    } else if (this.#punctuationMs !== undefined) {
      const nowMs = this.#punctuationMs;
      this.#punctuationMs = undefined;
      this.wallClock.run(nowMs);
    } else {
      const { streamTime, works, calls } = this.#inbox.shift()!;
      this.streamTime = streamTime;
      for (const mapper of calls) mapper.heldCount -= 1;
      for (const work of works) work();
    }
  }

  #releaseChangelog(): void {
    const records = this.#changelog;
    const end = Math.min(records.length, this.#releasedCount + STEP_CHANGELOG_COUNT_MAX);
    while (this.#releasedCount < end) this.#release(records[this.#releasedCount++]!);
    if (end < records.length) return;

    this.#changelog = [];
    this.#releasedCount = 0;
  }
}
