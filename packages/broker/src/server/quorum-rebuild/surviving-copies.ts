import { isErrorNamed, messageOf, silentLogger, type Disk } from "@naru/runtime";
import {
  RESTORE_METADATA_ADVICE,
  type DataFolderError,
} from "../data-directory/data-directory-error.ts";
import {
  METADATA_COPY_DIRECTORY,
  METADATA_DIRECTORY,
} from "../data-directory/partition-directories.ts";
import type { MetadataBatch } from "../metadata-log/metadata-batch.ts";
import { endOf, isSameEnd, type LogEnd } from "../metadata-log/metadata-segments.ts";
import { readQuorumState } from "../metadata-log/quorum-state.ts";
import { readStoredMetadata, type StoredMetadata } from "../metadata-log/stored-metadata.ts";

/** A controller's log or a broker's copy of it. */
export interface SurvivingCopy {
  readonly directory: string;
  /** Undefined if the copy is empty or damaged. */
  readonly stored?: StoredMetadata;
  /** The reason why the copy cannot be used. */
  readonly problem?: string;
}

export interface SurvivingCopies {
  readonly copies: readonly SurvivingCopy[];
  readonly best: SurvivingCopy | undefined;
}

/**
 * Reads the metadata in some nodes' directories without changing it, and selects the best copy.
 *
 * A broker's copy has only committed records. A controller that lost the end of its log continues
 * in a higher epoch, so its log is preferred only if it contains the end of the best broker's copy.
 */
export async function readSurvivingCopies(
  disk: Disk,
  directories: readonly string[],
): Promise<SurvivingCopies> {
  const logs = directories
    .flatMap((path) => [`${path}/${METADATA_COPY_DIRECTORY}`, `${path}/${METADATA_DIRECTORY}`])
    .filter((directory) => disk.stat(directory) !== undefined);
  const controllerLogs = logs.filter((directory) => isControllerLog(disk, directory));
  const brokerLogs = logs.filter((directory) => !controllerLogs.includes(directory));

  const copies: SurvivingCopy[] = [];
  for (const directory of brokerLogs) copies.push(await readCopy(disk, directory));

  const committedEnd = latestCopy(copies)?.stored?.end;
  for (const directory of controllerLogs)
    copies.push(await readCopy(disk, directory, committedEnd));

  return { copies, best: latestCopy(copies) };
}

function isControllerLog(disk: Disk, directory: string): boolean {
  if (!directory.endsWith(METADATA_DIRECTORY)) return false;
  const brokerCopy = directory.slice(0, -METADATA_DIRECTORY.length) + METADATA_COPY_DIRECTORY;
  return disk.stat(brokerCopy) !== undefined || readQuorumState(disk, directory) !== undefined;
}

async function readCopy(
  disk: Disk,
  directory: string,
  committedEnd?: LogEnd,
): Promise<SurvivingCopy> {
  let hasDiverged = false;
  const onBatch = (batch: MetadataBatch): void => {
    if (
      committedEnd &&
      batch.baseOffset < committedEnd.offset &&
      committedEnd.offset <= batch.nextOffset
    )
      hasDiverged = !isSameEnd(endOf(batch), committedEnd);
  };

  try {
    const stored = await readStoredMetadata(disk, directory, silentLogger, {
      isReadOnly: true,
      onBatch,
    });
    if (stored.image.features.metadataVersion === 0) return { directory, problem: "empty" };
    const isIncomplete = hasDiverged || stored.end.offset < (committedEnd?.offset ?? 0);
    return isIncomplete
      ? { directory, stored, problem: "lacks committed records" }
      : { directory, stored };
  } catch (error) {
    if (!isDamage(error)) throw error;
    return {
      directory,
      problem: `damaged: ${messageOf(error).replace(RESTORE_METADATA_ADVICE, "").trim()}`,
    };
  }
}

function isDamage(error: unknown): boolean {
  if (isErrorNamed(error, "CorruptMetadataError")) return true;
  return isErrorNamed(error, "DataFolderError") && (error as DataFolderError).code === "DAMAGED";
}

/** Compares as Raft does: by the last epoch, and then by length. */
function latestCopy(copies: readonly SurvivingCopy[]): SurvivingCopy | undefined {
  const usable = copies.filter(({ problem }) => problem === undefined);
  return usable.toSorted(
    ({ stored: a }, { stored: b }) => b!.end.epoch - a!.end.epoch || b!.end.offset - a!.end.offset,
  )[0];
}
