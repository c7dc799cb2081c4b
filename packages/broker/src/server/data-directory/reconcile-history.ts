import type { Logger, Runtime } from "@naru/runtime";
import { archiveStaleJournal } from "../../log/journal/replay-journal.ts";
import {
  checkMetadataEnd,
  checkMetadataExists,
  metadataSegmentsEnd,
} from "./check-metadata-history.ts";
import { checkSingleHistory, findOverlap } from "./check-single-history.ts";
import { CLEAN_SHUTDOWN, readCleanShutdown, removeCleanShutdown } from "./clean-shutdown.ts";
import { isRunningSnapshot } from "./is-running-snapshot.ts";
import { readStoredLogs } from "./stored-logs.ts";

interface HistoryOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly path: string;
  readonly nodeId: number;
}

/**
 * Checks that the files of a node with an embedded controller belong together. Discards a clean
 * shutdown marker or a journal that a copy has left behind. Changes nothing if it throws.
 */
export async function reconcileHistory({
  runtime,
  logger,
  path,
  nodeId,
}: HistoryOptions): Promise<void> {
  const { disk } = runtime;
  checkMetadataExists(disk, path);

  const logs = readStoredLogs(disk, path);
  for (const log of logs) {
    // An overlap alone is no reason to fail, because a broker may have been serving this log.
    const overlap = await findOverlap(disk, log);
    if (overlap === undefined) continue;

    logger.warn(
      `${overlap} Consumers may receive records that compaction has deleted. ` +
        'See "Mixed copies" in docs/operating/damaged-data.md.',
    );
  }

  const shutdown = readCleanShutdown(disk, path);
  if (shutdown === undefined) return;

  const metadataEnd = metadataSegmentsEnd(disk, path);
  if (metadataEnd !== undefined && metadataEnd !== shutdown.metadataEndOffset) {
    if (await isRunningSnapshot(disk, { path, nodeId }, logs)) {
      logger.warn(
        `Ignoring ${path}/${CLEAN_SHUTDOWN}, because the other files are a snapshot of a running broker.`,
      );
      return await removeCleanShutdown(disk, path);
    }
    await checkMetadataEnd(disk, path, shutdown);
  }

  await checkSingleHistory(disk, path, logs);
  if (logs.some(({ markers }) => markers.length > 0)) {
    await archiveStaleJournal({ runtime, logger, directory: path, logs });
  }
}
