import type { Consumer, Kafka, ListedOffset, TopicPartition } from "@naru/client";
import { clusterBehind, readerBehind } from "@naru/client/parts";
import type { Checkpoint, SpillFile } from "../state/storage.ts";
import type { Store } from "../state/store.ts";
import type { InputRecord } from "../stream-record.ts";
import { TaskErrorHandler } from "../task/error-handler.ts";
import { SourceReader } from "../task/source-reader.ts";
import { zeroMetrics } from "../task/task-host.ts";
import { BulkLoad } from "./bulk-load.ts";
import { findTruncation } from "./checkpoint-epochs.ts";
import {
  checkpointSpacingMs,
  hasSlowScans,
  PENDING_BYTES_MAX,
  type InstanceParts,
} from "./instance-parts.ts";
import { migrateStore } from "./migrate-store.ts";
import { unlessAborted } from "./retries.ts";

/** Polls start short, because a transaction marker advances the position without ending a poll. */
const POLL_MS_MIN = 2;
const POLL_MS_MAX = 200;
const REPORT_INTERVAL_MS = 30_000;

/** Waits even for slow brokers, because a stale leader would end a restore early. */
export function confirmBeforeRestore(kafka: Kafka, signal: AbortSignal): Promise<void> {
  const { crossCheck } = clusterBehind(kafka);
  return unlessAborted(crossCheck.confirmBefore("a store restore", []), signal);
}

/** Restores one store from its checkpoint to the end of its topic. */
export class StoreRestore {
  readonly #parts: InstanceParts;
  readonly #store: Store;
  readonly #signal: AbortSignal;
  readonly #reader: SourceReader | undefined;
  #partitions: readonly (TopicPartition & { offset: number; end: number })[] = [];
  /** The number of restored records of each partition, until the restore has ended. */
  readonly #restoredCounts = new Map<number, number>();
  #nextReportMs = 0;

  constructor(
    parts: InstanceParts,
    store: Store,
    options: { signal: AbortSignal; taskId: string },
  ) {
    const source = parts.host.plan.restoredFrom.get(store.options.spec.name);
    this.#parts = parts;
    this.#store = store;
    this.#signal = options.signal;
    // A task's bad record was already counted and dead-lettered when it was first read. A global
    // table's is never dead-lettered, because every instance reads it.
    const metrics = source?.isGlobal === true ? parts.host.metrics : zeroMetrics();
    const errorHandler = new TaskErrorHandler(
      { ...parts.host, metrics, send: () => {} },
      options.taskId,
    );
    this.#reader = source && new SourceReader({ errorHandler, source, topic: source.topics[0]! });
  }

  get remainingCount(): number {
    return this.#partitions.reduce((sum, { offset, end }) => sum + Math.max(0, end - offset), 0);
  }

  get isDone(): boolean {
    return this.#partitions.every(({ offset, end }) => offset >= end);
  }

