import { isDiskError, type Clock, type Logger } from "@naru/runtime";

import type { DiskReserve } from "../disk-reserve.ts";
import type { Log } from "../log.ts";
import type { CleanableLog } from "./cleanable.ts";
import { describeCleaning } from "./cleaning-report.ts";
import { UncleanableError } from "./clean-log.ts";
import { isResolved, type Postponement } from "./pass-plan.ts";
import { Throttle } from "./throttle.ts";

/** Tombstones expire without any change to their log, so the result of a dry run expires too. */
const POSTPONEMENT_MS_MAX = 3_600_000;

/** The broker's `log.cleaner.*` settings. */
export interface CleanerConfig {
  readonly enable: boolean;
  readonly threads: number;
  /** Divided among concurrent passes. */
  readonly dedupeBufferBytes: number;
  readonly loadFactor: number;
  readonly ioBufferBytes: number;
  readonly ioBytesPerSecond: number;
}

export interface NamedLog {
  readonly name: string;
  readonly log: Log;
}

export interface LogCleanerOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly config: () => CleanerConfig;
  readonly reserve?: DiskReserve | undefined;
  logs(): Iterable<NamedLog>;
  /** Resolves when the logs' current recovery points are durably checkpointed. */
  checkpointRecoveryPoints(): Promise<void>;
  checkpointCleanedOffsets(): Promise<void>;
}

interface Candidate extends NamedLog {
  readonly cleanable: CleanableLog;
}

/** A postponed pass, and the state of its log at that time. */
interface PostponedPass {
  readonly postponement: Postponement;
  readonly cleanable: CleanableLog;
  readonly firstOffset: number;
  readonly expiryMs: number;
}

/** Compacts the logs with `cleanup.policy=compact`, starting with the dirtiest. */
export class LogCleaner {
  /** The monotonic time of the last search for a log to compact. */
  lastRunMs: number;
  readonly #options: LogCleanerOptions;
  readonly #throttle: Throttle;
  /** Logs with an unreadable batch. They are retried after a broker restart. */
  readonly #uncleanable = new WeakSet<Log>();
  /** Logs whose lack of disk space has been logged since their last complete pass. */
  readonly #logsLackingSpace = new WeakSet<Log>();
  readonly #postponed = new WeakMap<Log, PostponedPass>();
  readonly #inProgress = new Set<Log>();
  readonly #stop = new AbortController();
  #running: Promise<unknown> = Promise.resolve();

  constructor(options: LogCleanerOptions) {
    this.#options = options;
    this.lastRunMs = options.clock.monotonicMs();
    this.#throttle = new Throttle(options.clock, () => options.config().ioBytesPerSecond);
  }

  get uncleanableCount(): number {
    let count = 0;
    for (const { log } of this.#options.logs()) if (this.#uncleanable.has(log)) count += 1;
    return count;
  }

  /** Compacts logs until none is due. Rejects if the disk fails. */
  run(): Promise<void> {
    return this.#enqueue(
      ({ cleanable }) => cleanable.isDue || this.#isUrgent(cleanable.cleanableBytes),
    );
  }

