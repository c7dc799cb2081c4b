import { advise, isDiskError } from "@naru/runtime";
import type { Logger, Runtime, Timer, Workers } from "@naru/runtime";
import type { DiskReserve } from "../log/disk-reserve.ts";
import type { SegmentTail } from "../log/find-intact-batch.ts";
import type { HotTail } from "../log/hot-tail.ts";
import { JOURNAL_BYTES_MIN, Journal } from "../log/journal/journal.ts";
import { JOURNAL_FILE } from "../log/journal/journal-format.ts";
import { replayJournal } from "../log/journal/replay-journal.ts";
import type { LogConfig } from "../log/log-config.ts";
import { CorruptLogError, Log, type LogOptions } from "../log/log.ts";
import { FileLimits } from "../log/file-limits.ts";
import { moveLogDirectory } from "../log/move-log-directory.ts";
import type { ProducerLimit } from "../log/producer-limit.ts";
import { sharedSync } from "../log/shared-sync.ts";
import { SyncQueue } from "../log/sync-queue.ts";
import { describeRecoveries } from "../log/recovery-report.ts";
import type { SavedRecords } from "../log/saved-records.ts";
import { segmentsIn, wasNeverWritten } from "../log/segment-files.ts";
import { markDirectoryDeleted } from "../log/segment-removal.ts";
import type { Segment } from "../log/segment.ts";
import type { WriteScheduler } from "../log/write-scheduler.ts";
import { isInternalTopic } from "../metadata/internal-topics.ts";
import type { TopicsImage } from "../metadata/topics-image.ts";
import { DescriptorBudget } from "../network/descriptor-budget.ts";
import type { ReplicaId } from "../replication/assign-directory.ts";
import type { DataDirectory } from "./data-directory/data-directory.ts";
import { strayReason } from "./data-directory/partition-directories.ts";
import { LogMarkers } from "./data-directory/log-markers.ts";
import { forEachConcurrently } from "../log/for-each-concurrently.ts";
import { OffsetCheckpoints } from "./offset-checkpoints.ts";
import type { SyncObserver } from "../log/sync-observer.ts";

export interface LogsOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly directory: DataDirectory;
  readonly tail: HotTail;
  readonly writeScheduler: WriteScheduler;
  readonly decompressedBatchBytesMax: number;
  /** `num.recovery.threads.per.data.dir` */
  readonly recoveryThreads: number;
  /** Whether `naru.acks.all.flush` is `disk`. */
  readonly flushesToDisk: boolean;
  /** `naru.journal.bytes`, or 0 for no journal. An existing one is replayed in any case. */
  readonly journalBytes: number;
  readonly producerLimit?: ProducerLimit;
  readonly reserve?: DiskReserve | undefined;
  readonly savedRecords: SavedRecords;
  readonly onSync?: SyncObserver | undefined;
  onDiskFailure(error: unknown): void;
  /** Called when the disk is full or unresponsive. */
  onUnwritable(replica: ReplicaId, reason: string): void;
}

/**
 * Maximum concurrent log opens. Each holds up to three descriptors.
 */
const OPEN_CONCURRENCY = 16;
const LOADS_WITHOUT_YIELDING = 64;
/** Deletions that share one sync of the data directory. Each blocks the event loop briefly. */
const DELETE_CONCURRENCY = 200;
/** Maximum concurrent log closes. Each needs several syncs, which the file system can batch. */
const CLOSES_MAX = 16;
/** One block each for the directory, `partition.metadata` and the leader epoch checkpoint. */
const NEW_LOG_BYTES = 3 * 4_096;
/** An idle log takes part in one of this many checks for removed segments. */
const IDLE_CHECK_ROUNDS = 60;

/** The logs of a data directory, and their checkpoints. */
export class Logs {
  readonly checkpoints: OffsetCheckpoints;
  readonly rebuildMarkers: LogMarkers;
  readonly emptiedMarkers: LogMarkers;
  /** Returns the number of connections, which share the descriptor limit. Set once listening. */
  connectionCount = (): number => 0;
  readonly #descriptors: DescriptorBudget;
  readonly #options: LogsOptions;
  readonly #byName = new Map<string, OpenLog>();
  readonly #fileLimits: FileLimits;
  readonly #syncDirectory: () => Promise<void>;
  readonly #syncQueue = new SyncQueue();
  readonly #journal: Journal | undefined;
  /** Timers for the delayed removal of deleted logs' files. */
  readonly #removalTimers = new Set<Timer>();
  /** Damage checks that were postponed because the disk was full. */
  readonly #postponedChecks = new Map<string, (log: Log) => string | undefined>();
  /** Set only while logs are being recovered after an unclean shutdown. */
  #recoveryWorkers: Workers | undefined;
  #setAsideCount = 0;
  #checkRound = 0;