  /**
   * Determines the offsets to read, and clears a store whose checkpoint does not match its topic.
   * Any other store is migrated to its current settings.
   *
   * A source topic is read up to `committedOffset`. A changelog is read up to its high watermark,
   * because just after a commit the last stable offset can be behind committed records
   * (KAFKA-10167).
   */
  async plan(indexes: readonly number[], committedOffset?: number): Promise<void> {
    const { topic, storage } = this.#store.options;
    const list = (spec: "earliest" | "latest") =>
      this.#parts.kafka.admin().listOffsets(
        indexes.map((partition) => ({ topic, partition, spec })),
        { signal: this.#signal },
      );
    const [starts, ends] = await Promise.all([list("earliest"), list("latest")]);
    const logs = indexes.map((partition, at) => ({
      topic,
      partition,
      start: starts[at]!.offset,
      end: Math.min(ends[at]!.offset, committedOffset ?? Infinity),
    }));
    const checkpointOffset = ({ partition, start }: (typeof logs)[number]): number =>
      storage.checkpoint?.offsets[partition] ?? start;
    const maxRestoredOffset = (log: (typeof logs)[number]): number =>
      Math.max(checkpointOffset(log), storage.checkpoint?.restoringTo?.[log.partition] ?? 0);
    const isCheckpointValid =
      storage.checkpoint?.topicId === this.#topicId &&
      logs.every(
        (log) =>
          Math.min(log.start, log.end) <= checkpointOffset(log) &&
          maxRestoredOffset(log) <= log.end,
      );
    if (isCheckpointValid) await this.#clearIfTruncated(ends);
    else {
      this.#warnIfBeyondEnd(ends);
      storage.clear();
    }

    this.#store.logged.epochs = storage.checkpoint?.epochs;
    await migrateStore(this.#parts, this.#store, this.#signal);

    this.#partitions = logs.map((log) => ({ ...log, offset: checkpointOffset(log) }));
    this.#store.nextOffset = logs[0]!.end;
  }

  /** Reports the restore to the metrics and the listener while `read` runs. Call `plan` first. */
  async track(read: () => Promise<void>): Promise<void> {
    const { restorations, listeners } = this.#parts;
    const { topic, spec } = this.#store.options;
    restorations.add(this);
    for (const { partition, offset, end } of this.#partitions) {
      this.#restoredCounts.set(partition, 0);
      listeners.reportRestore((listener) =>
        listener.onRestoreStart?.({ topic, partition }, spec.name, offset, end),
      );
    }

    let outcome: "onRestoreEnd" | "onRestoreSuspended" = "onRestoreSuspended";
    try {
      if (!this.isDone) await read();
      outcome = "onRestoreEnd";
    } finally {
      restorations.delete(this);
      for (const [partition, count] of this.#restoredCounts)
        listeners.reportRestore((listener) =>
          listener[outcome]?.({ topic, partition }, spec.name, count),
        );
      this.#restoredCounts.clear();
    }
  }

  /** Reads up to the end offsets found by `plan`. */
  async run(consumer: Consumer): Promise<void> {
    await this.#assign(consumer);
    this.#nextReportMs = this.#parts.kafka.runtime.clock.monotonicMs() + REPORT_INTERVAL_MS;
    const restoringTo = Object.fromEntries(
      this.#partitions.map(({ partition, end }) => [partition, end]),
    );

    while (!this.isDone) {
      const priorCheckpoint = { topicId: this.#topicId, offsets: this.#offsets, restoringTo };
      const countBefore = this.remainingCount;
      await this.#readBatch(consumer);
      if (!this.#isBatchFull) return;

      // Sorting in a file pays off only if more than one further batch follows.
      const isLarge = this.remainingCount > countBefore / 2;
      const file = isLarge ? this.#store.logged.storage.openSpillFile?.() : undefined;
      if (file !== undefined) await this.#loadInBulk(consumer, file, priorCheckpoint);
      await this.#checkpoint(restoringTo);
    }
  }

  /** Keeps reading after `run`, including new partitions, until the signal aborts. */
  async follow(consumer: Consumer, checkpointIntervalMs: number): Promise<never> {
    const { clock } = this.#parts.kafka.runtime;
    const { topic } = this.#store.options;

    for (let followedCount = 0, checkpointDueMs = -Infinity; ;) {
      const { partitions } = this.#parts.layout.topic(topic)!;
      if (partitions.length > followedCount) {
        const offsets = this.#offsets;
        this.#partitions = partitions.map(({ partition }) => ({
          topic,
          partition,
          offset: offsets[partition] ?? 0,
          end: Infinity,
        }));
        followedCount = partitions.length;
        await this.#assign(consumer);
      }

      // Any read throws if a join or query has found the store corrupt.
      this.#store.logged.storage.get("");
      const isDue = clock.monotonicMs() >= checkpointDueMs || hasSlowScans([this.#store]);
      if (isDue || this.#isBatchFull) {
        checkpointDueMs = clock.monotonicMs() + checkpointSpacingMs([this.#store]);
        await this.#checkpoint();
      }

      const dueMs = clock.monotonicMs() + checkpointIntervalMs;
      while (clock.monotonicMs() < dueMs && !this.#isBatchFull)
        await this.#poll(consumer, checkpointIntervalMs);
    }
  }

  /** Other invalid checkpoints are routine, such as one that retention has overtaken. */
  #warnIfBeyondEnd(ends: readonly ListedOffset[]): void {
    const { storage, spec } = this.#store.options;
    if (storage.checkpoint?.topicId !== this.#topicId) return;

    const { offsets } = storage.checkpoint;
    const end = ends.find(({ partition, offset }) => (offsets[partition] ?? 0) > offset);
    if (end === undefined) return;

    this.#parts.host.logger.warn(
      `streams: rebuilding store ${spec.name}, because its checkpoint is at offset ` +
        `${offsets[end.partition]} and ${end.topic}-${end.partition} ends at offset ${end.offset}.`,
    );
  }

  async #clearIfTruncated(ends: readonly ListedOffset[]): Promise<void> {
    const { storage, spec } = this.#store.options;
    const truncation = await unlessAborted(
      findTruncation(this.#parts, ends, storage.checkpoint?.epochs),
      this.#signal,
    );
    if (truncation === undefined) return;

    const { topic, partition, endOffset } = truncation;
    this.#parts.host.logger.warn(
      `streams: rebuilding store ${spec.name}, because ${topic}-${partition} was truncated to ` +
        `offset ${endOffset} and has lost records that the store contains. This follows a ` +
        "restore from a backup, an unclean leader election or a loss of a broker's data.",
    );
    storage.clear();
  }

  async #loadInBulk(
    consumer: Consumer,
    file: SpillFile,
    priorCheckpoint: Checkpoint,
  ): Promise<void> {
    const load = new BulkLoad(this.#parts, this.#store, file);
    try {
      while (!this.isDone && !load.isMergeDue) {
        await this.#parts.timeSlicer.run(load.spill());
        await this.#readBatch(consumer);
      }
      await load.merge(priorCheckpoint, this.#signal);
    } finally {
      load.close();
    }
  }

  async #readBatch(consumer: Consumer): Promise<void> {
    for (let timeoutMs = POLL_MS_MIN; !this.isDone && !this.#isBatchFull;) {
      this.#reportIfDue();
      const count = await this.#poll(consumer, timeoutMs);
      this.#parts.host.metrics["restore-total"] += count;
      timeoutMs = count > 0 ? POLL_MS_MIN : Math.min(2 * timeoutMs, POLL_MS_MAX);
    }
  }

  get #isBatchFull(): boolean {
    return this.#store.logged.pendingBytes > PENDING_BYTES_MAX;
  }

  #reportIfDue(): void {
    const nowMs = this.#parts.kafka.runtime.clock.monotonicMs();
    if (nowMs < this.#nextReportMs) return;
    this.#nextReportMs = nowMs + REPORT_INTERVAL_MS;

    const positions = this.#partitions.map(
      (each) => `${each.topic}-${each.partition} at offset ${each.offset} of ${each.end}`,
    );
    this.#parts.host.logger.warn(
      `streams: a store is still restoring: ${positions.join(", ")}. If it makes no progress, ` +
        "check for an open transaction with 'naru transaction list'.",
    );
  }

  get #topicId(): string {
    return this.#parts.layout.topic(this.#store.options.topic)!.topicId;
  }

