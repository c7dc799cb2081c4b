/**
 * The free space that a broker keeps on its volume. Writers stop one after the other:
 *
 *   free space below   rejected
 *   the reserve        produced records, and growth of the journal
 *   3/4 of it          records from a leader. They stop later, so that followers on equal volumes
 *                      can copy all that their leader has accepted, and stay in the ISR
 *   1/2 of it          new logs of ordinary topics, and saved records
 *   1/4 of it          internal topics and transaction markers
 *   1/8 of it          compaction, which must be able to shrink the internal topics
 *
 * The rest is left for the metadata log, checkpoints and recovery. On a combined node, every writer
 * leaves half of the reserve to Apache Kafka's controller.
 *
 * The cleaner's copy of a segment is temporary, so it counts as free space in this table. No writer
 * takes the part that is left for the metadata log. While producers are accepted, the copy stops a
 * quarter of the reserve before that part, so that they can write until the copy is swapped in.
 *
 * An append costs a subtraction. The volume is measured every second, and whenever a sixteenth of
 * the reserve has been claimed, because other processes may write to it too.
 *
 * Not protected: another process can fill the volume, and one that reports no size has no reserve.
 */
import { DiskError, type Disk, type Logger } from "@naru/runtime";

import { diskSpace } from "./disk-space.ts";
import type { HotTail } from "./hot-tail.ts";

const MIB = 1_048_576;
const MEASUREMENTS_PER_RESERVE = 16;
/** The cleaner copies a segment, so a segment must still fit when the volume is much fuller. */
const UNCOMPACTED_FRACTION = 1 / 8;
/** Compacting less would free little more than the blocks of a new segment's files. */
const UNCOMPACTED_BYTES_MIN = 65_536;
/** The fraction of the reserve that the cleaner's copy leaves for concurrent appends. */
const COPY_MARGIN_FRACTION = 1 / 4;

/** The fraction of the reserve that must be free for each kind of write. */
const freeFractions = {
  produce: 1,
  replicate: 3 / 4,
  create: 1 / 2,
  internal: 1 / 4,
  compact: 1 / 8,
} as const;

type WriteKind = keyof typeof freeFractions;

/** The reason that is reported for a rejected write. */
export const RESERVE_REACHED = "free disk space is below the reserve (naru.disk.reserve.bytes)";

export interface DiskReserveOptions {
  readonly disk: Disk;
  readonly logger: Logger;
  /** The data directory. */
  readonly path: string;
  readonly tail: Pick<HotTail, "stagedBytes">;
  /** `naru.disk.reserve.bytes`, or null for a tenth of the volume within fixed limits. */
  readonly configuredBytes: number | null;
  /** Apache Kafka's controller needs more space, because its log grows even while it is idle. */
  readonly isCombinedNode: boolean;
}

/** Decides which writes the free space of a data directory allows. */
export class DiskReserve {
  readonly #options: DiskReserveOptions;
  #bytes = 0;
  /** The last measurement, minus all later claims. Infinite if there is no reserve. */
  #freeBytes = Infinity;
  /** The part of `#freeBytes` that the cleaner's copies occupy. */
  #copyBytes = 0;
  #measureBelowBytes = 0;
  #wasReached = false;

  constructor(options: DiskReserveOptions) {
    this.#options = options;
    this.refresh();
  }

  /** The size of the reserve, or 0 if there is none. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Whether produced records are rejected. */
  get isReached(): boolean {
    return this.#freeBytes < this.#bytes;
  }

  /** Whether less than twice the reserve is free, as on the followers of a full leader. */
  get isNearlyReached(): boolean {
    return this.#freeBytes < 2 * this.#bytes;
  }

