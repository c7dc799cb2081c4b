import type { RecordToWrite } from "@naru/protocol";
import type { Cluster } from "../cluster/cluster.ts";
import type { PartitionQueue, ProducerBatch, WriteSettings } from "./producer-batch.ts";
import type { RecordAccumulator } from "./record-accumulator.ts";
import { batchBytes } from "./record-bytes.ts";
import { TopicLimitsReader, type TopicLimits } from "./topic-limits.ts";
import { hasWriteWithoutAcks } from "./writes-without-acks.ts";

/** The number of concurrent writes that justifies the two requests for a topic's limits. */
const LOOKUP_WRITE_COUNT = 100;
/** How long limits are used. A busy topic's limits are read again after half of this time. */
const LIMITS_MAX_AGE_MS = 30_000;
/** The fraction of a limit that is used. Compression can add bytes, and clocks differ. */
const MARGIN = 0.5;
const SHARED_BYTES_MAX = 65_536;

interface TopicState {
  readonly topicId: string | undefined;
  readonly reader: TopicLimitsReader;
  limits: TopicLimits | undefined;
  /** When the latest lookup began, and when the latest completed one began. */
  lookupMs: number;
  readMs: number;
  /** The writes that were queued behind another since the last lookup. */
  writeCount: number;
}

/**
 * Merges queued acks=0 writes. A rejected batch would silently lose all of its writes, so only
 * those that are known to satisfy the topic's limits are merged. No write waits for the limits.
 */
export class WriteMerger {
  readonly #cluster: Cluster;
  readonly #accumulator: RecordAccumulator;
  readonly #topics = new Map<string, TopicState>();
  #lookupCount = 0;

  constructor(cluster: Cluster, accumulator: RecordAccumulator) {
    this.#cluster = cluster;
    this.#accumulator = accumulator;
  }

  get isLookingUp(): boolean {
    return this.#lookupCount > 0;
  }

  /** Returns the partition's last batch if an acks=0 write can be appended to it. */
  batchFor(
    queue: PartitionQueue,
    records: readonly RecordToWrite[],
    settings: WriteSettings,
  ): ProducerBatch | undefined {
    const last = queue.batches.at(-1);
    if (last === undefined || settings.acks !== 0 || !isOpenTo(last, settings)) return undefined;

    const { clock } = this.#cluster.runtime;
    const nowMs = clock.monotonicMs();
    const state = this.#stateOf(queue.topic);
    state.writeCount += 1;
    const limits = currentLimits(state, nowMs);
    if (limits === undefined) return undefined;

    const timeMs = clock.nowMs();
    const fits =
      last.sizeBytes + batchBytes(records) <= this.#bytesMax(limits) &&
      isValidBatch(last, limits, timeMs) &&
      records.every(
        ({ key, timestamp }) =>
          (key !== null || !limits.requiresKeys) && isInRange(timestamp - timeMs, limits),
      );
    return fits ? last : undefined;
  }

  /** Merges writes that were queued before the limits were known. */
  merge(nowMs: number): void {
    for (const queue of this.#accumulator.queuedPartitions.toArray()) {
      if (!hasWriteWithoutAcks(queue)) continue;

      const state = this.#stateOf(queue.topic);
      if (isLookupDue(state, nowMs)) void this.#lookUp(state, nowMs);
      if (queue.batches.length < 2) continue;

      const limits = currentLimits(state, nowMs);
      if (limits !== undefined) this.#mergeWithin(queue, limits);
    }
  }

  #mergeWithin(queue: PartitionQueue, limits: TopicLimits): void {
    const timeMs = this.#cluster.runtime.clock.nowMs();
    const mayShare = (batch: ProducerBatch, other: ProducerBatch): boolean =>
      isOpenTo(batch, other.writeSettings!) && isValidBatch(batch, limits, timeMs);

    this.#accumulator.mergeWrites(
      queue,
      this.#bytesMax(limits),
      (first, next) => mayShare(first, next) && mayShare(next, first),
    );
  }

  #bytesMax(limits: TopicLimits): number {
    return Math.min(limits.batchBytes * MARGIN, SHARED_BYTES_MAX);
  }

  #stateOf(topic: string): TopicState {
    const topicId = this.#cluster.metadata.topic(topic)?.topicId;
    const known = this.#topics.get(topic);
    if (known !== undefined && known.topicId === topicId) return known;

    const state = {
      topicId,
      reader: new TopicLimitsReader(this.#cluster, topic),
      limits: undefined,
      readMs: -Infinity,
      lookupMs: -Infinity,
      writeCount: 0,
    };
    this.#topics.set(topic, state);
    return state;
  }

  async #lookUp(state: TopicState, nowMs: number): Promise<void> {
    state.writeCount = 0;
    state.lookupMs = nowMs;
    this.#lookupCount += 1;

    state.limits = await state.reader.read().catch(() => undefined);
    state.readMs = nowMs;
    this.#lookupCount -= 1;
  }
}

function isLookupDue({ writeCount, lookupMs }: TopicState, nowMs: number): boolean {
  return writeCount >= LOOKUP_WRITE_COUNT && nowMs >= lookupMs + LIMITS_MAX_AGE_MS / 2;
}

function currentLimits({ limits, readMs }: TopicState, nowMs: number): TopicLimits | undefined {
  return nowMs < readMs + LIMITS_MAX_AGE_MS ? limits : undefined;
}

/** Whether a batch is an unsent, uncompressed acks=0 batch with the codec of `settings`. */
function isOpenTo(batch: ProducerBatch, settings: WriteSettings): boolean {
  if (!batch.isWriteWithoutAcks || !batch.isNew || batch.attempts > 0) return false;

  const { compression, compress } = batch.writeSettings!;
  if (compression !== settings.compression || compress !== settings.compress) return false;
  return compress === undefined || batch.compressionState === "due";
}

function isValidBatch(batch: ProducerBatch, limits: TopicLimits, timeMs: number): boolean {
  return (
    !(batch.hasNullKey && limits.requiresKeys) &&
    isInRange(batch.minTimestamp - timeMs, limits) &&
    isInRange(batch.maxTimestamp - timeMs, limits)
  );
}

function isInRange(aheadMs: number, { beforeMs, afterMs }: TopicLimits): boolean {
  return -beforeMs * MARGIN <= aheadMs && aheadMs <= afterMs * MARGIN;
}
