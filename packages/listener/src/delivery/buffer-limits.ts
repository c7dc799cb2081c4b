/**
 * Divides `maxBufferedBytes` among a listener's partitions. Their queues use five eighths of it,
 * and the consumer buffers the rest. Every partition has a share that no other can use up, so a
 * failing partition does not block the others.
 */
import type { PartitionWorker } from "./partition-worker.ts";

type Queue = Pick<PartitionWorker, "bytes">;

export interface BufferLimits {
  /** Returns how many more bytes a partition may queue. */
  acceptedBytes(queuedBytes: number): number;
  /** Returns whether a partition must be paused. */
  isFull(queuedBytes: number): boolean;
  /** Returns whether a paused partition may be resumed. */
  isDrained(queuedBytes: number): boolean;
}

interface Queues {
  readonly maxBufferedBytes: number;
  readonly all: ReadonlyMap<string, Queue>;
  /** The queues that hold records. */
  readonly filled: Iterable<Queue>;
}

/**
 * A record handler alternates between all partitions, so half of the memory is divided equally. An
 * eighth lets busy partitions exceed their shares while the others are idle.
 */
export function recordLimits(
  { maxBufferedBytes, all }: Queues,
  paused: ReadonlyMap<Queue, unknown>,
): BufferLimits {
  const shareBytes = (): number => maxBufferedBytes / 2 / Math.max(1, all.size);

  return {
    acceptedBytes(queuedBytes) {
      const ownBytes = shareBytes() - queuedBytes;
      let spareBytes = maxBufferedBytes / 8;
      // Only a paused partition can be above its share.
      for (const { bytes } of paused.keys()) {
        if (spareBytes <= ownBytes) break;
        spareBytes -= bytes;
      }
      return Math.max(ownBytes, spareBytes);
    },
    isFull: (queuedBytes) => queuedBytes >= shareBytes(),
    isDrained: (queuedBytes) => queuedBytes < shareBytes() / 2,
  };
}

/**
 * A batch handler needs many records of few partitions: those being handled, and the next one. They
 * share half of the memory, and only an eighth is divided equally.
 */
export function batchLimits(
  { maxBufferedBytes, all, filled }: Queues,
  concurrency: number,
): BufferLimits {
  const poolBytes = maxBufferedBytes / 2;

  const limitBytes = (queuedBytes: number): number => {
    let availableBytes = poolBytes + queuedBytes;
    for (const { bytes } of filled) availableBytes -= bytes;

    const shareBytes = maxBufferedBytes / 8 / Math.max(1, all.size);
    const activeBytes = poolBytes / Math.min(all.size, concurrency + 1);
    return shareBytes + Math.max(0, Math.min(activeBytes, availableBytes));
  };
  // Filling the remainder of a queue would create a small batch.
  const isFull = (queuedBytes: number): boolean => queuedBytes >= limitBytes(queuedBytes) / 2;

  return {
    acceptedBytes: (queuedBytes) => limitBytes(queuedBytes) - queuedBytes,
    isFull,
    isDrained: (queuedBytes) => !isFull(queuedBytes),
  };
}
