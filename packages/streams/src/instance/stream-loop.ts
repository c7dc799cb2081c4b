import { messageOf } from "@naru/runtime";
import { codeOf } from "../streams-error.ts";
import { BusyTasks } from "./busy-tasks.ts";
import { CallsAbandonedError, CallWait } from "./call-wait.ts";
import { Committer } from "./committer.ts";
import { HorizonTracker } from "./horizon-tracker.ts";
import type { InstanceParts } from "./instance-parts.ts";
import { LocalTasks } from "./local-tasks.ts";
import type { RecordCollector } from "./record-collector.ts";
import { isRecoverable, Retries, unlessAborted } from "./retries.ts";
import type { RunningTask } from "./running-task.ts";
import { checkTransactionSupport } from "./transaction-support.ts";

/**
 * An empty fetch does not end a poll, but may let an idling task proceed. Poll timeouts therefore
 * start short and grow.
 */
const POLL_MS_MIN = 1;
const WAITING_POLL_MS_MAX = 100;
const IDLE_POLL_MS = 1_000;
/** Time that the old producer gets to flush or abort before it is replaced after an error. */
const ABORT_TIMEOUT_MS = 5_000;

/**
 * The poll, process and commit loop, like Java's `StreamThread`.
 *
 * Every recoverable error is handled the same way. All tasks are suspended, a new producer ends the
 * old producer's transaction, and the tasks are restored from their checkpoints and committed
 * offsets. It therefore does not matter whether a commit without a response succeeded.
 */
export class StreamLoop {
  readonly local: LocalTasks;
  readonly #parts: InstanceParts;
  readonly #collector: RecordCollector;
  readonly #committer: Committer;
  readonly #horizonTracker: HorizonTracker;
  readonly #retries: Retries;
  readonly #stopSignal: AbortSignal;
  readonly #busy = new BusyTasks();
  #onTasksChanged = (): void => {};
  #wakeup = new AbortController();
  /** Whether a poll is waiting for records. Interrupting other polls would starve input. */
  #isWaiting = false;
  #needsRestart = true;
  #hasCheckedTransactions = false;
  /** Whether a record was processed since the last restart. */
  #hasProcessed = false;
  #waitingPollMs = POLL_MS_MIN;
  /** The round-robin position among the tasks. */
  #nextIndex = 0;

