import { DiskError, isDiskError } from "@naru/runtime";
import type { Disk, Logger, Runtime, Timer, Workers } from "@naru/runtime";
import { readOffsetCheckpoint, writeOffsetCheckpoint } from "../log/checkpoint-file.ts";
import type { PartitionOffset } from "../log/checkpoint-file.ts";
import type { HotTail } from "../log/hot-tail.ts";
import type { LogConfig } from "../log/log-config.ts";
import { Log } from "../log/log.ts";
import { OpenSegments } from "../log/open-segments.ts";
import { SyncQueue } from "../log/sync-queue.ts";
import { describeRecoveries } from "../log/recovery-report.ts";
import type { WriteTurn } from "../log/write-turn.ts";
import type { TopicsImage } from "../metadata/topics-image.ts";
import type { DataFolder } from "./data-folder/data-folder.ts";
import { strayReason } from "./data-folder/partition-folders.ts";

const RECOVERY_POINTS = "recovery-point-offset-checkpoint";
const LOG_STARTS = "log-start-offset-checkpoint";
const HIGH_WATERMARKS = "replication-offset-checkpoint";
const CLEANED_OFFSETS = "cleaner-offset-checkpoint";
type CheckpointName =
  | typeof RECOVERY_POINTS
  | typeof LOG_STARTS
  | typeof HIGH_WATERMARKS
  | typeof CLEANED_OFFSETS;

export interface LogsOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly folder: DataFolder;
  readonly tail: HotTail;
  readonly turn: WriteTurn;
  readonly decompressedBatchBytesMax: number;
  /** `num.recovery.threads.per.data.dir` */
  readonly recoveryThreads: number;
  onDiskFailure(error: DiskError): void;
}

export interface LogIdentity {
  readonly topic: string;
  readonly partition: number;
  readonly topicId: string;
}

/**
 * Besides the active segment of each log. Opening one again takes some ten microseconds, and this
 * many fit where the system gives a process 256 files.
 */
const OPEN_SEGMENTS_MAX = 32;
/** A new log waits for several syncs, and later metadata, such as an election, waits behind it. */
const OPENS_AT_ONCE = 8;
/** A log that closes cleanly waits for six syncs. A file system takes those of many together. */
const CLOSES_AT_ONCE = 16;

/** The logs of a data folder, and the four checkpoint files with their offsets. */
export class Logs {
  readonly #options: LogsOptions;
  readonly #open = new Map<string, OpenLog>();
  readonly #openSegments = new OpenSegments(OPEN_SEGMENTS_MAX);
  readonly #syncQueue = new SyncQueue();
  #writing: Promise<void> = Promise.resolve();
  /** The offsets of each checkpoint file, by partition. */
  readonly #checkpoints: Readonly<Record<CheckpointName, Map<string, PartitionOffset>>>;
  /** Deleted logs that may still be in a checkpoint file. */
  readonly #deleted = new Set<string>();
  /** Of deleted logs: the files go a while later. */
  readonly #removals = new Set<Timer>();
  readonly #written = new Map<CheckpointName, string>();
  /** Only while logs are recovered after an unclean stop. */
  #recoveryWorkers: Workers | undefined;

