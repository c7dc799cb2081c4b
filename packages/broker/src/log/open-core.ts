import type { DiskError } from "@naru/runtime";

import { EpochCheckpoint } from "./epoch-checkpoint.ts";
import { LeaderEpochCache } from "./leader-epoch-cache.ts";
import type { LogConfig } from "./log-config.ts";
import { LogCore } from "./log-core.ts";
import { loadLog } from "./log-loader.ts";
import type { LogOptions } from "./log-options.ts";
import { LogStartMarker } from "./log-start-marker.ts";
import { LogTail } from "./log-tail.ts";
import { ensureTopicId } from "./partition-metadata.ts";
import { ProducerSnapshots } from "./producer-snapshots.ts";
import { ProducerState } from "./producer-state.ts";
import { describeRecovery, type RecoveryReport } from "./recovery-report.ts";

/** Creates or recovers the directory of a log, and builds the log's state from it. */
export async function openCore(
  options: LogOptions,
): Promise<{ core: LogCore; recovery: RecoveryReport }> {
  const { runtime, directory, logger, tail, fileLimits } = options;
  const { disk, clock } = runtime;
  const name = `${options.topic}-${options.partition}`;

  const existed = disk.stat(directory) !== undefined;
  if (!existed) disk.makeFolder(directory);
  await ensureTopicId(disk, directory, options.topicId);
  const entries = existed ? disk.list(directory) : [];

  const warn = (message: string): void => logger.warn(message);
  const epochs = new LeaderEpochCache();
  let config = (): LogConfig => options.config;
  const random = runtime.random.fork(`log ${name}`);
  const context = {
    disk,
    clock,
    random,
    directory,
    pool: tail.pool,
    fileLimits,
    config: () => config(),
    warn,
    onSync: options.onSync,
  };
  const parts = {
    runtime,
    logger,
    name,
    topicId: options.topicId,
    directory,
    context,
    pool: tail.pool,
    decompressedBatchBytesMax: options.decompressedBatchBytesMax,
    fileLimits,
    syncQueue: options.syncQueue,
    journal: options.journal,
    reserve: options.reserve,
    isInternal: options.isInternal ?? false,
    tail: new LogTail(tail),
    producers: new ProducerState(),
    snapshots: new ProducerSnapshots({ disk, directory, warn }),
    epochs,
    epochCheckpoint: new EpochCheckpoint({ disk, directory, cache: epochs, fileLimits, warn }),
    onDiskFailure: (error: DiskError) => options.onDiskFailure(error),
    onUnwritable: (reason: string) => options.onUnwritable?.(reason),
    checkpointLogStart: async () => await options.checkpointLogStart?.(),
    onSegmentSynced: () => options.onSegmentSynced?.(),
    syncParent: options.syncParent,
    startMarker: new LogStartMarker(disk, directory, entries),
  };
  const logStartOffset = Math.max(options.logStartOffset, parts.startMarker.offset ?? 0);
  const loaded = await loadLog({ ...options, ...parts, entries, logStartOffset });
  const recoveryPoint = loaded.logEndOffset;
  const core = new LogCore(parts, loaded, { config: options.config, recoveryPoint });
  core.cleanedOffset = options.cleanedOffset;
  config = () => core.config;
  const summary = describeRecovery(name, loaded.recovery);
  if (summary !== undefined) logger.info(summary);
  await core.writeEpochs();
  parts.producers.setLimit(options.producerLimit);
  return { core, recovery: loaded.recovery };
}
