import type { AssignedPartition } from "../assigned-partition.ts";
import type { Assignment } from "../assignment.ts";
import type { ConsumerSettings } from "../consumer-settings.ts";
import type { PartitionSubset } from "../partition-subset.ts";

/** How long other partitions wait for memory while all handlers are busy. */
const SATURATED_WAIT_MS = 1_000;
const PARTITION_FETCH_BYTES_MIN = 1_024;
/** A grown fetch holds the records that the network and the application handle in this time. */
const GROWN_FETCH_MS = 500;

/**
 * Limits the fetched records of all partitions, paused or not, to `fetch.max.bytes`. When paused
 * partitions fill that memory, their records are discarded and fetched again after a resume.
 */
export class FetchMemory {
  readonly #settings: ConsumerSettings;
  readonly #buffered: PartitionSubset;
  readonly #backlogged: PartitionSubset;
  readonly #isAnyWaiting: () => boolean;
  #largestBatchBytes = PARTITION_FETCH_BYTES_MIN;
  #fullSinceMs: number | undefined;

  /** `isAnyWaiting` returns whether a fetchable partition has no buffered records. */
  constructor(settings: ConsumerSettings, assignment: Assignment, isAnyWaiting: () => boolean) {
    this.#settings = settings;
    this.#buffered = assignment.buffered;
    this.#backlogged = assignment.subset(
      ({ position, highWatermark }) => highWatermark === -1 || position < highWatermark,
    );
    this.#isAnyWaiting = isAnyWaiting;
  }

  /** Returns the bytes that may be fetched now, after discarding records if necessary. */
  reclaim(nowMs: number): number {
    const { fetchMaxBytes, flowControl } = this.#settings;
    const { usedBytes, paused } = this.#usage();
    let freeBytes = fetchMaxBytes - usedBytes;
    // With less than a quarter, the other partitions would make many small fetches.
    const isFull = (): boolean => freeBytes < fetchMaxBytes / 4;
    for (const { firstChunk } of paused) if (isFull()) freeBytes += firstChunk!.freeDecompressed();

    const fullSinceMs = this.#fullSinceMs ?? nowMs;
    this.#fullSinceMs = undefined;
    if (!isFull()) return freeBytes;
    // The handlers have work, and a small fetch would become a small batch.
    if (flowControl?.batches?.isWanted() === false) return 0;
    if (!this.#isAnyWaiting()) return freeBytes;

    if (flowControl?.isSaturated() === true && nowMs - fullSinceMs < SATURATED_WAIT_MS) {
      this.#fullSinceMs = fullSinceMs;
      return freeBytes;
    }
    return freeBytes + this.#discard(paused, fetchMaxBytes / 4 - freeBytes);
  }

  /** Discards the records of paused partitions, and returns the freed bytes. */
  #discard(paused: readonly AssignedPartition[], wantedBytes: number): number {
    // Paused partitions may keep half of the memory. Consumption frees the rest.
    const pausedBytes = paused.reduce((sum, each) => sum + each.bufferedBytes, 0);
    const excessBytes = pausedBytes - this.#settings.fetchMaxBytes / 2;

    let freedBytes = 0;
    for (const partition of paused) {
      if (freedBytes >= Math.min(wantedBytes, excessBytes)) break;
      freedBytes += partition.bufferedBytes;
      partition.discardBuffered();
    }
    return freedBytes;
  }

  /** Whether the last `reclaim` postponed discarding, and must be repeated. */
  get isPostponed(): boolean {
    return this.#fullSinceMs !== undefined;
  }

  /** Returns a partition's fetch size. A listener's backlogged partitions share the memory. */
  partitionMaxBytes(partition: AssignedPartition, nowMs: number): number {
    const { fetchMaxBytes, maxPartitionFetchBytes, flowControl } = this.#settings;
    if (flowControl === undefined)
      return Math.max(maxPartitionFetchBytes, this.#grownBytes(partition, nowMs));

    const backlogCount = Math.max(1, this.#backlogged.size);

    // A record listener reads all partitions at once. With two fetches each, they use two thirds of
    // the memory. A batch listener reads only one partition per handler.
    const { batches } = flowControl;
    const shareCount =
      batches === undefined ? 3 * backlogCount : Math.min(backlogCount, batches.concurrency);
    // Rounding to a power of two keeps the size stable, which avoids fetch session updates.
    const shareBytes = 2 ** Math.floor(Math.log2(fetchMaxBytes / shareCount));
    // Below the batch size, a response would have records of only one partition.
    return Math.min(maxPartitionFetchBytes, Math.max(shareBytes, this.#largestBatchBytes));
  }

  /**
   * Returns a larger fetch size for a backlog, which saves round trips, or 0. The size follows the
   * measured rate, so a slow link does not time out and a slow loop starves no other partition.
   */
  #grownBytes({ lastRead, isCatchingUp }: AssignedPartition, nowMs: number): number {
    const { growsFetches, fetchMaxBytes, maxPartitionFetchBytes } = this.#settings;
    if (growsFetches !== true || !isCatchingUp) return 0;

    const bytesPerMs = lastRead!.sizeBytes / (nowMs - lastRead!.sentMs);
    // With two fetches each, the partitions use less than half of the memory.
    const shareBytes = fetchMaxBytes / 5 / Math.max(1, this.#backlogged.size);
    const bytes = Math.min(shareBytes, bytesPerMs * GROWN_FETCH_MS);
    return bytes - (bytes % maxPartitionFetchBytes);
  }

  /** Records the size of a fetched batch. */
  received(batchBytes: number): void {
    this.#largestBatchBytes = Math.max(this.#largestBatchBytes, batchBytes);
  }

  #usage(): { usedBytes: number; paused: AssignedPartition[] } {
    const usage = { usedBytes: 0, paused: [] as AssignedPartition[] };
    for (const partition of this.#buffered) {
      // The application owns these records. A slow handler must not block other partitions.
      if (partition.isChunkInProcess) continue;
      if (!partition.isReadable) {
        partition.detachBuffered();
        usage.paused.push(partition);
      }
      usage.usedBytes += partition.bufferedBytes;
    }
    return usage;
  }
}