  constructor(options: LogsOptions) {
    this.#options = options;
    const { runtime, folder, recoveryThreads } = options;
    const recovers = !folder.isNew && folder.cleanShutdown === undefined;
    if (recovers) this.#recoveryWorkers = runtime.workers.threads(recoveryThreads);
    this.#checkpoints = {
      [RECOVERY_POINTS]: this.#readCheckpoint(RECOVERY_POINTS),
      [LOG_STARTS]: this.#readCheckpoint(LOG_STARTS),
      [HIGH_WATERMARKS]: this.#readCheckpoint(HIGH_WATERMARKS),
      [CLEANED_OFFSETS]: this.#readCheckpoint(CLEANED_OFFSETS),
    };
  }

  /**
   * Tidies the folder before the first log is opened: completes interrupted deletions, and, like
   * Kafka, renames logs that the metadata does not have to `-stray`.
   */
  async tidy(topics: TopicsImage): Promise<void> {
    const { runtime, logger, folder } = this.#options;
    const { disk } = runtime;
    const kept = new Set<string>();
    for (const found of folder.partitions()) {
      if (found.kind === "delete") {
        await disk.removeFolder(found.path);
        logger.info(`${found.path}: a deletion that was interrupted is complete now.`);
      }
      if (found.kind !== "log") continue;
      const reason = strayReason(found, topics, folder.nodeId);
      if (reason === undefined) {
        kept.add(keyOf(found.topic, found.partition));
      } else if (found.topicId === undefined && holdsNoRecords(disk, found.path)) {
        // A crash while the log was being made: set aside, such folders would only pile up.
        await disk.removeFolder(found.path);
        logger.info(`${found.path}: ${reason} and no records, and is removed.`);
      } else {
        const path = folder.strayPath(found);
        disk.rename(found.path, path);
        logger.warn(`${found.path}: ${reason}. It is kept as ${path} and not served.`);
      }
    }
    await disk.syncFolder(folder.path);
    await this.#forget((key) => !kept.has(key));
  }

  /** How many calls of `open` should be under way at a time. */
  get opensAtOnce(): number {
    return this.#recoveryWorkers === undefined ? OPENS_AT_ONCE : this.#options.recoveryThreads;
  }

  /** Ends the threads of the recovery. Call it when the logs that the folder had are open. */
  async endRecovery(): Promise<void> {
    const workers = this.#recoveryWorkers;
    this.#recoveryWorkers = undefined;
    await workers?.close();
  }

  /** One line for the log about the recovery of all logs; undefined after a clean stop. */
  describeRecovery(): string | undefined {
    const { folder } = this.#options;
    if (folder.isNew || folder.cleanShutdown !== undefined) return undefined;
    const reports = Array.from(this.#open.values(), ({ log }) => log.recovery);
    return describeRecoveries(reports);
  }

  async open(identity: LogIdentity, config: LogConfig): Promise<Log> {
    const { runtime, logger, folder, tail, turn, decompressedBatchBytesMax } = this.#options;
    const key = keyOf(identity.topic, identity.partition);
    const log = await Log.open({
      runtime,
      logger,
      folder: `${folder.path}/${identity.topic}-${identity.partition}`,
      topic: identity.topic,
      partition: identity.partition,
      topicId: identity.topicId,
      config,
      recoveryPoint: this.#checkpoints[RECOVERY_POINTS].get(key)?.offset ?? 0,
      logStartOffset: this.#checkpoints[LOG_STARTS].get(key)?.offset ?? 0,
      cleanedOffset: this.#checkpoints[CLEANED_OFFSETS].get(key)?.offset,
      cleanShutdown: folder.cleanShutdown !== undefined,
      // A thread cannot read a disk in memory.
      recoveryWorkers: runtime.disk.outlivesProcess === true ? this.#recoveryWorkers : undefined,
      tail,
      openSegments: this.#openSegments,
      syncQueue: this.#syncQueue,
      turn,
      decompressedBatchBytesMax,
      onDiskFailure: (error) => this.#options.onDiskFailure(error),
    });
    const highWatermark = this.#checkpoints[HIGH_WATERMARKS].get(key)?.offset ?? 0;
    log.updateHighWatermark(Math.min(highWatermark, log.logEndOffset));
    this.#open.set(key, { ...identity, log });
    return log;
  }

  async delete(identity: LogIdentity): Promise<void> {
    const key = keyOf(identity.topic, identity.partition);
    const open = this.#open.get(key);
    this.#open.delete(key);
    this.#deleted.add(key);
    await open?.log.delete(this.#removals);
  }

  /**
   * Writes the checkpoints without deleted logs. The log start offset of a deleted log would empty
   * a later one of the same name.
   */
  async forgetDeleted(): Promise<void> {
    if (this.#deleted.size > 0) await this.#forget((key) => this.#deleted.has(key));
  }

  /**
   * Writes the checkpoints: recovery points, log start offsets, high watermarks and cleaned
   * offsets.
   */
  async checkpoint(): Promise<void> {
    await this.checkpointRecoveryPoints();
    await this.checkpointLogStarts();
    await this.checkpointHighWatermarks();
    await this.checkpointCleanedOffsets();
    this.#deleted.clear();
  }

  checkpointRecoveryPoints(): Promise<void> {
    return this.#writeCheckpoint(RECOVERY_POINTS, (log) => log.recoveryPoint);
  }

  checkpointLogStarts(): Promise<void> {
    return this.#writeCheckpoint(LOG_STARTS, (log) => log.logStartOffset);
  }

  checkpointHighWatermarks(): Promise<void> {
    return this.#writeCheckpoint(HIGH_WATERMARKS, (log) => log.highWatermark);
  }

  checkpointCleanedOffsets(): Promise<void> {
    return this.#writeCheckpoint(CLEANED_OFFSETS, (log) => log.cleanedOffset);
  }

  /** The logs that are open, for the cleaner. */
  *named(): Generator<{ name: string; log: Log }> {
    for (const [name, { log }] of this.#open) yield { name, log };
  }

  /** Applies retention to every log; returns how many segments were deleted. */
  async retain(): Promise<number> {
    let removed = 0;
    for (const { log } of Array.from(this.#open.values())) {
      removed += await log.retain(this.#options.runtime.clock.nowMs());
    }
    return removed;
  }

  /** Syncs logs when `flush.ms` has passed, and segments that were rolled. */
  maintain(): void {
    for (const { log } of this.#open.values()) log.maintain();
  }

  expireProducers(expirationMs: number): void {
    const nowMs = this.#options.runtime.clock.nowMs();
    for (const { log } of this.#open.values()) log.expireProducers(nowMs, expirationMs);
  }

  /**
   * Closes every log. With `clean` they are synced and have snapshots, so that the next start need
   * not verify them.
   */
  async close(options: { clean: boolean }): Promise<void> {
    await this.endRecovery();
    const open = this.#open.values();
    const lanes = Array.from({ length: CLOSES_AT_ONCE }, async () => {
      for (const { log } of open) await log.close(options);
    });
    await Promise.allSettled(lanes);
    await Promise.all(lanes);
    for (const timer of this.#removals) timer.cancel();
    this.#removals.clear();
    if (options.clean) await this.checkpoint();
    this.#open.clear();
  }

  async #forget(isGone: (key: string) => boolean): Promise<void> {
    const { logger } = this.#options;
    const files = Object.values(this.#checkpoints);
    if (!files.some((offsets) => [...offsets.keys()].some(isGone))) return;
    for (const offsets of files) {
      for (const key of offsets.keys()) if (isGone(key)) offsets.delete(key);
    }
    try {
      await this.checkpoint();
    } catch (error) {
      if (!isDiskError(error) || error.code !== "ENOSPC") throw error;
      logger.warn(`${error.message} The checkpoints name deleted logs until there is room.`);
    }
  }

  #readCheckpoint(name: CheckpointName): Map<string, PartitionOffset> {
    const { runtime, logger, folder } = this.#options;
    const path = `${folder.path}/${name}`;
    const { offsets, damage } = readOffsetCheckpoint(runtime.disk, path);
    if (damage !== undefined) {
      logger.warn(`${path}: it ${damage}. It is passed over: offsets are found from the logs.`);
    }
    return new Map(offsets.map((entry) => [keyOf(entry.topic, entry.partition), entry]));
  }

  /** Writes one checkpoint after the other, and skips those that have not changed. */
  #writeCheckpoint(
    name: CheckpointName,
    offsetOf: (log: Log) => number | undefined,
  ): Promise<void> {
    const { runtime, folder } = this.#options;
    const writing = this.#writing.then(async () => {
      // Entries of logs that are not open yet stay in the file.
      const offsets = this.#checkpoints[name];
      for (const [key, { topic, partition, log }] of this.#open) {
        const offset = offsetOf(log);
        if (offset === undefined) offsets.delete(key);
        else offsets.set(key, { topic, partition, offset });
      }
      // Like Kafka, there is no file of cleaned offsets until a log was cleaned.
      if (offsets.size === 0 && !this.#written.has(name) && name === CLEANED_OFFSETS) return;
      const text = JSON.stringify([...offsets.values()]);
      if (this.#written.get(name) === text) return;
      await writeOffsetCheckpoint(runtime.disk, `${folder.path}/${name}`, offsets.values());
      this.#written.set(name, text);
    });
    // The next write waits for the end of this one, and does not need its error.
    this.#writing = writing.catch(() => {});
    return writing;
  }
}

/** Whether all segments in a folder are empty. */
function holdsNoRecords(disk: Disk, path: string): boolean {
  return disk.list(path).every(({ name, bytes }) => !name.endsWith(".log") || bytes === 0);
}

interface OpenLog extends LogIdentity {
  readonly log: Log;
}

function keyOf(topic: string, partition: number): string {
  return `${topic}-${partition}`;
}
