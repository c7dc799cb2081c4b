/**
 * The file names in a partition directory. A segment's files start with its 20-digit base offset:
 *
 *   00000000000000000042.log        record batches
 *   00000000000000000042.index      offset -> position
 *   00000000000000000042.timeindex  timestamp -> offset
 *   00000000000000000042.txnindex   aborted transactions, if there are any
 *   00000000000000000042.snapshot   producer state before offset 42
 *   leader-epoch-checkpoint, partition.metadata
 *
 * These additional suffixes mark temporary states:
 *
 *   .deleted  scheduled for deletion
 *   .cleaned  being written by the cleaner
 *   .swap     complete, and replaces the segments in its offset range
 */
export const LOG_SUFFIX = ".log";
export const INDEX_SUFFIX = ".index";
export const TIME_INDEX_SUFFIX = ".timeindex";
export const TRANSACTION_INDEX_SUFFIX = ".txnindex";
export const SNAPSHOT_SUFFIX = ".snapshot";
export const DELETED_SUFFIX = ".deleted";
export const CLEANED_SUFFIX = ".cleaned";
export const SWAP_SUFFIX = ".swap";

/** The suffixes of a segment's files. The log comes last, so that a log always has its indexes. */
export const SEGMENT_SUFFIXES = [
  INDEX_SUFFIX,
  TIME_INDEX_SUFFIX,
  TRANSACTION_INDEX_SUFFIX,
  LOG_SUFFIX,
] as const;

const OFFSET_DIGITS = 20;
const offsetName = /^(\d{20})(\.[a-z]+)/;

/** Returns the file name for an offset, such as `00000000000000000042.log`. */
export function offsetFileName(offset: number, suffix: string): string {
  return String(offset).padStart(OFFSET_DIGITS, "0") + suffix;
}

/** Parses the base offset and first suffix of a file name. Returns undefined for other files. */
export function parseOffsetFileName(name: string): { offset: number; suffix: string } | undefined {
  const match = offsetName.exec(name);
  if (match === null) return undefined;
  const offset = Number(match[1]);
  return Number.isSafeInteger(offset) ? { offset, suffix: match[2]! } : undefined;
}

/** Returns Kafka's name for a partition directory that awaits deletion, at most 255 characters. */
export function deletedDirectoryName(topic: string, partition: number, uniqueId: string): string {
  const suffix = `-${partition}.${uniqueId}-delete`;
  return topic.slice(0, 255 - suffix.length) + suffix;
}

/** Returns the directory that contains `path`. */
export function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf("/"));
}
