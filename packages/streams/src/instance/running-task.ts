import type { Consumer, OffsetToCommit, TopicPartition } from "@naru/client";
import { messageOf } from "@naru/runtime";
import type { InputRecord } from "../stream-record.ts";
import type { RecordQueue } from "../task/record-queue.ts";
import { Task, type TaskOptions } from "../task/task.ts";
import type { InstanceParts } from "./instance-parts.ts";
import { tasksLost } from "./record-collector.ts";
import { Retries } from "./retries.ts";

/** A task whose stores are restored, and the offsets at which it goes on. */
export interface RestoredTask extends TaskOptions {
  readonly offsets: readonly OffsetToCommit[];
}

interface Input extends TopicPartition {
  readonly queue: RecordQueue;
  readonly serdeRetries: Retries;
  committedOffset: number;
  /** Since when the task waits for this partition, on the monotonic clock. */
  idleSinceMs: number | undefined;
}

/** Connects a task with the consumer: which partitions are read, when it may go on, its offsets. */
export class RunningTask {
  readonly task: Task;
  readonly readsRepartition: boolean;
  /** When its caches were flushed last, on the monotonic clock. */
  flushedMs = -Infinity;
  readonly #parts: InstanceParts;
  readonly #consumer: Consumer;
  readonly #inputs: readonly Input[];
  /** Whether it may have written without moving an offset, as a processor's `init` can. */
  #isTouched = true;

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
    consumer.resume(...this.#inputs);
  }

  get hasQueued(): boolean {
    return this.#inputs.some(({ queue }) => queue.size > 0);
  }

  /** Whether records wait for it, here or on the broker. */
  get hasBacklog(): boolean {
    return this.#inputs.some(
      (input) => input.queue.size > 0 || (this.#consumer.currentLag(input) ?? 0) > 0,
    );
  }

  /** Returns the queued and unfetched records of each input that has been fetched at least once. */
  lags(): { topic: string; partition: number; lag: number }[] {
    return this.#inputs.flatMap(({ topic, partition, queue }) => {
      const unfetched = this.#consumer.currentLag({ topic, partition });
      return unfetched === undefined ? [] : { topic, partition, lag: unfetched + queue.size };
    });
  }

  get hasDirtyCache(): boolean {
    return this.task.stores.some(({ dirtyBytes }) => dirtyBytes > 0);
  }

  get needsCommit(): boolean {
    return (
      this.#isTouched ||
      this.#inputs.some((input) => this.#nextOffset(input) !== input.committedOffset)
    );
  }

  get committedOffsets(): OffsetToCommit[] {
    return this.#inputs.map(({ topic, partition, committedOffset: offset }) => ({
      topic,
      partition,
      offset,
    }));
  }

  /** Takes the records of one poll, which are of one partition. */
  async add(records: readonly InputRecord[]): Promise<void> {
    const input = this.#inputs.find(({ topic }) => topic === records[0]!.topic)!;
    input.idleSinceMs = undefined;
    let prepared: readonly InputRecord[];
    try {
      prepared = await input.queue.reader.prepare(records);
    } catch (error) {
      // Nothing of them was processed, so they are fetched again and no task has to roll back.
      this.#consumer.seek({
        topic: input.topic,
        partition: input.partition,
        offset: records[0]!.offset,
      });
      return input.serdeRetries.wait(error, messageOf(error));
    }
    input.serdeRetries.succeeded();
    this.task.add(input.topic, prepared);
    if (this.#isFull(input)) this.#consumer.pause(input);
  }

  /** Processes until the slice is over or it must wait. Returns whether there was a record. */
  process(): boolean {
    const { task } = this;
    if (task.wallClock.run(task.nowMs())) this.#isTouched = true;
    if (!this.#mayProcess()) return false;
    const paused = this.#inputs.filter((input) => this.#isFull(input));
    for (let queue = task.process(); queue !== undefined; queue = task.process()) {
      if (this.#parts.timeSlicer.isSpent() || (queue.size === 0 && !this.#mayProcess())) break;
    }
    if (paused.length > 0) this.#consumer.resume(...paused.filter((input) => !this.#isFull(input)));
    return true;
  }

  /** The offsets behind all that it has processed, with its marks. Its caches must be empty. */
  offsets(): OffsetToCommit[] {
    return this.task.marks.annotate(
      this.#inputs.map((input) => ({
        topic: input.topic,
        partition: input.partition,
        offset: this.#nextOffset(input),
        partitionTime: input.queue.partitionTime,
      })),
    );
  }

  /** The result of `offsets` was committed. */
  committed(offsets: readonly OffsetToCommit[]): void {
    for (const [at, input] of this.#inputs.entries()) input.committedOffset = offsets[at]!.offset;
    this.#isTouched = false;
    this.task.isCommitRequested = false;
  }

  /** Commits the rows of its stores. All that it has processed must be committed. */
  async checkpoint({ isDue }: { readonly isDue: boolean }): Promise<void> {
    const { layout, timeSlicer, kafka } = this.#parts;
    for (const store of this.task.stores.filter(({ logged }) => logged.pendingBytes > 0)) {
      const { topic, partition } = store.options;
      const topicId = layout.topic(topic)?.topicId;
      // A store without a topic cannot wait: nothing would give its rows back.
      if (!isDue && topicId !== undefined) continue;
      const offset =
        this.#inputs.find((input) => input.topic === topic)?.committedOffset ?? store.nextOffset;
      await timeSlicer.run(
        store.checkpoint({ topicId: topicId ?? "", offsets: { [partition]: offset } }),
      );
      await store.logged.storage.afterCommit?.(kafka.runtime.workers);
    }
  }

  #nextOffset(input: Input): number {
    const position = this.#consumer.position(input);
    if (position === undefined) throw tasksLost();
    return input.queue.firstOffset ?? position;
  }

  #isFull({ queue }: Input): boolean {
    return queue.size > this.#parts.host.settings.bufferedRecordsPerPartition;
  }

  /** KIP-695: an empty partition may still bring an older record, so it is waited for. */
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
