import { interleave, type WaitingSteps } from "../state/steps.ts";
import type { CallWait } from "./call-wait.ts";
import { updateEpochs } from "./checkpoint-epochs.ts";
import { CommitInterval } from "./commit-interval.ts";
import {
  CHECKPOINT_INTERVAL_MS,
  checkpointSpacingMs,
  hasSlowScans,
  PENDING_BYTES_MAX,
  type InstanceParts,
} from "./instance-parts.ts";
import type { LocalTasks } from "./local-tasks.ts";
import type { RecordCollector } from "./record-collector.ts";
import { cachedBytesOf, type RunningTask } from "./running-task.ts";

/**
 * Minimum interval between cache flushes of a task that reads a repartition topic, while other
 * tasks have a backlog and so will send it more records.
 */
const BUSY_FLUSH_INTERVAL_MS = 1_000;
/** Minimum interval between the early commits that follow the cache flushes of idle tasks. */
const EARLY_COMMIT_INTERVAL_MS = 1_000;
/** Maximum fraction of time spent on early commits, while another task has a backlog. */
const EARLY_COMMIT_SHARE_MAX = 0.01;
/** Maximum fraction of time spent on checkpoints, unless memory pressure forces them. */
const CHECKPOINT_SHARE_MAX = 0.1;
/** The end of a backlog can close more windows than one transaction has time for. */
const ADVANCE_MS_MAX = 3_000;
/** Buffered records of this size make a commit due. */
const BUFFER_COMMIT_BYTES = 8 * 1024 * 1024;
/** Buffered records of this size are sent, even if the commit still waits for calls. */
const BUFFER_BYTES_MAX = 32 * 1024 * 1024;

/**
 * Decides when to flush the record cache and when to commit. Correctness depends on this order:
 *
 *   1. complete the records that have changed state, flush the caches, and advance the horizons
 *   2. wait until all records are acknowledged
 *   3. commit the offsets, within the transaction for exactly-once
 *   4. commit each store's rows together with its changelog offset and leader epoch
 *
 * Step 1 can wait for `mapValuesAsync` calls throughout an outage. A transaction's timeout starts
 * with its first record, so an instance with such calls buffers its records until step 2. So does
 * an instance whose transaction has timed out.
 *
 * With at-least-once, a crash between a flush and its commit applies the flushed records twice.
 * Unlike Java, Naru flushes a task that has no more input, so that task also commits early.
 */
export class Committer {
  readonly interval: CommitInterval;
  readonly #parts: InstanceParts;
  readonly #localTasks: LocalTasks;
  readonly #collector: RecordCollector;
  readonly #callWait: CallWait | undefined;
  #buffersRecords = false;
  /** When the first record since the last commit was sent, which starts a transaction. */
  #firstSendAtMs: number | undefined;
  #lastCommitMs: number;
  #lastEarlyCommit = { endMs: -Infinity, durationMs: 0 };
  /** Early commits leave the schedule of full commits, and so of checkpoints, unchanged. */
  #hasCommittedEarly = false;
  #checkpointDueMs: number;
  /** A checkpoint of many rows delays the next one beyond `#checkpointDueMs`, until this time. */
  #spacingEndMs = -Infinity;

  constructor(
    parts: InstanceParts,
    local: LocalTasks,
    collector: RecordCollector,
    callWait?: CallWait,
  ) {
    this.interval = new CommitInterval(parts);
    this.#callWait = callWait;
    this.#parts = parts;
    this.#localTasks = local;
    this.#collector = collector;
    this.#lastCommitMs = this.#nowMs;
    this.#checkpointDueMs = this.#nowMs + CHECKPOINT_INTERVAL_MS;
  }

