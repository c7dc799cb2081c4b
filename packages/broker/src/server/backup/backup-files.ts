import type { Disk } from "@naru/runtime";
import {
  CLEANED_SUFFIX,
  DELETED_SUFFIX,
  LOG_SUFFIX,
  SEGMENT_SUFFIXES,
  parentOf,
} from "../../log/file-names.ts";
import { JOURNAL_FILE } from "../../log/journal/journal-format.ts";
import { parseMarkerName } from "../../log/journal/journal-marker.ts";
import { LOCK } from "../data-directory/data-directory.ts";
import {
  METADATA_DIRECTORY,
  partitionDirectoriesIn,
} from "../data-directory/partition-directories.ts";
import { BACKUP_REQUEST, type BackupFile, type CutFile } from "./cut.ts";

const segmentName = /\/\d{20}\.log$/;
const temporaryName = /\.(tmp|part)$/;

/** Lists the files of a data directory, without deleted partitions and segments. */
export function listBackupFiles(disk: Disk, path: string): BackupFile[] {
  const filesIn = (directory: string): BackupFile[] =>
    disk.list(`${path}/${directory}`).flatMap(({ name, kind, bytes, modifiedMs }) => {
      const relative = `${directory}/${name}`;
      return kind === "file" ? { name: relative, bytes, modifiedMs } : filesIn(relative);
    });

  const topFiles = disk
    .list(path)
    .filter(({ name, kind }) => kind === "file" && name !== LOCK && name !== BACKUP_REQUEST)
    .map(({ name, bytes, modifiedMs }) => ({ name, bytes, modifiedMs }));
  const partitionFiles = partitionDirectoriesIn(disk, path)
    .filter(({ kind }) => kind !== "delete")
    .flatMap(({ name }) => filesIn(name));

  // The markers of the journal and of the log start offset are empty files with this suffix.
  return [...topFiles, ...filesIn(METADATA_DIRECTORY), ...partitionFiles].filter(
    ({ name, bytes }) => !name.endsWith(DELETED_SUFFIX) || bytes === 0,
  );
}

/**
 * Lists the files of a running broker. `writesInFlight` has the size of each segment without the
 * bytes of its background write, which may yet fail and be replaced by other records.
 */
export function listCutFiles(
  disk: Disk,
  path: string,
  writesInFlight: ReadonlyMap<string, number>,
): CutFile[] {
  const files = listBackupFiles(disk, path).filter(({ name }) => isNeededInCut(name));

  // Names are sorted, so the map keeps the last segment of each log.
  const segments = files.map(({ name }) => name).filter((name) => segmentName.test(name));
  const lastSegments = new Set(new Map(segments.map((name) => [parentOf(name), name])).values());
  // These indexes can shrink, and recovery rebuilds them.
  const activeIndexes = new Set(
    [...lastSegments].filter((name) => !parentOf(name).endsWith("-stray")).flatMap(indexesOf),
  );

  return files
    .filter(({ name }) => !activeIndexes.has(name))
    .map(({ name, bytes, modifiedMs }) => {
      const writtenBytes = writesInFlight.get(`${path}/${name}`);
      return {
        name,
        // Recovery discards an unfinished compaction, and needs only the names of its files.
        bytes: name.endsWith(CLEANED_SUFFIX) ? 0 : (writtenBytes ?? bytes),
        modifiedMs,
        isActive: lastSegments.has(name) || writtenBytes !== undefined,
      };
    });
}

/** The segments have all records of the journal. A marker without it would report their loss. */
function isNeededInCut(name: string): boolean {
  const isMarker = parseMarkerName(name.slice(name.lastIndexOf("/") + 1)) !== undefined;
  return name !== JOURNAL_FILE && !isMarker && !temporaryName.test(name);
}

function indexesOf(segment: string): string[] {
  const stem = segment.slice(0, -LOG_SUFFIX.length);
  return SEGMENT_SUFFIXES.filter((suffix) => suffix !== LOG_SUFFIX).map((suffix) => stem + suffix);
}