  /** Like `run`, but only for the logs that must be compacted to keep the disk from filling. */
  runUrgent(): Promise<void> {
    return this.#enqueue(({ log, cleanable }) => {
      // Only `run` retries a failed write, because the space that it needs is unknown.
      const hasFailed = this.#logsLackingSpace.has(log) && !this.#postponed.has(log);
      return this.#isUrgent(cleanable.cleanableBytes) && !hasFailed;
    });
  }

  /** Aborts the running passes, and resolves when they have ended. */
  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#running;
  }

  #isUrgent(uncompactedBytes: number): boolean {
    return uncompactedBytes >= (this.#options.reserve?.uncompactedBytesMax ?? Infinity);
  }

  /** Returns whether the log and the free space have changed too little for another dry run. */
  #isPostponed({ log, cleanable }: Candidate): boolean {
    const { reserve, clock } = this.#options;
    const last = this.#postponed.get(log);
    if (last === undefined || reserve === undefined) return false;

    if (isResolved(last.postponement, reserve) || clock.monotonicMs() >= last.expiryMs)
      return false;
    if (log.layout.firstOffset !== last.firstOffset) return false;

    return cleanable.isDue
      ? last.cleanable.isDue && cleanable.endOffset === last.cleanable.endOffset
      : !this.#isUrgent(cleanable.cleanableBytes - last.cleanable.cleanableBytes);
  }

  #compactedBytes(): number {
    let bytes = 0;
    for (const { log } of this.#options.logs())
      if (log.config.cleanupCompact) bytes += log.sizeBytes;
    return bytes;
  }

  async #enqueue(isDue: (candidate: Candidate) => boolean): Promise<void> {
    const { enable, threads } = this.#options.config();
    if (!enable) return;

    const finishedLogs = new Set<Log>();
    const passes = this.#running.then(() =>
      Promise.all(Array.from({ length: threads }, () => this.#cleanDue(isDue, finishedLogs))),
    );
    // `stop` and the next run await this promise, and must not see its error.
    this.#running = passes.catch(() => {});
    await passes;
  }

  async #cleanDue(isDue: (candidate: Candidate) => boolean, finishedLogs: Set<Log>): Promise<void> {
    for (;;) {
      const next = this.#stop.signal.aborted ? undefined : this.#findDirtiest(isDue, finishedLogs);
      if (next === undefined) return;
      this.#inProgress.add(next.log);
      try {
        if (!(await this.#clean(next))) finishedLogs.add(next.log);
      } finally {
        this.#inProgress.delete(next.log);
      }
    }
  }

  #findDirtiest(
    isDue: (candidate: Candidate) => boolean,
    finishedLogs: ReadonlySet<Log>,
  ): Candidate | undefined {
    const nowMs = this.#options.clock.nowMs();
    this.lastRunMs = this.#options.clock.monotonicMs();

    let dirtiest: Candidate | undefined;
    for (const { name, log } of this.#options.logs()) {
      if (!log.config.cleanupCompact || log.isTruncating || finishedLogs.has(log)) continue;
      if (this.#inProgress.has(log) || this.#uncleanable.has(log)) continue;

      const candidate = { name, log, cleanable: log.cleanable(nowMs) };
      const isDirtier = candidate.cleanable.dirtyRatio > (dirtiest?.cleanable.dirtyRatio ?? -1);
      if (isDirtier && isDue(candidate) && !this.#isPostponed(candidate)) dirtiest = candidate;
    }
    return dirtiest;
  }

  /** Runs one pass. Returns whether it made progress, so that the log may need another pass. */
  async #clean({ name, log, cleanable }: Candidate): Promise<boolean> {
    const { logger } = this.#options;
    const { threads, dedupeBufferBytes, loadFactor, ioBufferBytes } = this.#options.config();
    this.#postponed.delete(log);

    try {
      if (log.recoveryPoint < cleanable.endOffset) await log.syncSegments();
      await this.#options.checkpointRecoveryPoints();
      const report = await log.clean({
        memoryBytes: Math.floor(dedupeBufferBytes / Math.max(1, threads)),
        loadFactor,
        // Half of the buffer is for reads, half for writes.
        chunkBytes: Math.max(1, Math.floor(ioBufferBytes / Math.max(1, threads) / 2)),
        throttle: this.#throttle,
        signal: this.#stop.signal,
        compactedBytes: this.#compactedBytes(),
      });
      if (report === undefined) return false;
      if ("reason" in report) {
        this.#postpone({ name, log, cleanable }, report);
        return false;
      }

      await this.#options.checkpointCleanedOffsets();
      this.#logsLackingSpace.delete(log);
      logger.info(describeCleaning(name, report));
      if (report.keylessCount > 0)
        logger.warn(`${name}: compaction deleted ${report.keylessCount} record(s) without a key.`);
      return report.endOffset > report.startOffset;
    } catch (error) {
      if (!log.isClosed) this.#onPassFailed({ name, log }, error);
      return false;
    }
  }

  #postpone({ name, log, cleanable }: Candidate, postponement: Postponement): void {
    if (log.isTruncating) return;

    const { firstOffset } = log.layout;
    const expiryMs = this.#options.clock.monotonicMs() + POSTPONEMENT_MS_MAX;
    this.#postponed.set(log, { postponement, cleanable, firstOffset, expiryMs });
    if (postponement.reason === "does-not-fit") this.#warnLowDiskSpace({ name, log });
  }

  /** Logs a failure that affects only one log, and throws any other. */
  #onPassFailed({ name, log }: NamedLog, error: unknown): void {
    const { logger } = this.#options;

    if (error instanceof UncleanableError) {
      this.#uncleanable.add(log);
      logger.error(
        `${name}: ${error.message} The log remains available, but will not be compacted until the broker restarts.`,
      );
    } else if (!isDiskError(error) || error.code !== "ENOSPC") throw error;
    else this.#warnLowDiskSpace({ name, log });
  }

  #warnLowDiskSpace({ name, log }: NamedLog): void {
    if (this.#logsLackingSpace.has(log)) return;

    this.#logsLackingSpace.add(log);
    this.#options.logger.warn(
      `${name}: compaction is postponed, because the copy of a segment does not fit on the disk. Free space; no restart is needed.`,
    );
  }
}