  constructor(parts: InstanceParts, collector: RecordCollector, stopSignal: AbortSignal) {
    const wake = (): void => this.#wakeup.abort();
    this.local = new LocalTasks(parts, wake);
    this.#parts = parts;
    this.#collector = collector;

    const callWait = new CallWait({
      slots: parts.host.callSlots,
      localTasks: this.local,
      stopSignal,
      applyAssignment: () => this.#applyAssignment(),
    });
    this.#committer = new Committer(parts, this.local, collector, callWait);
    this.#horizonTracker = new HorizonTracker(parts, {
      local: this.local,
      signal: stopSignal,
      onProgress: () => {
        this.#busy.invalidate();
        wake();
      },
    });
    this.#retries = new Retries(parts.kafka, parts.host.settings.taskTimeoutMs, stopSignal);

    this.#stopSignal = stopSignal;
    stopSignal.addEventListener("abort", wake);
    parts.host.callSlots.onRelease = () => {
      if (this.#isWaiting) wake();
      this.#isWaiting = false;
    };
  }

  /**
   * Runs until stopped, then commits. `onTasksChanged` is called whenever the tasks may have
   * changed.
   */
  async run(onTasksChanged: () => void): Promise<void> {
    this.#onTasksChanged = onTasksChanged;
    while (!this.#stopSignal.aborted) {
      try {
        await this.#prepareTasks();
        await this.#runOnce();
      } catch (error) {
        await this.#recover(error);
      }
    }
    if (this.#needsRestart) return;
    await this.#committer.commit({ isClosing: true }).catch((error: unknown) => {
      if (!isRecoverable(error)) throw error;
      this.#warnOfLastCommit(error);
    });
  }

  /** Commits processed records without waiting for the commit interval. */
  readonly commitEarly = (): void => {
    if (!this.local.running.some(({ needsCommit }) => needsCommit)) return;
    this.#committer.expireInterval();
    this.#busy.invalidate();
    this.#wakeup.abort();
  };

  async #prepareTasks(): Promise<void> {
    if (this.#wakeup.signal.aborted) this.#wakeup = new AbortController();
    if (this.local.interruption !== undefined) throw this.local.interruption;
    if (this.#needsRestart) {
      await unlessAborted(this.#openProducer(), this.#stopSignal);
      this.#needsRestart = false;
      this.#hasProcessed = false;
    }
    await this.#applyAssignment();
  }

  async #openProducer(): Promise<void> {
    const { kafka, host } = this.#parts;
    const opening = this.#collector.open(this.local);
    if (this.#hasCheckedTransactions || !host.settings.isExactlyOnce) return opening;

    await checkTransactionSupport(kafka, this.local.instanceId, opening);
    this.#hasCheckedTransactions = true;
  }

  async #applyAssignment(): Promise<void> {
    await this.local.applyAssignment(() => this.#committer.commit({ isClosing: true }));
    this.#onTasksChanged();
  }

  async #runOnce(): Promise<void> {
    const { running } = this.local;
    const tasks = this.#busy.select(running, {
      monotonicMs: this.#parts.kafka.runtime.clock.monotonicMs(),
      nowMs: this.#parts.host.nowMs(),
    });

    if (this.#committer.needsBuffering(tasks)) return this.#committer.startBuffering();

    const hasProcessed = this.#committer.interval.measure(() => this.#process(tasks));
    this.#hasProcessed ||= hasProcessed && tasks.some(({ hasAdvanced }) => hasAdvanced);
    await this.#maintainCaches(tasks);
    await this.#committer.advanceHorizons(tasks);
    await this.#committer.drain();
    if (this.#committer.dueInMs(tasks) <= 0) {
      await this.#committer.commitDue(tasks);
      // The first commit after an abort may precede the failing records, so it alone is not
      // progress.
      const hasProgress =
        this.#hasProcessed ||
        tasks.every(({ hasBacklog, task }) => !hasBacklog && task.pipeline.isIdle);
      if (hasProgress && this.local.areAllRunning) this.#retries.onSuccess();
    }
    this.#horizonTracker.schedule(tasks);
    if (running.length === 0 && this.local.areAllRunning) this.#retries.onSuccess();
    this.#waitingPollMs = hasProcessed
      ? POLL_MS_MIN
      : Math.min(2 * this.#waitingPollMs, WAITING_POLL_MS_MAX);
    await this.#parts.timeSlicer.pause();
    const hasWork = tasks.some(
      ({ hasQueued, horizons, isFlushed, task: { pipeline } }) =>
        pipeline.canStep ||
        (horizons.isUnfinished && isFlushed) ||
        (hasProcessed && hasQueued && pipeline.acceptsInput),
    );
    await this.#poll(hasWork ? 0 : this.#pollMs(tasks));
  }

  /** Includes the idle tasks only if entries must be evicted. */
  #maintainCaches(busy: readonly RunningTask[]): Promise<void> {
    const isFull = this.#busy.cachedBytes > this.#parts.host.settings.statestoreCacheMaxBytes;
    if (isFull) this.#busy.invalidate();
    return this.#committer.maintainCaches(isFull ? this.local.running : busy);
  }

  /** Processes one time slice. Returns whether any task had a record. */
  #process(tasks: readonly RunningTask[]): boolean {
    let hasProcessed = false;
    for (let remaining = tasks.length; remaining > 0; remaining -= 1) {
      this.#nextIndex = (this.#nextIndex + 1) % tasks.length;
      if (!tasks[this.#nextIndex]!.process()) continue;
      hasProcessed = true;
      if (this.#parts.timeSlicer.isSpent()) return true;
    }
    // The first task takes all free call slots, so the next slice starts with another one.
    if (hasProcessed) this.#nextIndex += 1;
    return hasProcessed;
  }

  #pollMs(tasks: readonly RunningTask[]): number {
    const isWaiting = tasks.some(({ hasQueued, hasDirtyCache }) => hasQueued || hasDirtyCache);
    const punctuateInMs =
      Math.min(
        this.#busy.idlePunctuationMs,
        ...tasks.map(({ task }) => task.pipeline.nextPunctuationMs),
      ) - this.#parts.host.nowMs();
    return Math.ceil(
      Math.min(
        isWaiting ? this.#waitingPollMs : IDLE_POLL_MS,
        punctuateInMs,
        this.#committer.dueInMs(tasks),
      ),
    );
  }

  /** Waits for records, then queues all buffered ones until the time slice ends. */
  async #poll(firstTimeoutMs: number): Promise<void> {
    const { signal } = this.#wakeup;
    const { timeSlicer } = this.#parts;
    try {
      for (let timeoutMs = firstTimeoutMs; ; timeoutMs = 0) {
        this.#isWaiting = timeoutMs > 0;
        const records = await this.local.consumer.poll({ lazy: true, timeoutMs, signal });
        this.#isWaiting = false;
        if (records.length === 0) return;
        const task = this.local.taskOf(records[0]!);
        if (task !== undefined) this.#busy.add(task);
        await task?.add(records);
        if (timeSlicer.isSpent()) return;
      }
    } catch (error) {
      if (!signal.aborted || error !== signal.reason) throw error;
    }
  }

  async #recover(error: unknown): Promise<void> {
    const { applicationId, isExactlyOnce } = this.#parts.host.settings;
    const code = codeOf(error);
    if (code === "INCONSISTENT_GROUP_PROTOCOL") {
      return this.#retries.backOff(
        error,
        `group ${applicationId} has incompatible members, such as Java Kafka Streams ` +
          "instances, which stay in the group for 45 s after closing. This instance waits " +
          "until they have left.",
      );
    }
    if (isRecoverable(error)) return this.#rollBack(error);

    try {
      // A record that failed to deserialize changed no state, so earlier records can be committed.
      if (code === "DESERIALIZATION_FAILED") {
        for (const task of this.local.running)
          await this.#committer.flush(task, { awaitsCalls: true });
        await this.#committer.commit({ isClosing: true });
      } else if (!isExactlyOnce && !this.#needsRestart) await this.#collector.flushResults();
    } catch (cause) {
      this.#warnOfLastCommit(cause);
    }
    throw error;
  }

  async #rollBack(error: unknown): Promise<void> {
    const causes = [messageOf(error), this.#committer.abandonTransaction() ?? []].flat();
    const warning = `${causes.join(" ")} The tasks roll back to their last commit.`;

    this.#needsRestart = true;
    await this.local.suspend();
    await this.#collector.close(ABORT_TIMEOUT_MS);

    // Failing calls have their own timeout, which ends in the exception handler.
    if (error instanceof CallsAbandonedError) this.#parts.host.logger.warn(`streams: ${warning}`);
    else await this.#retries.backOff(error, warning);
  }

  #warnOfLastCommit(error: unknown): void {
    this.#parts.host.logger.warn(
      "streams: the last records were not committed and will be reprocessed at the next " +
        `start. ${messageOf(error)}`,
    );
  }
}
