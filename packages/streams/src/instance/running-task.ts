import type { Consumer, OffsetToCommit, TopicPartition } from "@naru/client";
import { messageOf } from "@naru/runtime";
import type { Store } from "../state/store.ts";
import type { InputRecord } from "../stream-record.ts";
import type { RecordQueue } from "../task/record-queue.ts";
import { Task, type TaskOptions } from "../task/task.ts";
import type { DueCheckpoint } from "./checkpoint-epochs.ts";
import type { InstanceParts } from "./instance-parts.ts";
import { tasksLostError } from "./record-collector.ts";
import { Retries } from "./retries.ts";
import { RunningHorizons } from "./running-horizons.ts";
import { TableWait } from "./table-wait.ts";

/** A task whose stores are restored, and the offsets at which it resumes. */
export interface RestoredTask extends TaskOptions {
  readonly offsets: readonly OffsetToCommit[];
}

interface Input extends TopicPartition {
  readonly queue: RecordQueue;
  readonly serdeRetries: Retries;
  committedOffset: number;
  /** When the task began waiting for this partition, on the monotonic clock. */
  idleSinceMs: number | undefined;
}

/** Connects a task to the consumer: pauses inputs, decides when to process, and tracks offsets. */
export class RunningTask {
  readonly task: Task;
  readonly horizons: RunningHorizons;
  readonly tableWait: TableWait;
  readonly readsRepartition: boolean;
  /** When its caches were last flushed, on the monotonic clock. */
  lastFlushMs = -Infinity;
  /** Whether its caches were flushed for lack of input since its last commit. */
  hasIdleFlush = false;
  readonly #parts: InstanceParts;
  readonly #consumer: Consumer;
  readonly #inputs: readonly Input[];
  /** Set from a wall-clock punctuation to the next record, so that it cannot starve input. */
  #hasPunctuated = false;

