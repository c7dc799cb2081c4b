import { isDiskError, type Disk, type Logger } from "@naru/runtime";
import type { DiskReserve } from "../../log/disk-reserve.ts";
import { forEachConcurrently } from "../../log/for-each-concurrently.ts";
import { PARTITION_METADATA, writeTopicId } from "../../log/partition-metadata.ts";
import type { FoundPartition } from "./data-directory.ts";

const WRITE_CONCURRENCY = 16;
const BLOCK_BYTES = 4_096;

/**
 * Gives each log its own `partition.metadata`. Release 0.5.0 wrote hard links, which
 * `kubectl cp` copies as empty files. Each replacement is atomic, and a failure is only logged.
 */
export async function replaceHardLinks(
  partitionDirs: readonly FoundPartition[],
  { disk, logger, reserve }: { disk: Disk; logger: Logger; reserve: DiskReserve | undefined },
): Promise<void> {
  const failures: Error[] = [];
  await forEachConcurrently(partitionDirs, WRITE_CONCURRENCY, async ({ path, topicId }) => {
    try {
      const linkCount = disk.stat(`${path}/${PARTITION_METADATA}`)?.linkCount ?? 1;
      if (linkCount === 1 || topicId === undefined) return;

      reserve?.claimOrThrow("create", path, BLOCK_BYTES);
      await writeTopicId(disk, path, topicId);
    } catch (error) {
      if (!isDiskError(error)) throw error;
      failures.push(error);
    }
  });
  if (failures.length === 0) return;

  logger.warn(
    `${failures.length} hard link(s) to ${PARTITION_METADATA} could not be replaced: ${failures[0]!.message} ` +
      "The next start retries. Until then, do not use 'kubectl cp' for backups.",
  );
}
