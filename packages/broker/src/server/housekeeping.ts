import { isDiskError } from "@naru/runtime";
import type { Clock, Logger, Timer } from "@naru/runtime";
import { LogCleaner } from "../log/cleaner/log-cleaner.ts";
import { deferIfInUse } from "../log/defer-if-in-use.ts";
import type { BrokerConfig } from "../config/broker-config.ts";
import type { BackupRequests } from "./backup/backup-requests.ts";
import type { DataDirectory } from "./data-directory/data-directory.ts";
import { cleanerConfigOf } from "./log-settings.ts";
import type { Logs } from "./logs.ts";
import type { MetadataPublisher } from "./metadata-publisher.ts";
import type { TotalRetention } from "../partition/total-retention.ts";

/** Maximum interval between checks of `flush.ms`. With Kafka's default, it is never checked. */
const FLUSH_CHECK_MS_MAX = 1_000;
/** Interval of the size limit, and of retention and compaction while disk space is short. */
const URGENT_INTERVAL_MS = 1_000;
const FILE_CHECK_MS = 1_000;
const WARNING_INTERVAL_MS = 3_600_000;

export interface HousekeepingOptions {
  clock: Clock;
  logger: Logger;
  logs: Logs;
  directory: Pick<DataDirectory, "writePostponed">;
  publisher: MetadataPublisher;
  totalRetention: TotalRetention | undefined;
  backups: BackupRequests | undefined;
  config: () => BrokerConfig;
  /** Returns the names of the logs that are not in their ISR. */
  outOfSyncLogs(): string[];
  /** Throws if an open segment was removed. */
  checkFilesExist(): void;
  onFailure(error: unknown): void;
}

/** Runs the broker's periodic tasks: retention, compaction, time-based flushes and checkpoints. */
export class Housekeeping {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #timers = new Set<Timer>();
  readonly cleaner: LogCleaner;
  #isStopped = false;
  #lastWarningMs = -Infinity;

  constructor(options: HousekeepingOptions) {
    this.#clock = options.clock;
    this.#logger = options.logger;
    const { logs, config, logger } = options;
    this.cleaner = new LogCleaner({
      clock: this.#clock,
      logger,
      config: () => cleanerConfigOf(config()),
      reserve: logs.reserve,
      logs: () => logs.openLogs(),
      checkpointRecoveryPoints: () => logs.checkpoints.write(["recoveryPoint"]),
      checkpointCleanedOffsets: () => logs.checkpoints.write(["cleanedOffset"]),
    });

    if (options.totalRetention !== undefined) logger.info(options.totalRetention.describeUsage());
    this.#scheduleTasks(options);
  }

  #scheduleTasks(options: HousekeepingOptions): void {
    const { logs, publisher, config, logger } = options;
    const handleFailure = (error: unknown): "go on" | "stop" => {
      if (!isDiskError(error) || error.code !== "ENOSPC") {
        options.onFailure(error);
        return "stop";
      }
      this.#warnDiskFull(error);
      return "go on";
    };
    const scheduleEvery = (
      intervalMs: () => number,
      work: () => void | Promise<unknown>,
      initialDelayMs?: number,
    ): void =>
      this.#scheduleTask(initialDelayMs ?? intervalMs(), { intervalMs, work, handleFailure });
    scheduleEvery(
      () => Math.min(config().logFlushSchedulerIntervalMs, FLUSH_CHECK_MS_MAX),
      () => {
        logs.maintain();
        publisher.createPostponedLogs();
        return options.directory.writePostponed();
      },
    );
    scheduleEvery(
      () => FILE_CHECK_MS,
      () => checkFiles(options),
    );
    scheduleEvery(
      () => config().producerIdExpirationCheckIntervalMs,
      () => logs.expireProducers(config().producerIdExpirationMs),
    );
    scheduleEvery(
      () => config().logRetentionCheckIntervalMs,
      async () => {
        // At a shorter interval, a backfill with old timestamps would create many small segments.
        for (const { log } of logs.openLogs()) log.roll({ ifOverdue: true });

        const removed = await logs.applyRetention();
        if (removed > 0) logger.info(`Retention removed ${removed} segments.`);
        await logs.savedRecords.expire(options.outOfSyncLogs());
      },
      Math.min(config().logInitialTaskDelayMs, config().logRetentionCheckIntervalMs),
    );
    scheduleEvery(
      () => URGENT_INTERVAL_MS,
      () => applyUrgentRetention(options),
    );
    scheduleEvery(
      () => URGENT_INTERVAL_MS,
      () => this.cleaner.runUrgent(),
    );
    scheduleEvery(
      () => Math.max(1, config().logCleanerBackoffMs),
      () => this.cleaner.run(),
    );
    scheduleEvery(
      () => config().logFlushOffsetCheckpointIntervalMs,
      () => logs.checkpointRecoveryPoints(),
    );
    scheduleEvery(
      () => config().logFlushStartOffsetCheckpointIntervalMs,
      () => logs.checkpoints.write(["logStart"]),
    );
    scheduleEvery(
      () => config().replicaHighWatermarkCheckpointIntervalMs,
      () => logs.checkpoints.write(["highWatermark"]),
    );
  }

  /** Logs a rate-limited warning, because every task keeps failing while the disk is full. */
  #warnDiskFull(error: Error): void {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs - this.#lastWarningMs < WARNING_INTERVAL_MS) return;
    this.#lastWarningMs = nowMs;
    this.#logger.warn(`${error.message} Checkpoints are postponed. Free disk space.`);
  }

  /** Stops all periodic work. Resolves when no log is being cleaned. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    for (const timer of this.#timers) timer.cancel();
    await this.cleaner.stop();
  }

  /** Schedules a task with a fixed delay: each run starts one interval after the previous ends. */
  #scheduleTask(
    delayMs: number,
    task: {
      intervalMs: () => number;
      work: () => void | Promise<unknown>;
      /**
       * Decides whether to continue. A full disk is retried, and other failures stop the broker.
       */
      handleFailure(error: unknown): "go on" | "stop";
    },
  ): void {
    const timer = this.#clock.schedule(delayMs, () => {
      this.#timers.delete(timer);
      const reschedule = (): void => {
        if (!this.#isStopped) this.#scheduleTask(task.intervalMs(), task);
      };
      Promise.resolve()
        .then(() => deferIfInUse(this.#logger, task.work()))
        .then(reschedule, (error: unknown) => {
          if (!this.#isStopped && task.handleFailure(error) === "go on") reschedule();
        });
    });

    this.#timers.add(timer);
  }
}

function checkFiles(options: HousekeepingOptions): Promise<void> | undefined {
  options.checkFilesExist();
  return options.backups?.poll();
}

async function applyUrgentRetention({ totalRetention, logs }: HousekeepingOptions): Promise<void> {
  await totalRetention?.enforce();
  if (logs.reserve?.isNearlyReached === true) await logs.applyRetention();
}