  constructor(options: LogsOptions) {
    this.#options = options;
    const { runtime, directory, recoveryThreads } = options;
    const needsRecovery = !directory.isNew && directory.cleanShutdown === undefined;
    if (needsRecovery) this.#recoveryWorkers = runtime.workers.threads(recoveryThreads);

    const { disk, clock, network } = runtime;
    const { path } = directory;
    this.#descriptors = new DescriptorBudget(network.descriptorsMax);
    this.#fileLimits = new FileLimits({
      spareDescriptors: () =>
        this.#descriptors.spareCount({
          replicaCount: this.#byName.size,
          connectionCount: this.connectionCount(),
        }),
    });
    this.#syncDirectory = sharedSync(() => disk.syncFolder(path));
    this.checkpoints = new OffsetCheckpoints({
      ...options,
      disk,
      clock,
      path,
      logs: this.#byName,
      isDurable: directory.cleanShutdown !== undefined,
    });
    this.rebuildMarkers = new LogMarkers(disk, path, "naru-rebuild");
    this.emptiedMarkers = new LogMarkers(disk, path, "naru-emptied");

    const { journalBytes: bytesMax } = options;
    if (bytesMax >= JOURNAL_BYTES_MIN)
      this.#journal = new Journal({ ...options, dataDir: path, bytesMax });
  }

  get journal(): Journal | undefined {
    return this.#journal;
  }

  /** Whether a full disk has prevented the recovery of a log. The next start must repeat it. */
  get hasUnrecovered(): boolean {
    return this.#postponedChecks.size > 0 && this.#options.directory.cleanShutdown === undefined;
  }

  get reserve(): DiskReserve | undefined {
    return this.#options.reserve;
  }

  get savedRecords(): SavedRecords {
    return this.#options.savedRecords;
  }

  /** Restores the records that were durable only in the journal. Call it before opening any log. */
  async replayJournal(): Promise<void> {
    const { runtime, logger, directory } = this.#options;
    const isClean = directory.isNew || directory.cleanShutdown !== undefined;
    if (isClean && runtime.disk.stat(`${directory.path}/${JOURNAL_FILE}`) === undefined) return;
    await replayJournal({
      runtime,
      logger,
      directory: directory.path,
      logs: directory.partitions().filter(({ kind }) => kind === "log"),
      recoveryPointOf: ({ name }) => this.checkpoints.offsetOf("recoveryPoint", name) ?? 0,
      raiseRecoveryPoints: (endOffsets) => this.checkpoints.raiseRecoveryPoints(endOffsets),
    });
  }

  /** Syncs the segments whose records are in the journal, and writes the recovery points. */
  async checkpointRecoveryPoints(): Promise<void> {
    await this.#journal?.checkpoint();
    await this.checkpoints.write(["recoveryPoint"]);
    await this.checkpoints.rewriteIfStale();
  }

  /**
   * Cleans up the data directory at startup. Completes interrupted deletions and, like Kafka,
   * renames logs that are not in the metadata to `-stray`.
   */
  async cleanUpDirectories(topics: TopicsImage): Promise<void> {
    const { runtime, logger, directory } = this.#options;
    const { disk } = runtime;
    const all = directory
      .partitions()
      .map((entry) => ({ ...entry, reason: strayReason(entry, topics, directory.nodeId) }));
    const kept = new Set(all.filter(({ reason }) => reason === undefined).map(({ name }) => name));
    // A topic may have been deleted since its log was checked.
    for (const name of this.#byName.keys()) if (!kept.has(name)) await this.#close(name);
    await this.checkpoints.removeEntries((name) => !kept.has(name));

    for (const { reason, ...entry } of all) {
      if (entry.kind === "delete") {
        await disk.removeFolder(entry.path);
        logger.info(`${entry.path}: completed an interrupted deletion.`);
      }
      if (entry.kind !== "log" || reason === undefined) continue;
      if (entry.topicId === undefined && wasNeverWritten(disk, entry.path)) {
        // Left by a crash during log creation. Keeping these as strays would only accumulate them.
        await disk.removeFolder(entry.path);
        logger.info(`${entry.path}: ${reason} and no records. The directory was removed.`);
      } else {
        const path = directory.strayPath(entry);
        await moveLogDirectory(disk, entry.path, path);
        logger.warn(
          `${entry.path}: ${reason}. The directory was renamed to ${path} and will not be loaded.`,
        );
      }
    }

    await disk.syncFolder(directory.path);
  }

  /** Maximum number of concurrent `open` calls. */
  get openConcurrency(): number {
    return this.#recoveryWorkers === undefined ? OPEN_CONCURRENCY : this.#options.recoveryThreads;
  }

  /** Stops the recovery threads. Call it after all existing logs are open. */
  async endRecovery(): Promise<void> {
    const workers = this.#recoveryWorkers;
    this.#recoveryWorkers = undefined;
    await workers?.close();
  }

  /** Returns a log message that summarizes the recovery, or undefined after a clean shutdown. */
  describeRecovery(): string | undefined {
    const { directory } = this.#options;
    if (directory.isUnused || directory.cleanShutdown !== undefined) return undefined;
    const reports = Array.from(this.#byName.values(), ({ log }) => log.recovery);
    return describeRecoveries(reports, this.#setAsideCount);
  }

  /** Warns if opening these logs brings the process near its file descriptor limit. */
  checkDescriptors(replicas: readonly ReplicaId[]): void {
    const newCount = replicas.filter((replica) => !this.#byName.has(nameOf(replica))).length;
    if (newCount === 0) return;
    const warning = this.#descriptors.warning(this.#byName.size + newCount);
    if (warning !== undefined) advise(this.#options, "NARU_FILE_DESCRIPTOR_LIMIT", warning);
  }

  /** Opens or creates a log, unless it is open. */
  async open(replica: ReplicaId, config: LogConfig, { isReplicated = false } = {}): Promise<Log> {
    const name = nameOf(replica);
    const recoveryPoint = this.checkpoints.offsetOf("recoveryPoint", name);
    const options = {
      config,
      recoveryPoint: recoveryPoint ?? 0,
      cleanShutdown: this.#options.directory.cleanShutdown !== undefined,
      truncatesCompactedAtGap: isReplicated && recoveryPoint !== undefined,
      acceptsGaps: !isReplicated,
    };
    return this.#byName.get(name)?.log ?? (await this.#load(replica, options));
  }

  /**
   * Opens a log up to the first damaged batch of the segment with `offset`. That segment and all
   * later ones are saved first.
   */
  async openTruncated(replica: ReplicaId, config: LogConfig, offset: number): Promise<Log> {
    const { runtime, directory, savedRecords } = this.#options;
    const name = nameOf(replica);
    await this.#close(name);
    const segments = segmentsIn(runtime.disk, `${directory.path}/${name}`);
    const damaged = segments.findLast(({ baseOffset }) => baseOffset <= offset)!;
    for (const later of segments.slice(segments.indexOf(damaged) + 1).toReversed()) {
      await savedRecords.moveSegment(name, later);
    }
    await savedRecords.copySegment(name, damaged).catch((error: unknown) => {
      if (!isDiskError(error) || error.code !== "ENOSPC") throw error;
      return savedRecords.moveSegment(name, damaged);
    });
    this.#setAsideCount += segments.length - segments.indexOf(damaged);
    return this.#load(replica, { config, recoveryPoint: damaged.baseOffset, cleanShutdown: false });
  }

  /** Postpones a damage check. If it then finds damage, `open` fails, which stops the broker. */
  checkWhenOpened(replica: ReplicaId, check: (log: Log) => string | undefined): void {
    this.#postponedChecks.set(keyOf(replica), check);
  }

  /** Saves the segments of an open log and empties it, so that it is fetched again in full. */
  async rebuild(replica: ReplicaId, log: Log): Promise<void> {
    const { logger, savedRecords } = this.#options;
    const name = nameOf(replica);
    await log.truncateFullyAndStartAt(0, (segment) => savedRecords.moveSegment(name, segment));
    // After a crash before this write, the log appears damaged and the rebuild is repeated.
    await this.checkpoints.writeIfSpace();
    logger.warn(
      `${name}: copying the entire log from the leader again. The old segments are saved as ` +
        "*.damaged.log in the data directory.",
    );
  }

  /** Lists open logs in the checkpoint, so that the next start notices if one is missing. */
  async addToCheckpoint(replicas: readonly ReplicaId[]): Promise<void> {
    const logs = replicas.flatMap((replica) => this.#byName.get(nameOf(replica))?.log ?? []);
    const created = logs.filter((log) => !log.isCreationDurable);
    await forEachConcurrently(created, OPEN_CONCURRENCY, (log) => log.syncCreation());

    await this.checkpoints.addEntries(replicas.map(nameOf));
  }

  /**
   * Deletes logs. Their checkpoint entries are removed first, or a crash would report data loss.
   */
  async delete(replicas: readonly ReplicaId[]): Promise<void> {
    const names = new Set(replicas.map(nameOf));
    const logs = [...names].flatMap((name) => this.#byName.get(name)?.log ?? []);
    const unopened = replicas.filter((replica) => !this.#byName.has(nameOf(replica)));
    for (const name of names) this.#byName.delete(name);
    try {
      await this.checkpoints.removeEntries((name) => names.has(name));
      for (const log of logs) await log.close({ clean: false });
      // Flush their journal entries, which the next startup would treat as stale without a log.
      if (logs.some((log) => log.isInJournal)) await this.#journal?.checkpoint();
      await forEachConcurrently(logs, DELETE_CONCURRENCY, (log) => log.delete(this.#removalTimers));
      for (const replica of unopened) await this.#deleteUnopened(replica);
    } finally {
      for (const log of logs) await log.close({ clean: false });
    }
  }

  /** Yields the open logs with their names, for the cleaner. */
  *openLogs(): Generator<{ name: string; log: Log }> {
    for (const [name, { log }] of this.#byName) yield { name, log };
  }

  /** Applies retention to every log, and returns the number of deleted segments. */
  async applyRetention(): Promise<number> {
    const nowMs = this.#options.runtime.clock.nowMs();
    const due = [...this.#byName.values()].filter(({ log }) => log.prepareRetention(nowMs));
    // The first log writes the checkpoint before it deletes a segment. That write covers all logs.
    let removed = 0;
    for (const { log } of due) removed += await log.applyRetention(nowMs);
    return removed;
  }

  /** Measures the free space, and syncs rolled segments and logs whose `flush.ms` has passed. */
  maintain(): void {
    this.reserve?.refresh();
    for (const { log } of this.#byName.values()) log.maintain();
  }

  /** Throws if an active segment was removed. Checks the written logs, and idle ones in turn. */
  checkFilesExist(): void {
    this.#checkRound += 1;

    let slot = this.#checkRound;
    for (const { log } of this.#byName.values()) {
      if (log.layout.hasUncheckedWrites || slot % IDLE_CHECK_ROUNDS === 0)
        log.layout.checkFilesExist();
      slot += 1;
    }
  }

  expireProducers(expirationMs: number): void {
    const nowMs = this.#options.runtime.clock.nowMs();
    for (const { log } of this.#byName.values()) log.expireProducers(nowMs, expirationMs);
  }

  /**
   * Closes every log. With `clean`, logs are synced and snapshotted, so that the next startup can
   * skip recovery.
   */
  async close(options: { clean: boolean }): Promise<void> {
    if (options.clean) await this.#journal?.drain();
    else this.#journal?.stop();
    await this.endRecovery();
    await forEachConcurrently(this.#byName.values(), CLOSES_MAX, ({ log }) => log.close(options));
    await this.#journal?.close();
    for (const timer of this.#removalTimers) timer.cancel();
    this.#removalTimers.clear();
    this.checkpoints.cancelThrottled();
    await (options.clean ? this.checkpoints.write() : this.checkpoints.whenWritten());
    this.#byName.clear();
  }

  /** Checkpoints early, because a lost segment above the recovery point passes for a torn write. */
  #checkpointSoon(): void {
    this.checkpoints.writeThrottled((error) => this.#onFailed(error));
  }

  #onFailed(error: unknown): void {
    // The journal may have the only durable copy of the last records.
    this.#journal?.stop();
    this.#options.onDiskFailure(error);
  }

  /** Removes the directory of a log that could not be opened because the disk was full. */
  async #deleteUnopened(replica: ReplicaId): Promise<void> {
    const { runtime, directory } = this.#options;
    const path = `${directory.path}/${nameOf(replica)}`;
    this.#postponedChecks.delete(keyOf(replica));
    if (runtime.disk.stat(path) === undefined) return;
    const renamed = await markDirectoryDeleted(runtime, path, replica);
    await this.#syncDirectory();
    await runtime.disk.removeFolder(renamed);
  }

  /** Saves the segments that follow a gap. */
  async #setAsideSegments(
    replica: ReplicaId,
    segments: readonly Pick<Segment, "path" | "baseOffset">[],
    kind: "damaged" | "detached",
  ): Promise<void> {
    // The log must still count as damaged if the broker stops before it has registered.
    if (kind === "damaged") {
      await this.checkpoints.raiseRecoveryPoints(new Map([[replica, segments[0]!.baseOffset]]));
    }

    for (const segment of segments.toReversed()) {
      await this.savedRecords.moveSegment(nameOf(replica), segment, kind);
    }
    this.#setAsideCount += segments.length;
  }

  async #saveTail(name: string, rest: SegmentTail, kind: "damaged" | "detached"): Promise<void> {
    const path = await this.savedRecords.copySegment(name, rest, kind);
    this.#setAsideCount += 1;
    this.#options.logger.warn(
      `${rest.path} is truncated at an invalid batch. The later batches, from offset ` +
        `${rest.baseOffset}, are no longer part of the log, and are saved as ${path}.`,
    );
  }

  async #close(name: string): Promise<void> {
    await this.#byName.get(name)?.log.close({ clean: false });
    this.#byName.delete(name);
  }

  async #load(
    { topic, partition, topicId }: ReplicaId,
    options: Pick<
      LogOptions,
      "config" | "recoveryPoint" | "cleanShutdown" | "truncatesCompactedAtGap" | "acceptsGaps"
    >,
  ): Promise<Log> {
    const { runtime, logger, directory, tail, writeScheduler, decompressedBatchBytesMax } =
      this.#options;
    const replica = { topic, partition, topicId };
    const name = nameOf(replica);
    const path = `${directory.path}/${name}`;
    if (runtime.disk.stat(path) === undefined) {
      this.reserve?.claimOrThrow(
        isInternalTopic(topic) ? "internal" : "create",
        path,
        NEW_LOG_BYTES,
      );
      await this.checkpoints.rewriteIfStale();
    }
    // A new or clean log waits for no I/O, so thousands in a row would block health checks.
    if (this.#byName.size >= LOADS_WITHOUT_YIELDING) await runtime.clock.after(0);

    const offsets = this.checkpoints.offsetsOf(name);
    const savedKind = options.acceptsGaps === true ? "detached" : "damaged";
    const log = await Log.open({
      ...replica,
      ...options,
      runtime,
      logger,
      directory: path,
      ...offsets,
      setAside: (segments) => this.#setAsideSegments(replica, segments, savedKind),
      // `openTruncated` does not set `acceptsGaps`, and has already copied the whole segment.
      saveTail:
        "acceptsGaps" in options ? (rest) => this.#saveTail(name, rest, savedKind) : undefined,
      // Worker threads cannot access an in-memory disk.
      recoveryWorkers: runtime.disk.outlivesProcess === true ? this.#recoveryWorkers : undefined,
      tail,
      fileLimits: this.#fileLimits,
      producerLimit: this.#options.producerLimit,
      syncParent: this.#syncDirectory,
      syncQueue: this.#syncQueue,
      journal: this.#journal,
      reserve: this.reserve,
      isInternal: isInternalTopic(topic),
      onSync: this.#options.onSync,
      scheduler: writeScheduler,
      decompressedBatchBytesMax,
      onDiskFailure: (error) => this.#onFailed(error),
      onUnwritable: (reason) => this.#options.onUnwritable(replica, reason),
      checkpointLogStart: () => this.checkpoints.writeLogStartOf(name),
      onSegmentSynced: () => this.#checkpointSoon(),
    });
    const damage = this.#postponedChecks.get(keyOf(replica))?.(log);
    this.#postponedChecks.delete(keyOf(replica));
    if (damage !== undefined) {
      await log.close({ clean: false });
      const hint =
        "Restart the broker so that it registers an unclean shutdown and repairs the log.";
      throw new CorruptLogError(`${name}: ${damage}`, { path, hint });
    }
    log.updateHighWatermark(Math.min(offsets.highWatermark, log.logEndOffset));
    this.#byName.set(name, { ...replica, log });
    return log;
  }
}

function keyOf({ topicId, partition }: ReplicaId): string {
  return `${topicId} ${partition}`;
}

interface OpenLog extends ReplicaId {
  readonly log: Log;
}

/** Returns `<topic>-<partition>`, the name of a log's directory. */
export function nameOf({ topic, partition }: Omit<ReplicaId, "topicId">): string {
  return `${topic}-${partition}`;
}
