// Extends the offset metadata with the positions of a listener's isolated keys.
//
//   naru2k<table>.<ranges>
//
// The committed offset is still the oldest unprocessed record. <table> is base64url of varints:
//
//   1. a checksum of the topic ID, the committed offset and the other varints
//   2. the distance to `start`, which is the first unprocessed record of any other key
//   3. the leader epoch before `start`, plus 1
//   4. for each key, the hash of its Kafka key, and the distance to its first unprocessed record
//
// <ranges> is the metadata of `offset-metadata.ts`, with `start` as its base offset. The table
// decides for the records of its keys, and the ranges decide for all others.
//
// A reader that does not know this format, or finds another checksum, processes everything from the
// committed offset again.
import { crc32c, murmur2 } from "@naru/protocol";
import {
  decodeOffsetMetadata,
  decodeVarints,
  encodeOffsetMetadata,
  encodeVarints,
  leaderEpochOfRanges,
  METADATA_LENGTH_MAX,
  type OffsetRange,
} from "./offset-metadata.ts";

const PREFIX = "naru2k";
/** Upper bounds, while no key is 2^35 offsets behind. The first includes the prefix and the dot. */
const TABLE_BYTES = { fixed: 24, perKey: 11 };

/** The records of all keys with this hash are processed before this offset, and no later ones. */
export interface KeyPosition {
  readonly hash: number;
  readonly offset: number;
}

/** The progress of a partition that has isolated keys. */
export interface IsolatedProgress {
  /** The first unprocessed record of any other key. */
  readonly offset: number;
  /** The leader epoch of the record before `offset`, or -1 if it is unknown. */
  readonly leaderEpoch: number;
  /** The ranges beyond `offset` in which the records of the other keys are processed. */
  readonly done: readonly OffsetRange[];
  /** No record in `done` has a later leader epoch. */
  readonly doneEpoch: number;
  readonly keys: readonly KeyPosition[];
}

/** Returns a hash of 42 bits. It is part of the format, and must never change. */
export function keyHashOf(key: Uint8Array): number {
  // The partitioner makes the low bits of murmur2 alike within a partition.
  return (murmur2(key) >>> 22) * 2 ** 32 + crc32c(key);
}

/** Returns the most that a table takes from `METADATA_BYTES`. */
export function keyTableBytes(keyCount: number): number {
  return keyCount === 0 ? 0 : TABLE_BYTES.fixed + TABLE_BYTES.perKey * keyCount;
}

/** Returns the offset and metadata to commit. If they do not fit, omits ranges, then the table. */
export function encodeIsolatedProgress(
  { offset: start, leaderEpoch, done, doneEpoch, keys }: IsolatedProgress,
  topicId: string | undefined,
  lengthMax = METADATA_LENGTH_MAX,
): { offset: number; metadata: string } {
  const offset = Math.min(start, ...keys.map((key) => key.offset));
  const entries = keys.flatMap((key) => [key.hash, key.offset - offset]);
  const fields = [start - offset, leaderEpoch + 1, ...entries];

  const table = encodeVarints([checksumOf(topicId, offset, fields), ...fields]);
  const head = `${PREFIX}${table.toString("base64url")}.`;
  if (head.length > lengthMax) return { offset, metadata: "" };

  const ranges = encodeOffsetMetadata(start, done, lengthMax - head.length, doneEpoch);
  return { offset, metadata: head + ranges };
}

/** Returns whether metadata has this format, whichever offset and topic it belongs to. */
export function hasKeyTable(metadata: string | null | undefined): metadata is string {
  return metadata?.startsWith(PREFIX) === true;
}

/** Returns undefined for another format, and for the metadata of another offset or topic. */
export function decodeIsolatedProgress(
  offset: number,
  metadata: string | null | undefined,
  topicId: string | undefined,
): IsolatedProgress | undefined {
  if (!hasKeyTable(metadata)) return undefined;

  const [table, ranges] = metadata.slice(PREFIX.length).split(".");
  const [checksum, ...fields] = decodeVarints(Buffer.from(table!, "base64url"));
  if (fields.length < 2 || checksum !== checksumOf(topicId, offset, fields)) return undefined;

  const start = offset + fields[0]!;
  const done = decodeOffsetMetadata(start, ranges);
  // Only the ranges have a leader epoch, so no key is trusted beyond them.
  const end = done.at(-1)?.to ?? start;

  const keys: KeyPosition[] = [];
  for (let at = 2; at + 1 < fields.length; at += 2)
    keys.push({ hash: fields[at]!, offset: Math.min(offset + fields[at + 1]!, end) });

  const doneEpoch = leaderEpochOfRanges(ranges);
  return { offset: start, leaderEpoch: fields[1]! - 1, done, doneEpoch, keys };
}

/** Covers the topic ID, because the offsets of a mirror can diverge after the committed one. */
function checksumOf(topicId: string | undefined, offset: number, fields: number[]): number {
  return crc32c(Buffer.from([topicId ?? "", offset, ...fields].join()));
}
