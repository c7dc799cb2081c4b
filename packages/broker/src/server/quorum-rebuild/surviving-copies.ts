import { isErrorNamed, messageOf, silentLogger, type Disk } from "@naru/runtime";
import { RESTORE_METADATA, type DataFolderError } from "../data-folder/data-folder-error.ts";
import { METADATA_COPY_FOLDER, METADATA_FOLDER } from "../data-folder/partition-folders.ts";
import type { MetadataBatch } from "../metadata-log/metadata-batch.ts";
import { endOf, isSameEnd, type LogEnd } from "../metadata-log/metadata-segments.ts";
import { readQuorumState } from "../metadata-log/quorum-state.ts";
import { readStoredMetadata, type StoredMetadata } from "../metadata-log/stored-metadata.ts";

/** A controller's log or a broker's copy of it. */
export interface SurvivingCopy {
  readonly folder: string;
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
  const folders = directories
    .flatMap((path) => [`${path}/${METADATA_COPY_FOLDER}`, `${path}/${METADATA_FOLDER}`])
    .filter((folder) => disk.stat(folder) !== undefined);
  const ofControllers = folders.filter((folder) => isControllerLog(disk, folder));
  const ofBrokers = folders.filter((folder) => !ofControllers.includes(folder));

  const copies: SurvivingCopy[] = [];
  for (const folder of ofBrokers) copies.push(await readCopy(disk, folder));

  const committed = latest(copies)?.stored?.end;
  for (const folder of ofControllers) copies.push(await readCopy(disk, folder, committed));

  return { copies, best: latest(copies) };
}

function isControllerLog(disk: Disk, folder: string): boolean {
  if (!folder.endsWith(METADATA_FOLDER)) return false;
  const brokerCopy = folder.slice(0, -METADATA_FOLDER.length) + METADATA_COPY_FOLDER;
  return disk.stat(brokerCopy) !== undefined || readQuorumState(disk, folder) !== undefined;
}

async function readCopy(disk: Disk, folder: string, committed?: LogEnd): Promise<SurvivingCopy> {
  let hasDiverged = false;
  const onBatch = (batch: MetadataBatch): void => {
    if (committed && batch.baseOffset < committed.offset && committed.offset <= batch.nextOffset)
      hasDiverged = !isSameEnd(endOf(batch), committed);
  };

  try {
    const stored = await readStoredMetadata(disk, folder, silentLogger, {
      isReadOnly: true,
      onBatch,
    });
    if (stored.image.features.metadataVersion === 0) return { folder, problem: "empty" };
    const isIncomplete = hasDiverged || stored.end.offset < (committed?.offset ?? 0);
    return isIncomplete
      ? { folder, stored, problem: "lacks committed records" }
      : { folder, stored };
  } catch (error) {
    if (!isDamage(error)) throw error;
    return { folder, problem: `damaged: ${messageOf(error).replace(RESTORE_METADATA, "").trim()}` };
  }
}

function isDamage(error: unknown): boolean {
  if (isErrorNamed(error, "CorruptMetadataError")) return true;
  return isErrorNamed(error, "DataFolderError") && (error as DataFolderError).code === "DAMAGED";
}

/** Compares as Raft does: by the last epoch, and then by length. */
function latest(copies: readonly SurvivingCopy[]): SurvivingCopy | undefined {
  const usable = copies.filter(({ problem }) => problem === undefined);
  return usable.toSorted(
    ({ stored: a }, { stored: b }) => b!.end.epoch - a!.end.epoch || b!.end.offset - a!.end.offset,
  )[0];
}
