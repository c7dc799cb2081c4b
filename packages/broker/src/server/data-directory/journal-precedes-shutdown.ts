import { decodeMetadataRecord } from "@naru/protocol/messages/metadata-records";
import { silentLogger, type Disk } from "@naru/runtime";
import { JOURNAL_FILE, type Entry } from "../../log/journal/journal-format.ts";
import { readLastEntries } from "../../log/journal/replay-journal.ts";
import { hasEntry, isOfAnotherTopic } from "../../log/journal/stale-entries.ts";
import { readTopicId } from "../../log/partition-metadata.ts";
import { withFile } from "../../log/with-file.ts";
import { readStoredMetadata } from "../metadata-log/stored-metadata.ts";
import { CLEAN_SHUTDOWN } from "./clean-shutdown.ts";
import { METADATA_DIRECTORY } from "./partition-directories.ts";
import type { StoredLog } from "./stored-logs.ts";

/** Returns whether the journal has no record that was written after the recorded clean shutdown. */
export async function journalPrecedesShutdown(
  disk: Disk,
  path: string,
  logs: readonly StoredLog[],
): Promise<boolean> {
  const { journalId, lastEntries } = await readLastEntries(disk, path);
  const logMarkers = logs.flatMap((log) => log.markers.map((marker) => ({ log, ...marker })));
  const isForeign = logMarkers.some(
    (each) => each.journalId !== journalId || isOfAnotherTopic(disk, each.log.path, each.key),
  );
  if (isForeign) return false;

  const uncheckpointedLogs = logMarkers.flatMap(({ log }) =>
    log.recoveryPoint === undefined ? log : [],
  );
  if (uncheckpointedLogs.length > 0 && !(await wereDeleted(disk, path, uncheckpointedLogs)))
    return false;

  let isAnyStored = false;
  for (const { log, key } of logMarkers) {
    const entry = lastEntries.get(key);
    if (entry === undefined || log.recoveryPoint === undefined) continue;
    if (entry.endOffset > log.recoveryPoint) return false;
    if (mayBeRemoved(entry, log)) continue;

    // Under a counted key, only the bytes distinguish an entry from one of a recreated topic.
    const segment = log.segments.find(({ baseOffset }) => baseOffset === entry.baseOffset);
    if (!segment || !(await withFile(disk, segment.path, (file) => hasEntry(file, entry))))
      return false;
    isAnyStored = true;
  }

  const modifiedMs = (name: string): number => disk.stat(`${path}/${name}`)!.modifiedMs;
  return isAnyStored || modifiedMs(JOURNAL_FILE) <= modifiedMs(CLEAN_SHUTDOWN);
}

function mayBeRemoved(entry: Entry, { logStart = 0, cleanedOffset = 0 }: StoredLog): boolean {
  return entry.endOffset <= logStart || entry.baseOffset < cleanedOffset;
}

/** Returns whether the metadata log has the deletion of each log's topic. */
async function wereDeleted(disk: Disk, path: string, logs: readonly StoredLog[]): Promise<boolean> {
  const topicIds = new Set(logs.map((log) => readTopicId(disk, log.path)));

  await readStoredMetadata(disk, `${path}/${METADATA_DIRECTORY}`, silentLogger, {
    isReadOnly: true,
    onBatch({ values, controlTypes }) {
      for (const value of controlTypes === undefined ? values : []) {
        const { type, record } = decodeMetadataRecord(value);
        if (type === "RemoveTopicRecord") topicIds.delete(record.topicId);
      }
    },
  });
  return topicIds.size === 0;
}
