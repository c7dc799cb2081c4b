import type { Clock, Disk, Logger } from "@naru/runtime";
import type { DiskReserve } from "../log/disk-reserve.ts";
import { diskSpace } from "../log/disk-space.ts";
import type { TrimmableSegment } from "../log/log-trimmer.ts";
import type { Log } from "../log/log.ts";
import { isInternalTopic } from "../metadata/internal-topics.ts";
import type { Partition } from "./partition.ts";

/** Only whole segments are deleted, so a segment must be a small part of its log. */
const SEGMENTS_PER_LOG = 16;
/** A smaller segment would take little more space than the blocks of its index files. */
const ROLL_BYTES_MIN = 65_536;
/** An oversized segment may have a topic's newest records, so consumers get time to read it. */
const HOLD_MS = 3_600_000;
/** A hold ends when the spare space would not last for this many more checks. */
const HOLD_MARGIN_CHECKS = 2;
/** It also ends without space for a sudden burst of this size, or of the limit if that is less. */
const BURST_BYTES = 2 ** 30;
const REASON = "the broker exceeds naru.retention.total.bytes";

export interface TotalRetentionOptions {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly logger: Logger;
  /** The data directory. */
  readonly path: string;
  readonly reserve: Pick<DiskReserve, "spareBytes"> | undefined;
  readonly replicas: { all(): Iterable<Partition> };
  /** `naru.retention.total.bytes` */
  readonly limitBytes: number;
  /** `naru.retention.total.exclude` */
  readonly exclude: RegExp;
}

interface LimitedLog {
  readonly name: string;
  readonly log: Log;
  /** The segments below the last stable offset and before the held one, oldest first. */
  readonly deletable: TrimmableSegment[];
  /** The first oversized segment that must not be deleted yet. */
  readonly held: TrimmableSegment | undefined;
  readonly countedBytes: number;
  readonly rollBytes: number;
}

/** Limits the total size of the partitions that have one replica and `cleanup.policy=delete`. */
export class TotalRetention {
  readonly limitBytes: number;
  deletedSegmentCount = 0;
  deletedBytes = 0;
  readonly #options: TotalRetentionOptions;
  readonly #reportedHolds = new WeakSet<Log>();
  #spareBytes: number | undefined;
  #mayHold = true;

  constructor(options: TotalRetentionOptions) {
    this.#options = options;
    this.limitBytes = options.limitBytes;
  }

  /** Returns the bytes that count toward the limit, and the rest of the disk's use. */
  usage(): { countedBytes: number; exemptBytes: number; otherBytes: number | undefined } {
    const { replicas, disk, path } = this.#options;
    const countedBytes = countedBytesOf(this.#limitedLogs());
    const logBytes = sizeOf(Array.from(replicas.all(), ({ log }) => log));
    const space = diskSpace(disk, path);

    return {
      countedBytes,
      exemptBytes: logBytes - countedBytes,
      otherBytes: space && Math.max(0, space.totalBytes - space.usableBytes - logBytes),
    };
  }

  describeUsage(): string {
    const { countedBytes, exemptBytes, otherBytes } = this.usage();
    const other = otherBytes === undefined ? "" : `, or ${otherBytes} other bytes on the volume`;
    return (
      `${countedBytes} bytes count toward naru.retention.total.bytes=${this.limitBytes}. ` +
      `The limit does not count ${exemptBytes} bytes of exempt records${other}.`
    );
  }

  /** Sets the segment size of each log. Call it after every change of the metadata. */
  capSegments(): void {
    for (const partition of this.#options.replicas.all()) {
      const bytes = this.#appliesTo(partition) ? this.limitBytes / SEGMENTS_PER_LOG : Infinity;
      partition.log.trimmer.capSegments(bytes);
    }
  }

  /** Rolls large active segments, and deletes the oldest segments above the limit. */
  async enforce(): Promise<void> {
    this.#measureSpareSpace();
    const logs = this.#limitedLogs();
    this.#warnOfHolds(logs);
    for (const { log, rollBytes } of logs) if (log.trimmer.activeBytes >= rollBytes) log.roll();

    // No await precedes the deletions, so no partition can have become exempt.
    const startOffsets = takeOldest(logs, countedBytesOf(logs) - this.limitBytes);
    const deletions = Array.from(startOffsets, ([log, offset]) =>
      log.trimmer.deleteBelow(offset, REASON),
    );
    const deleted = (await Promise.all(deletions)).flat();

    if (deleted.length > 0 && this.deletedSegmentCount === 0) {
      this.#options.logger.warn(
        "The size limit was reached, and the oldest segments were deleted. " +
          `Each deletion is logged at the info level. ${this.describeUsage()}`,
      );
    }
    this.deletedSegmentCount += deleted.length;
    this.deletedBytes += sizeOf(deleted);
  }