  /** Returns the time until the next commit: 0 or less if it is due, Infinity if none is needed. */
  dueInMs(tasks: readonly RunningTask[]): number {
    return Math.min(this.#earlyCommitDueInMs(tasks), this.#fullCommitDueInMs(tasks));
  }

  #earlyCommitDueInMs(tasks: readonly RunningTask[]): number {
    if (!tasks.some((task) => task.hasIdleFlush && canCommitEarly(task))) return Infinity;

    const { endMs, durationMs } = this.#lastEarlyCommit;
    const delaysBacklog = tasks.some((task) => task.hasBacklog && !canCommitEarly(task));
    const pauseMs = delaysBacklog ? durationMs / EARLY_COMMIT_SHARE_MAX : 0;
    return endMs + Math.max(EARLY_COMMIT_INTERVAL_MS, pauseMs) - this.#nowMs;
  }

  #fullCommitDueInMs(tasks: readonly RunningTask[]): number {
    const pendingBytes = pendingBytesOf(tasks);
    if (pendingBytes > PENDING_BYTES_MAX || tasks.some(({ task }) => task.isCommitRequested))
      return 0;
    if (tasks.some(holdsFullReadAhead)) return 0;
    if (this.#hasCommittedEarly || tasks.some(({ needsCommit }) => needsCommit)) {
      if (this.#collector.outboxBytes > BUFFER_COMMIT_BYTES) return 0;
      return this.interval.dueAtMs(this.#lastCommitMs, tasks) - this.#nowMs;
    }
    return pendingBytes > 0 ? this.#checkpointDueInMs(tasks) : Infinity;
  }

  #checkpointDueInMs(tasks: readonly RunningTask[]): number {
    const isSpaced = !hasSlowScans(tasks.flatMap(({ task }) => task.stores));
    return Math.max(this.#checkpointDueMs, isSpaced ? this.#spacingEndMs : -Infinity) - this.#nowMs;
  }

  /** Returns whether `startBuffering` must be called before these tasks process records. */
  needsBuffering(tasks: readonly RunningTask[]): boolean {
    if (this.#buffersRecords || !this.#parts.host.settings.isExactlyOnce) return false;
    return tasks.some(({ task }) => task.pipeline.hasStateAhead);
  }

  /** Also commits, because other tasks may have started a transaction. */
  async startBuffering(): Promise<void> {
    this.#buffersRecords = true;
    await this.commit({ isClosing: false });
  }

  /** Sends the records that the tasks have produced, unless they are buffered until the commit. */
  async drain(): Promise<void> {
    if (this.#firstSendAtMs === undefined) {
      const { outboxBytes } = this.#collector;
      if (this.#buffersRecords && outboxBytes <= BUFFER_BYTES_MAX) return;
      if (outboxBytes > 0) this.#firstSendAtMs = this.#nowMs;
    }
    await this.#collector.drain();
  }

  /** Called before a rollback. Returns an explanation if the transaction outlasted its timeout. */
  abandonTransaction(): string | undefined {
    const { timeoutMs } = this.#parts.transactionLimits;
    const openMs = Math.round(this.#nowMs - (this.#firstSendAtMs ?? Infinity));
    this.#firstSendAtMs = undefined;
    this.interval.reset();
    if (openMs < timeoutMs || !this.#parts.host.settings.isExactlyOnce) return undefined;

    const text = `The transaction was open for ${openMs} ms, and producer.transactionTimeoutMs is ${timeoutMs}.`;
    if (!this.#buffersRecords) {
      // Slow processing would outlast the timeout again on every retry.
      this.#buffersRecords = true;
      return text;
    }
    const nodes = this.#localTasks.running
      .flatMap(({ task: { pipeline } }) => (pipeline.hasStateAhead ? pipeline.stages : []))
      .flatMap(({ mappers }) => mappers.map(({ node }) => node));
    if (nodes.length === 0) return `${text} Increase the timeout.`;
    return (
      `${text} Its records were too large to buffer until the mapValuesAsync ` +
      `calls of ${[...new Set(nodes)].join(", ")} completed. Increase the timeout or ` +
      "concurrency, or put repartition() before the calls."
    );
  }

  expireInterval(): void {
    this.#lastCommitMs = -Infinity;
  }

  /** Runs the commit that `dueInMs` reported. */
  async commitDue(tasks: readonly RunningTask[]): Promise<void> {
    if (this.#fullCommitDueInMs(tasks) <= 0) return this.commit({ isClosing: false });

    const startMs = this.#nowMs;
    await this.#commitOffsets(this.#localTasks.running.filter(canCommitEarly));
    this.#lastEarlyCommit = { endMs: this.#nowMs, durationMs: this.#nowMs - startMs };
    this.#hasCommittedEarly = true;
  }

  /**
   * Commits all running tasks, which share one transaction. `isClosing` means that some are about
   * to close, and forces a checkpoint.
   */
  async commit({ isClosing }: { readonly isClosing: boolean }): Promise<void> {
    const tasks = this.#localTasks.running;
    const { commitIntervalMs } = this.#parts.host.settings;
    const commitGapMs = Math.min(this.#nowMs - this.#lastCommitMs, commitIntervalMs);
    const hasCommitted = await this.#commitOffsets(tasks);
    if (hasCommitted || this.#hasCommittedEarly) this.#lastCommitMs = this.#nowMs;
    this.#hasCommittedEarly = false;

    const isDue =
      isClosing || pendingBytesOf(tasks) > PENDING_BYTES_MAX || this.#checkpointDueInMs(tasks) <= 0;
    const startMs = this.#nowMs;
    // Stores without a changelog come first, because a crash during the lookup would lose rows.
    for (const task of tasks) await task.checkpoint({ isDue: false });
    if (!isDue) return;

    const spacingMs = checkpointSpacingMs(tasks.flatMap(({ task }) => task.stores));
    await updateEpochs(
      this.#parts,
      tasks.flatMap(({ dueCheckpoints }) => dueCheckpoints),
    );
    for (const task of tasks) await task.checkpoint({ isDue: true });

    const intervalMs = Math.max(
      CHECKPOINT_INTERVAL_MS,
      (this.#nowMs - startMs) / CHECKPOINT_SHARE_MAX,
    );
    this.#checkpointDueMs = this.#nowMs + intervalMs;
    // A due checkpoint still waits for a commit, which probably takes as long as this one did.
    this.#spacingEndMs = startMs + spacingMs - commitGapMs;
  }

  /** Flushes the tasks and commits their offsets. Returns false if none had changed. */
  async #commitOffsets(tasks: readonly RunningTask[]): Promise<boolean> {
    const flush = (some: readonly RunningTask[], awaitsCalls: boolean): Promise<void> =>
      this.#run(interleave(some.map((each) => this.#flushSteps(each, { awaitsCalls }))));
    const awaiting = tasks.filter(({ task }) => task.pipeline.hasStateAhead);
    const others = tasks.filter(({ task }) => !task.pipeline.hasStateAhead);
    await this.interval.measureFlush(others, () => flush(others, false));
    await flush(awaiting, true);
    await this.#advance(tasks);

    const changed = tasks
      .filter(({ needsCommit }) => needsCommit)
      .map((task) => ({ task, offsets: task.offsets() }));
    if (changed.length === 0) return false;

    await this.#collector.commit(
      changed.flatMap(({ offsets }) => offsets),
      this.#localTasks.consumer,
    );
    this.#firstSendAtMs = undefined;
    this.interval.reset();
    for (const { task, offsets } of changed) task.markCommitted(offsets);
    this.#parts.host.metrics["commit-total"] += 1;
    return true;
  }

  /**
   * Flushes the tasks that have no backlog, and evicts entries until the cache is within its limit.
   */
  async maintainCaches(tasks: readonly RunningTask[]): Promise<void> {
    const idle = tasks.filter(
      ({ isOutOfInput, task }) => isOutOfInput && task.pipeline.acceptsInput,
    );
    for (const task of idle.filter(({ hasDirtyCache }) => hasDirtyCache)) {
      const expectsMore = task.readsRepartition && idle.length < tasks.length;
      if (expectsMore && this.#nowMs < task.lastFlushMs + BUSY_FLUSH_INTERVAL_MS) continue;

      await this.flush(task, { awaitsCalls: false });
      task.hasIdleFlush = this.#parts.host.settings.commitsEarly;
    }

    const stores = tasks.flatMap(({ task }) => task.stores);
    while (
      stores.reduce((sum, store) => sum + cachedBytesOf(store), 0) >
      this.#parts.host.settings.statestoreCacheMaxBytes
    ) {
      const largest = stores.reduce((a, b) => (cachedBytesOf(a) >= cachedBytesOf(b) ? a : b));
      const { pipeline } = tasks.find(({ task }) => task.stores.includes(largest))!.task;
      // Evict clean entries first, a quarter of the store's cache at a time.
      const steps =
        largest.logged.cleanBytes > 0
          ? largest.logged.shrink(cachedBytesOf(largest) * 0.75 - largest.dirtyBytes)
          : pipeline.flushStore(largest);
      await this.#run(steps);
    }
  }

  /** Advances the horizons of the tasks that need no flush. The others advance in their commit. */
  async advanceHorizons(tasks: readonly RunningTask[]): Promise<void> {
    const ready = tasks.filter((running) => running.isFlushed && running.horizons.canAdvance);
    if (ready.length > 0) await this.#advance(ready);
    if (this.#parts.host.settings.isExactlyOnce) return;

    // The horizons of downstream tasks, on any instance, wait for the commit of a writer.
    for (const running of tasks)
      running.hasIdleFlush ||=
        running.horizons.isWriter && running.isOutOfInput && running.needsCommit;
  }

  /** Flushes a task's caches. `awaitsCalls` also completes the records that are in flight. */
  flush(running: RunningTask, options: { readonly awaitsCalls: boolean }): Promise<void> {
    return this.#run(this.#flushSteps(running, options));
  }

  /** Advances the horizons of flushed tasks, for a limited time. */
  async #advance(tasks: readonly RunningTask[]): Promise<void> {
    const untilMs = this.#nowMs + ADVANCE_MS_MAX;
    const steps = tasks.map(({ horizons }) => horizons.advance(() => this.#nowMs < untilMs));
    await this.#run(interleave(steps));
  }

  *#flushSteps(running: RunningTask, options: { readonly awaitsCalls: boolean }): WaitingSteps {
    const { pipeline } = running.task;
    if (!running.hasDirtyCache && pipeline.isIdle) return;

    yield* pipeline.flush(options);
    running.lastFlushMs = this.#nowMs;
  }

  async #run(steps: WaitingSteps): Promise<void> {
    try {
      await this.#parts.timeSlicer.run(steps, async ({ willWait }) => {
        await this.drain();
        if (willWait) await this.#callWait?.check();
      });
    } finally {
      this.#callWait?.end();
    }
  }

  get #nowMs(): number {
    return this.#parts.kafka.runtime.clock.monotonicMs();
  }
}

/**
 * An early commit neither empties the cache of a backlog nor waits for `mapValuesAsync` calls. It
 * includes idle tasks without a cache, which would otherwise repeat their repartitioned records.
 * A store without a changelog is written after each commit, and a crash can lose that write.
 */
function canCommitEarly(running: RunningTask): boolean {
  const { pipeline, stores } = running.task;
  if (stores.some(({ options }) => options.spec.logging === false)) return false;
  if (pipeline.hasStateAhead && (running.hasDirtyCache || !pipeline.isIdle)) return false;
  return running.needsCommit && (running.hasIdleFlush || running.isOutOfInput);
}

function holdsFullReadAhead(running: RunningTask): boolean {
  const { pipeline } = running.task;
  return pipeline.isReadAheadFull && (running.hasDirtyCache || !pipeline.isIdle);
}

function pendingBytesOf(tasks: readonly RunningTask[]): number {
  return tasks
    .flatMap(({ task }) => task.stores)
    .reduce((sum, { logged }) => sum + logged.pendingBytes, 0);
}