  /** The size at which a compacted log is rolled and considered for an early pass. */
  get uncompactedBytesMax(): number {
    return Math.max((this.#freeBytes - this.#bytes) * UNCOMPACTED_FRACTION, UNCOMPACTED_BYTES_MIN);
  }

  /** The size limit of a compacted log's segments, so that the cleaner has space to copy one. */
  get segmentBytesMax(): number {
    return Math.max(this.#freeBytes * UNCOMPACTED_FRACTION, UNCOMPACTED_BYTES_MIN);
  }

  /**
   * Returns the gain that justifies an early pass, even if the pass writes more than it frees.
   * `sizeFraction` is the log's fraction of all compacted logs, which fill the same free space.
   */
  reclaimableBytesMin(sizeFraction: number): number {
    return Math.max((sizeFraction * (this.#freeBytes - this.#bytes)) / 2, UNCOMPACTED_BYTES_MIN);
  }

  /** The number of bytes that the cleaner may add to its copies. */
  get copyBytesMax(): number {
    const marginBytes = this.isReached ? 0 : this.#bytes * COPY_MARGIN_FRACTION;
    return Math.max(0, this.#writableBytes - marginBytes);
  }

  /**
   * Measures the free space beyond twice the reserve, or twice the default if there is no reserve.
   * Files that are due for deletion may be kept only while it is positive.
   */
  spareBytes(): number {
    const space = diskSpace(this.#options.disk, this.#options.path);
    if (space === undefined) return Infinity;

    return space.usableBytes - 2 * (this.#bytes || this.#defaultBytes(space.totalBytes));
  }

  /** Claims space for the cleaner's copy of a segment, or throws the error of a full disk. */
  claimCopy(path: string, bytes: number): void {
    this.measure();
    if (bytes > this.copyBytesMax) throw reserveError(path, bytes);

    this.#copyBytes += bytes;
  }

  /** Ends the claims of a copy that was swapped in or discarded. */
  releaseCopy(bytes: number): void {
    this.#copyBytes -= bytes;
    this.measure();
  }

  /** Returns whether a write may proceed, and if so, deducts it from the free space. */
  claim(kind: WriteKind, bytes: number): boolean {
    if (this.#freeBytes < this.#measureBelowBytes) this.measure();
    if (!this.#allows(kind, bytes)) return false;

    this.#freeBytes -= bytes;
    return true;
  }

  /** Like `claim`, but throws the error of a full disk. */
  claimOrThrow(kind: WriteKind, path: string, bytes: number): void {
    if (!this.claim(kind, bytes)) throw reserveError(path, bytes);
  }

  /** Measures the volume, and logs when the reserve is reached or free again. */
  refresh(): void {
    const { logger, path } = this.#options;

    this.measure();
    if (this.isReached === this.#wasReached) return;
    this.#wasReached = this.isReached;

    if (this.isReached) {
      logger.error(
        `${path}: ${this.#freeBytes} bytes are free, and the reserve is ${this.#bytes} bytes (naru.disk.reserve.bytes). ` +
          "Produce requests fail with KAFKA_STORAGE_ERROR. Free disk space; no restart is needed.",
      );
    } else logger.info(`${path}: disk space is available again; accepting writes.`);
  }

  /** Makes freed space available without waiting for the next `refresh`. */
  measure(): void {
    const { disk, path, tail, configuredBytes } = this.#options;
    const space = configuredBytes === 0 ? undefined : diskSpace(disk, path);

    if (space === undefined) {
      this.#bytes = 0;
      this.#freeBytes = Infinity;
      return;
    }

    this.#bytes = configuredBytes ?? this.#defaultBytes(space.totalBytes);
    this.#freeBytes = Math.max(0, space.usableBytes - tail.stagedBytes) + this.#copyBytes;
    this.#measureBelowBytes = this.#freeBytes - this.#bytes / MEASUREMENTS_PER_RESERVE;
  }

  /** The unoccupied space, without the part that is left for the metadata log. */
  get #writableBytes(): number {
    const metadataFraction = this.#options.isCombinedNode ? 1 / 2 : freeFractions.compact;
    return this.#freeBytes - this.#copyBytes - this.#bytes * metadataFraction;
  }

  /**
   * A write may cross a limit in the first half of the reserve. Otherwise small batches would
   * overtake a rejected one.
   */
  #allows(kind: WriteKind, bytes: number): boolean {
    if (bytes > this.#writableBytes) return false;

    const limitBytes = this.#bytes * freeFractions[kind];
    const floorBytes = Math.min(limitBytes, this.#bytes / 2);
    return this.#freeBytes >= limitBytes && this.#freeBytes - bytes >= floorBytes;
  }

  #defaultBytes(volumeBytes: number): number {
    const [bytesMin, bytesMax] = this.#options.isCombinedNode
      ? [8 * MIB, 256 * MIB]
      : [0, 64 * MIB];
    return Math.min(Math.max(Math.floor(volumeBytes / 10), bytesMin), bytesMax);
  }
}

function reserveError(path: string, bytes: number): DiskError {
  const message = `${path}: ${bytes} bytes were not written, to keep the disk reserve free (naru.disk.reserve.bytes).`;
  return new DiskError(message, { code: "ENOSPC", path });
}