  #measureSpareSpace(): void {
    const spareBytes = this.#options.reserve?.spareBytes() ?? Infinity;
    const usedBytes = (this.#spareBytes ?? spareBytes) - spareBytes;

    this.#spareBytes = spareBytes;
    const burstBytes = Math.min(BURST_BYTES, this.limitBytes);
    this.#mayHold = spareBytes > Math.max(burstBytes, HOLD_MARGIN_CHECKS * usedBytes || 0);
  }

  #warnOfHolds(logs: readonly LimitedLog[]): void {
    const unreported = logs.filter(({ log, held }) => held && !this.#reportedHolds.has(log));
    if (unreported.length === 0 || sizeOf(logs.map(({ log }) => log)) <= this.limitBytes) return;

    for (const { log } of unreported) this.#reportedHolds.add(log);
    const sizes = unreported.map(({ name, held }) => `${name} (${held!.sizeBytes} bytes)`);
    this.#options.logger.warn(
      `naru.retention.total.bytes=${this.limitBytes} is exceeded, and these partitions have a large segment that can only be ` +
        `deleted whole: ${sizes.join(", ")}. Each is kept until an hour after its last write, or until disk space is short. ` +
        "To keep these records longer, raise the limit or set naru.retention.total.exclude.",
    );
  }

  #isHeld({ isOversized, modifiedMs }: TrimmableSegment): boolean {
    return isOversized && this.#mayHold && this.#options.clock.nowMs() - modifiedMs() < HOLD_MS;
  }

  #appliesTo({ topic, replicas, isLeader, log }: Partition): boolean {
    const { cleanupDelete, cleanupCompact, retentionMs } = log.config;
    if (!cleanupDelete || cleanupCompact || retentionMs < 0) return false;

    return (
      isLeader &&
      replicas.length === 1 &&
      !isInternalTopic(topic) &&
      !this.#options.exclude.test(topic)
    );
  }

  #limitedLogs(): LimitedLog[] {
    const partitions = [...this.#options.replicas.all()].filter(
      (each) => this.#appliesTo(each) && !each.log.isClosed && !each.log.isTruncating,
    );
    const shareBytes = this.limitBytes / partitions.length;

    return partitions.map(({ topic, index, log }) => {
      const stable = log.trimmer.segmentsBelow(log.lastStableOffset);
      const held = stable.find((segment) => this.#isHeld(segment));
      const deletable = held === undefined ? stable : stable.slice(0, stable.indexOf(held));

      const deletableBytes = sizeOf(deletable);
      const rollBytes = Math.max(
        Math.max(deletableBytes, shareBytes) / SEGMENTS_PER_LOG,
        ROLL_BYTES_MIN,
      );
      // A log that grows behind an open transaction or a held segment must not empty the others.
      const countedBytes = Math.min(log.sizeBytes, deletableBytes + rollBytes);
      return { name: `${topic}-${index}`, log, deletable, held, countedBytes, rollBytes };
    });
  }
}

/**
 * Takes the least recently written segments, and returns the new log start offsets. Ordering by
 * record timestamps would delete a backfill as soon as it is written.
 */
function takeOldest(logs: readonly LimitedLog[], bytes: number): Map<Log, number> {
  const startOffsets = new Map<Log, number>();
  const oldestMs = ({ deletable }: LimitedLog): number => deletable[0]?.modifiedMs() ?? Infinity;

  for (let takenBytes = 0; takenBytes < bytes;) {
    const oldest = logs.reduce((a, b) => (oldestMs(b) < oldestMs(a) ? b : a));
    const segment = oldest.deletable.shift();
    if (segment === undefined) break;

    startOffsets.set(oldest.log, segment.endOffset);
    takenBytes += segment.sizeBytes;
  }
  return startOffsets;
}

function countedBytesOf(logs: readonly LimitedLog[]): number {
  return Math.floor(logs.reduce((sum, { countedBytes }) => sum + countedBytes, 0));
}

function sizeOf(items: readonly { readonly sizeBytes: number }[]): number {
  return items.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}