  get #offsets(): Record<number, number> {
    return Object.fromEntries(this.#partitions.map(({ partition, offset }) => [partition, offset]));
  }

  async #assign(consumer: Consumer): Promise<void> {
    await unlessAborted(consumer.assign(this.#partitions), this.#signal);
    for (const position of this.#partitions) consumer.seek(position);
  }

  async #poll(consumer: Consumer, timeoutMs: number): Promise<number> {
    const polled = await consumer.poll({ lazy: true, timeoutMs, signal: this.#signal });
    const end =
      this.#partitions.find(({ partition }) => partition === polled[0]?.partition)?.end ?? 0;
    const records = polled.filter(({ offset }) => offset < end);
    await this.#apply(
      this.#reader === undefined
        ? records
        : await unlessAborted(this.#reader.prepare(records), this.#signal),
    );
    this.#advance(consumer);
    if (records.length > 0) this.#reportBatch(records.at(-1)!, records.length);
    return records.length;
  }

  /** Records the consumer's positions, and the leader epoch of the batch before each. */
  #advance(consumer: Consumer): void {
    const { assignment } = readerBehind(consumer);
    for (const position of this.#partitions) {
      const offset = Math.min(position.end, consumer.position(position) ?? position.offset);
      if (offset === position.offset) continue;

      position.offset = offset;
      const leaderEpoch = assignment.find(position)?.epochBefore(offset) ?? -1;
      if (leaderEpoch >= 0)
        this.#store.logged.setEpoch(position.partition, { leaderEpoch, offset });
    }
  }

  #reportBatch({ topic, partition, offset }: InputRecord, count: number): void {
    const countBefore = this.#restoredCounts.get(partition);
    if (countBefore === undefined) return;

    this.#restoredCounts.set(partition, countBefore + count);
    this.#parts.listeners.reportRestore((listener) =>
      listener.onBatchRestored?.(
        { topic, partition },
        this.#store.options.spec.name,
        offset,
        count,
      ),
    );
  }

  async #apply(records: readonly InputRecord[]): Promise<void> {
    const { timeSlicer } = this.#parts;
    for (const record of records) {
      if (this.#reader === undefined) this.#store.restore(record);
      else this.#reader.restore(this.#store, record);
      if (timeSlicer.isSpent()) await timeSlicer.pause();
    }
  }

  async #checkpoint(restoringTo?: Checkpoint["restoringTo"]): Promise<void> {
    const { timeSlicer, kafka } = this.#parts;
    await timeSlicer.run(
      this.#store.checkpoint({ topicId: this.#topicId, offsets: this.#offsets, restoringTo }),
    );
    await this.#store.logged.storage.afterCommit?.(kafka.runtime.workers);
    // Evict all clean entries, because the cache limit is enforced only for running tasks.
    await timeSlicer.run(this.#store.logged.shrink(0));
  }
}
