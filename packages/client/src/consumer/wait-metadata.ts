// Extends the offset metadata with the waits that a listener has asked for, so that a monitor does
// not report a record before it is due.
//
//   naru1r<ranges>=<base>=<epoch>=<topic IDs>=<delayMs>[-<dueMs>-<lateMs>-<offset>]
//
// The wait follows a fourth "=", in base 36, after the fields of `offset-metadata.ts` or
// `isolated-keys-metadata.ts`. Any of those fields may be empty. Release 0.10.0 ignores the wait.
//
// A hold belongs to the committed offset that it names, and is ignored if a tool has moved the
// offset. The delay applies to any offset.
import { METADATA_LENGTH_MAX } from "./offset-metadata.ts";

/** The waits that a listener has asked for in a partition. All fields are whole milliseconds. */
export interface PartitionWait {
  /** Each record is due this long after its timestamp. 0 without the `delayMs` option. */
  readonly delayMs: number;
  /** The latest due time of a `Hold` on the oldest unfinished record, since the epoch, or 0. */
  readonly dueMs: number;
  /** How long that record had been overdue when it was held. The hold does not excuse this time. */
  readonly lateMs: number;
}

const NO_RANGES = "naru1r";
const RADIX = 36;
const MS_MAX = RADIX ** 10 - 1;
const MS = "([0-9a-z]{1,10})";
const WITH_WAIT = new RegExp(`^naru(?:1r|1b|2k)(?:[^=]*=){4}${MS}(?:-${MS}-${MS}-(\\w+))?(?:=|$)`);

/** Adds a wait to the metadata of a commit. It is omitted if it does not fit. */
export function withWait(
  { offset, metadata }: { readonly offset: number; readonly metadata: string },
  { delayMs, dueMs, lateMs }: PartitionWait,
  lengthMax = METADATA_LENGTH_MAX,
): string {
  if (delayMs <= 0 && dueMs <= 0) return metadata;

  const hold = dueMs > 0 ? [encodeMs(dueMs), encodeMs(lateMs), offset.toString(RADIX)] : [];
  const wait = [encodeMs(delayMs), ...hold].join("-");

  const [ranges, base = offset, epoch = "", topicIds = ""] = (metadata || NO_RANGES).split("=");
  const extended = [ranges, base, epoch, topicIds, wait].join("=");
  return extended.length <= lengthMax ? extended : metadata;
}

/** Returns the wait that applies to a committed offset, or undefined if there is none. */
export function decodeWait(
  offset: number,
  metadata: string | null | undefined,
): PartitionWait | undefined {
  const match = metadata ? WITH_WAIT.exec(metadata) : null;
  if (match === null) return undefined;

  const [, delay, due, late, heldOffset] = match;
  const delayMs = Number.parseInt(delay!, RADIX);
  const dueMs = heldOffset === offset.toString(RADIX) ? Number.parseInt(due!, RADIX) : 0;
  if (delayMs === 0 && dueMs === 0) return undefined;
  return { delayMs, dueMs, lateMs: dueMs > 0 ? Number.parseInt(late!, RADIX) : 0 };
}

/** Returns whether two commits of one offset have a wait, and list the same processed records. */
export function differsOnlyInWait(a: string, b: string): boolean {
  return (WITH_WAIT.test(a) || WITH_WAIT.test(b)) && rangesOf(a) === rangesOf(b);
}

function rangesOf(metadata: string): string {
  return metadata.split("=", 1)[0] || NO_RANGES;
}

/** A fraction would add a ".", which ends the ranges of isolated keys. */
function encodeMs(ms: number): string {
  return Math.min(MS_MAX, Math.max(0, Math.ceil(ms))).toString(RADIX);
}