  constructor(parts: InstanceParts, consumer: Consumer, restored: RestoredTask) {
    this.#parts = parts;
    this.#consumer = consumer;
    this.task = new Task(parts.host, restored);
    this.readsRepartition = restored.subTopology.sources.some(({ isInternal }) => isInternal);
    this.#inputs = restored.offsets.map(({ topic, partition, offset }) => {
      consumer.seek({ topic, partition, offset });
      return {
        topic,
        partition,
        queue: this.task.queues.get(topic)!,
        serdeRetries: new Retries(parts.kafka, parts.host.settings.taskTimeoutMs),
        committedOffset: offset,
        idleSinceMs: undefined,
      };
    });
    this.horizons = new RunningHorizons(parts, this.task, () =>
      this.#inputs.map((input) => ({
        topic: input.topic,
        partition: input.partition,
        offset: this.#processedOffset(input) ?? input.committedOffset,
        committedOffset: input.committedOffset,
        reachedTime: () => input.queue.reachedTime({ hasMore: consumer.currentLag(input) !== 0 }),
      })),
    );
    this.tableWait = new TableWait({
      inputs: this.#inputs,
      tablesOf: (topic) =>
        parts.host.settings.maxTaskIdleMs < 0 ? [] : parts.layout.flow.tablesOf(topic),
      progressOf: (input) => parts.inputProgress.at(input, consumer.position(input) ?? 0),
      lagOf: (input) => consumer.currentLag(input) ?? 0,
      isFull: (input) => this.#isFull(input),
      nowMs: parts.host.nowMs,
    });
    consumer.resume(...this.#inputs);
  }

  /** Returns the time until the task needs a round of the horizon tracker, or Infinity. */
  get roundDueInMs(): number {
    return this.tableWait.awaited === undefined ? this.horizons.roundDueInMs : 0;
  }

  get hasQueued(): boolean {
    return this.#inputs.some(({ queue }) => queue.size > 0);
  }

  /** Whether the task has unprocessed records, either queued or not yet fetched. */
  get hasBacklog(): boolean {
    return this.#inputs.some(
      (input) => input.queue.size > 0 || (this.#consumer.currentLag(input) ?? 0) > 0,
    );
  }

  /** Whether the task has no records to process, or none before a table has caught up. */
  get isOutOfInput(): boolean {
    return !this.hasBacklog || this.tableWait.awaited !== undefined;
  }

  /** Returns the unprocessed records of each input that has been fetched at least once. */
  lags(): { topic: string; partition: number; lag: number }[] {
    return this.#inputs.flatMap(({ topic, partition, queue }) => {
      const unfetched = this.#consumer.currentLag({ topic, partition });
      return unfetched === undefined
        ? []
        : { topic, partition, lag: unfetched + queue.size + queue.inFlight.length };
    });
  }

  get hasDirtyCache(): boolean {
    return this.task.stores.some(({ dirtyBytes }) => dirtyBytes > 0);
  }

  /** Whether every record that has changed state has also passed the caches and the calls. */
  get isFlushed(): boolean {
    const { hasStateAhead, isIdle, last } = this.task.pipeline;
    return !this.hasDirtyCache && (hasStateAhead ? isIdle : !last.isBusy);
  }

  /** Whether a record was completed since the last commit. */
  get hasAdvanced(): boolean {
    return this.#inputs.some((input) => this.#nextOffset(input) !== input.committedOffset);
  }

  get needsCommit(): boolean {
    const { mayHaveWritten, isCommitRequested } = this.task;
    return mayHaveWritten || isCommitRequested || this.hasDirtyCache || this.hasAdvanced;
  }

  /** Whether the task has nothing to process, flush, commit or checkpoint. */
  get isIdle(): boolean {
    const { pipeline, stores } = this.task;
    if (this.hasBacklog || !pipeline.isIdle || this.needsCommit) return false;
    if (this.horizons.canAdvance) return false;
    return stores.every(({ logged }) => logged.pendingBytes === 0);
  }

  get cachedBytes(): number {
    return this.task.stores.reduce((sum, store) => sum + cachedBytesOf(store), 0);
  }

  get committedOffsets(): OffsetToCommit[] {
    return this.#inputs.map(({ topic, partition, committedOffset: offset }) => ({
      topic,
      partition,
      offset,
    }));
  }

  /** Queues the records of one poll, which all belong to one partition. */
  async add(records: readonly InputRecord[]): Promise<void> {
    const input = this.#inputs.find(({ topic }) => topic === records[0]!.topic)!;
    input.idleSinceMs = undefined;
    let prepared: readonly InputRecord[];
    try {
      prepared = await input.queue.reader.prepare(records);
    } catch (error) {
      // None of the records was processed, so they can be fetched again without a rollback.
      this.#consumer.seek({
        topic: input.topic,
        partition: input.partition,
        offset: records[0]!.offset,
      });
      return input.serdeRetries.backOff(error, messageOf(error));
    }
    input.serdeRetries.onSuccess();
    this.task.add(input.topic, prepared);
    this.tableWait.onAdded(input.queue, records.at(-1)!.offset + 1);
    if (this.#isFull(input)) this.#consumer.pause(input);
  }

  /**
   * Processes records until the time slice ends or input runs out. Returns false if none was ready.
   */
  process(): boolean {
    const { task } = this;
    const { pipeline } = task;
    if (!this.#hasPunctuated)
      this.#hasPunctuated = pipeline.advanceWallClock(this.#parts.host.nowMs());

    const paused = this.#inputs.filter((input) => this.#isFull(input));
    let hasInput = this.#mayProcess();
    let hasWorked = false;
    do {
      if (!pipeline.step()) {
        this.#hasPunctuated = false;
        const queue = this.tableWait.choose(hasInput ? task.nextQueue : undefined);
        if (queue === undefined || task.process(queue) === undefined) break;
        if (queue.size === 0) hasInput = this.#mayProcess();
      }
      hasWorked = true;
    } while (!this.#parts.timeSlicer.isSpent());

    if (hasWorked) this.horizons.onRecords();
    if (paused.length > 0) this.#consumer.resume(...paused.filter((input) => !this.#isFull(input)));
    return hasWorked;
  }

  /** Returns the offsets to commit, with the task's metadata. The caches must be flushed first. */
  offsets(): OffsetToCommit[] {
    this.horizons.updateWriterMarks();
    return this.task.marks.annotate(
      this.#inputs.map((input) => ({
        topic: input.topic,
        partition: input.partition,
        offset: this.#nextOffset(input),
        partitionTime: (input.queue.inFlight[0] ?? input.queue).partitionTime,
      })),
    );
  }

  /** Records that the result of `offsets` was committed. */
  markCommitted(offsets: readonly OffsetToCommit[]): void {
    for (const [at, input] of this.#inputs.entries()) input.committedOffset = offsets[at]!.offset;
    this.task.mayHaveWritten = false;
    this.hasIdleFlush = false;
    this.task.isCommitRequested = false;
  }

  /** The stores that have pending rows and a topic, with the offsets of their checkpoints. */
  get dueCheckpoints(): DueCheckpoint[] {
    return this.#pendingStores
      .filter(({ options }) => this.#parts.layout.topic(options.topic) !== undefined)
      .map((store) => ({ store, offset: this.#checkpointOffset(store) }));
  }

  /** Writes the stores' pending rows to storage. All processed records must be committed first. */
  async checkpoint({ isDue }: { readonly isDue: boolean }): Promise<void> {
    const { layout, timeSlicer, kafka } = this.#parts;
    for (const store of this.#pendingStores) {
      const { topic, partition } = store.options;
      const topicId = layout.topic(topic)?.topicId;
      // A store without a changelog is written at every commit, because it cannot be restored.
      if (!isDue && topicId !== undefined) continue;
      const offset = this.#checkpointOffset(store);
      await timeSlicer.run(
        store.checkpoint({ topicId: topicId ?? "", offsets: { [partition]: offset } }),
      );
      await store.logged.storage.afterCommit?.(kafka.runtime.workers);
    }
  }

  get #pendingStores(): Store[] {
    return this.task.stores.filter(({ logged }) => logged.pendingBytes > 0);
  }

  #checkpointOffset({ options, nextOffset }: Store): number {
    return this.#inputs.find(({ topic }) => topic === options.topic)?.committedOffset ?? nextOffset;
  }

  #nextOffset(input: Input): number {
    const offset = this.#processedOffset(input);
    if (offset === undefined) throw tasksLostError();
    return offset;
  }

  /** Returns undefined if the partition is no longer assigned. */
  #processedOffset(input: Input): number | undefined {
    const position = this.#consumer.position(input);
    if (position === undefined) return undefined;
    return input.queue.inFlight[0]?.offset ?? input.queue.firstOffset ?? position;
  }

  #isFull({ queue }: Pick<Input, "queue">): boolean {
    return queue.size > this.#parts.host.settings.bufferedRecordsPerPartition;
  }

  /**
   * Task idling (KIP-695): waits for an empty partition, which may still deliver an older record.
   */
  #mayProcess(): boolean {
    const { maxTaskIdleMs } = this.#parts.host.settings;
    if (!this.hasQueued || maxTaskIdleMs < 0) return this.hasQueued;
    const nowMs = this.#parts.kafka.runtime.clock.monotonicMs();
    const empty = this.#inputs.filter(({ queue }) => queue.size === 0);
    for (const input of empty) input.idleSinceMs ??= nowMs;
    return empty.every(
      (input) =>
        this.#consumer.currentLag(input) === 0 && nowMs >= input.idleSinceMs! + maxTaskIdleMs,
    );
  }
}

/** Returns the size of a store's record cache, with its dirty and its clean entries. */
export function cachedBytesOf({ dirtyBytes, logged }: Store): number {
  return dirtyBytes + logged.cleanBytes;
}
