/**
 * Checks a data directory that was copied over another state of itself.
 *
 *   newer over older   two passes of rsync without --delete. The journal is obsolete, and so are
 *                      segments that were deleted or merged between the passes
 *   older over newer   a backup over existing data. The journal and the last segments have records
 *                      that the clean shutdown of the backup does not include
 *
 * Segments below the log start offset are harmless, because they are never served.
 *
 * Not detected: a leftover segment that overlaps no other, unless a journal reveals the mix.
 */
import type { Disk } from "@naru/runtime";
import { SWAP_SUFFIX } from "../../log/file-names.ts";
import { JOURNAL_FILE } from "../../log/journal/journal-format.ts";
import { readSegmentEnd } from "../../log/segment-files.ts";
import { DataFolderError } from "./data-directory-error.ts";
import { journalPrecedesShutdown } from "./journal-precedes-shutdown.ts";
import type { StoredLog } from "./stored-logs.ts";

/** Throws if a cleanly closed directory has leftover files that could change its records. */
export async function checkSingleHistory(
  disk: Disk,
  path: string,
  logs: readonly StoredLog[],
): Promise<void> {
  for (const log of logs) checkNoLaterSegment(log);

  // A clean shutdown removes the journal markers.
  if (logs.every(({ markers }) => markers.length === 0)) return;

  for (const log of logs) await checkNoOverlap(disk, log);
  if (!(await journalPrecedesShutdown(disk, path, logs))) {
    throw mixedCopiesError(
      `${path}/${JOURNAL_FILE} or one of its markers is not part of the logs that the last clean shutdown recorded.`,
    );
  }
  for (const log of logs) checkNoReplacedSegment(log);
}

/** Describes the first synced segment that overlaps its predecessor, which may have replaced it. */
export async function findOverlap(disk: Disk, log: StoredLog): Promise<string | undefined> {
  const { segments, recoveryPoint = 0 } = log;

  for (const [index, next] of segments.slice(1).entries()) {
    const segment = segments[index]!;
    const endOffset = await readSegmentEnd(disk, segment);
    if (next.baseOffset < endOffset && endOffset <= recoveryPoint) {
      return `${next.path} overlaps ${segment.name}, which ends at offset ${endOffset} unless its last batch is corrupt.`;
    }
  }
  return undefined;
}

async function checkNoOverlap(disk: Disk, log: StoredLog): Promise<void> {
  const overlap = await findOverlap(disk, log);
  if (overlap !== undefined) throw mixedCopiesError(overlap);
}

function checkNoLaterSegment(log: StoredLog): void {
  const { segments, recoveryPoint = Infinity, highWatermark = Infinity } = log;
  // The recovery point alone is no proof, because an operator may have lowered it.
  const endOffset = Math.max(recoveryPoint, highWatermark);

  // A segment at offset 0 follows no other records.
  const laterSegment = segments
    .filter(({ baseOffset }) => baseOffset > 0)
    .find(
      ({ baseOffset, bytes }) => baseOffset > endOffset || (baseOffset === endOffset && bytes > 0),
    );
  if (laterSegment === undefined) return;

  throw mixedCopiesError(
    `${laterSegment.path} is not part of the log that the last clean shutdown recorded.`,
  );
}

/**
 * A merged segment is newer than its sources, so one that the cleaner replaced is older than its
 * predecessor. An unchanged segment can be older too, and cannot be distinguished from a leftover.
 */
function checkNoReplacedSegment({ path, files, segments, cleanedOffset = 0 }: StoredLog): void {
  const cleaned = segments.filter(({ baseOffset }) => baseOffset < cleanedOffset);
  const suspect =
    cleaned.slice(1).find(({ modifiedMs }, index) => modifiedMs < cleaned[index]!.modifiedMs) ??
    files.find(({ name }) => name.endsWith(SWAP_SUFFIX));
  if (suspect === undefined) return;

  throw mixedCopiesError(
    `${path}/${suspect.name} may be left over from an earlier copy, and may have records that compaction has deleted since.`,
  );
}

function mixedCopiesError(finding: string): DataFolderError {
  return new DataFolderError(
    "DAMAGED",
    `${finding} This happens when a data directory is copied over existing data. No data was changed. ` +
      "If you copied it in several passes, and no broker has run on the copy, " +
      "repeat the last pass from the stopped original with 'rsync -a --delete'. " +
      "If you restored a backup, move the data directory aside, and restore the backup into an empty directory. " +
      'Otherwise see "Mixed copies" in docs/operating/damaged-data.md.',
  );
}
