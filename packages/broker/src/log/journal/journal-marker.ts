/**
 * `naru-journal.<journal id>.<key>.<generation>.deleted`: an empty file in the directory of a log
 * that relies on the journal. Only entries with the same key and generation apply to the log.
 *
 *   marker, no journal    the journal was lost, and acknowledged records may be lost with it
 *   entries, no marker    the entries are stale
 *
 * Apache Kafka and older versions of Naru remove `*.deleted` files before they load a log. The
 * marker therefore exists only as long as no other program has changed the log.
 */
import { crc32c } from "@naru/protocol";
import { DELETED_SUFFIX } from "../file-names.ts";
import { JOURNAL_FILE, type LogKey } from "./journal-format.ts";

export interface JournalMarker extends LogKey {
  readonly journalId: number;
}

const markerPattern = /^naru-journal\.(\d{1,15})\.(\d{1,10})\.(\d{1,10})\.deleted$/;

export function markerName({ journalId, key, generation }: JournalMarker): string {
  return `${JOURNAL_FILE}.${journalId}.${key}.${generation}${DELETED_SUFFIX}`;
}

/** Returns undefined for the name of any other file. */
export function parseMarkerName(name: string): JournalMarker | undefined {
  const match = markerPattern.exec(name);
  if (match === null) return undefined;
  return { journalId: Number(match[1]), key: Number(match[2]), generation: Number(match[3]) };
}

/** Keys from this value on are derived from a topic ID. Lower keys are counted. */
export const DERIVED_KEY_MIN: number = 2 ** 30;

/** Returns a key that binds a marker to its topic, and not to a later one of the same name. */
export function derivedKey(topicId: string, directory: string): number {
  const name = directory.slice(directory.lastIndexOf("/") + 1);
  return DERIVED_KEY_MIN + (crc32c(Buffer.from(`${topicId} ${name}`)) >>> 2);
}
