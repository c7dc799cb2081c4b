import type { Clock, Logger } from "@naru/runtime";

import type { Log } from "../log.ts";
import type { CleanableLog } from "./cleanable.ts";
import { describeCleaning } from "./cleaning-report.ts";
import { UncleanableError } from "./clean-log.ts";
import { Throttle } from "./throttle.ts";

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
  logs(): Iterable<NamedLog>;
  /** Resolves when the logs' current recovery points are durably checkpointed. */
  checkpointRecoveryPoints(): Promise<void>;
  checkpointCleanedOffsets(): Promise<void>;
}

/** Compacts the logs with `cleanup.policy=compact`, starting with the dirtiest. */
export class LogCleaner {
  /** The monotonic time of the last search for a log to compact. */
  lastRunMs: number;
  readonly #options: LogCleanerOptions;
  readonly #throttle: Throttle;
  /** Logs with an unreadable batch. They are retried after a broker restart. */
  readonly #uncleanable = new WeakSet<Log>();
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

  /** Compacts logs until none is due. Rejects if the disk fails or is full. */
  async run(): Promise<void> {
    const { enable, threads } = this.#options.config();
    if (!enable) return;
    const done = new Set<Log>();
    const passes = Promise.all(Array.from({ length: threads }, () => this.#cleanDue(done)));
    // `stop` awaits this promise and must not see its error.
    this.#running = passes.catch(() => {});
    await passes;
  }

  /** Aborts the running passes, and resolves when they have ended. */
  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#running;
  }

  async #cleanDue(done: Set<Log>): Promise<void> {
    for (;;) {
      const next = this.#stop.signal.aborted ? undefined : this.#dirtiest(done);
      if (next === undefined) return;
      this.#inProgress.add(next.log);
      try {
        if (!(await this.#clean(next))) done.add(next.log);
      } finally {
        this.#inProgress.delete(next.log);
      }
    }
  }

  #dirtiest(done: ReadonlySet<Log>): (NamedLog & { cleanable: CleanableLog }) | undefined {
    const nowMs = this.#options.clock.nowMs();
    this.lastRunMs = this.#options.clock.monotonicMs();
    let dirtiest: (NamedLog & { cleanable: CleanableLog }) | undefined;
    for (const { name, log } of this.#options.logs()) {
      if (!log.config.cleanupCompact || log.isTruncating || done.has(log)) continue;
      if (this.#inProgress.has(log) || this.#uncleanable.has(log)) continue;
      const cleanable = log.cleanable(nowMs);
      if (!cleanable.isDue) continue;
      if (dirtiest !== undefined && cleanable.dirtyRatio <= dirtiest.cleanable.dirtyRatio) continue;
      dirtiest = { name, log, cleanable };
    }
    return dirtiest;
  }

  /** Runs one pass. Returns whether it made progress, so that the log may need another pass. */
  async #clean({ name, log, cleanable }: NamedLog & { cleanable: CleanableLog }): Promise<boolean> {
    const { logger } = this.#options;
    const { threads, dedupeBufferBytes, loadFactor, ioBufferBytes } = this.#options.config();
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
      });
      if (report === undefined) return false;
      await this.#options.checkpointCleanedOffsets();
      logger.info(describeCleaning(name, report));
      return report.endOffset > report.startOffset;
    } catch (error) {
      if (log.isClosed) return false;
      if (!(error instanceof UncleanableError)) throw error;
      this.#uncleanable.add(log);
      logger.error(
        `${name}: ${error.message} The log remains available, but will not be compacted until the broker restarts.`,
      );
      return false;
    }
  }
}
