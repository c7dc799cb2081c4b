// Encodes the processed offsets beyond a committed offset in the commit's offset metadata.
//
//   naru1r  alternating run lengths as varints: unprocessed, processed, unprocessed, ...
//   naru1b  one bit per offset, lowest first: 1 is processed
//
// Both start at the committed offset and use base64url. The shorter one is written, followed by "="
// and that base offset in decimal: naru1rCAE=1000. Tools such as MirrorMaker 2 move an offset and
// keep its metadata, whose ranges then describe other records and are ignored.
//
// A second "=" adds a leader epoch that no record in the ranges exceeds: naru1rCAE=1000=7. A record
// of a later epoch has replaced one that the log lost, and is not processed. Release 0.8.0 ignores
// the epoch. It is omitted if it is unknown, or if only the ranges fit the default limit.
//
// A transactional listener adds a third "=" with the CRC-32C of the cluster ID and of the topic ID,
// in base 36: naru1r=1000==1x3k9a.qz04e1. A transaction commits by topic name, so the offset of a
// deleted topic can reach its successor, and is then ignored. On another cluster it is kept,
// because it may have been mirrored. Release 0.10.0 ignores this field. It is omitted if it does
// not fit.
//
// Releases up to 0.7.0 write no base offset, and their base64 decoding stops at the "=". The base
// offset is also omitted if only the ranges fit that limit. A move then goes undetected.
//
// Metadata in any other format is ignored. A consumer that ignores the metadata processes some
// records again, but never skips an unprocessed one.

import { crc32c } from "@naru/protocol";

/** The offsets from `from` (inclusive) to `to` (exclusive). */
export interface OffsetRange {
  readonly from: number;
  readonly to: number;
}

interface TopicIds {
  readonly clusterId: string | null | undefined;
  readonly topicId: string | undefined;
}

/** The broker's default `offset.metadata.max.bytes`, which counts characters. */
export const METADATA_LENGTH_MAX = 4_096;

const RUN_LENGTH_PREFIX = "naru1r";
const BITMAP_PREFIX = "naru1b";
const BASE_LENGTH_MAX = `=${Number.MAX_SAFE_INTEGER}`.length;

/** The bytes of run lengths that fit beside any base offset. */
export const METADATA_BYTES = bytesIn(METADATA_LENGTH_MAX - BASE_LENGTH_MAX);
const METADATA_BYTES_WITHOUT_BASE = bytesIn(METADATA_LENGTH_MAX);
/** The number of offsets that always fit, whichever of them are processed. */
export const METADATA_SPAN = METADATA_BYTES * 8;
export const METADATA_SPAN_WITHOUT_BASE = METADATA_BYTES_WITHOUT_BASE * 8;

/**
 * Encodes sorted, non-adjacent ranges that start at or after `offset`. Returns "" for no ranges.
 * Trailing ranges that do not fit are omitted.
 */
export function encodeOffsetMetadata(
  offset: number,
  processedRanges: readonly OffsetRange[],
  lengthMax = METADATA_LENGTH_MAX,
  leaderEpoch = -1,
): string {
  if (processedRanges.length === 0) return "";

  const base = `=${offset}`;
  const suffix = leaderEpoch < 0 ? base : `${base}=${leaderEpoch}`;
  const all = encodeRanges(offset, processedRanges);
  // Omitted ranges are only repeated, whereas a missing suffix can let a reader skip records.
  const suffixes = lengthMax < METADATA_LENGTH_MAX ? [suffix] : [suffix, base, ""];
  const whole = suffixes.map((each) => all + each).find(({ length }) => length <= lengthMax);
  if (whole !== undefined) return whole;

  let longest = "";
  for (let low = 1, high = processedRanges.length; low < high;) {
    const count = (low + high) >>> 1;
    const metadata = encodeRanges(offset, processedRanges.slice(0, count)) + suffix;
    if (metadata.length > lengthMax) high = count;
    else [longest, low] = [metadata, count + 1];
  }
  return longest;
}

/** Decodes the processed ranges. Returns none for another format or another base offset. */
export function decodeOffsetMetadata(
  offset: number,
  metadata: string | null | undefined,
): OffsetRange[] {
  const kind = metadata?.slice(0, RUN_LENGTH_PREFIX.length);
  if (!metadata || (kind !== RUN_LENGTH_PREFIX && kind !== BITMAP_PREFIX)) return [];

  const [ranges, base] = metadata.slice(kind.length).split("=");
  if (base !== undefined && base !== String(offset)) return [];

  const bytes = Buffer.from(ranges!, "base64url");
  return kind === RUN_LENGTH_PREFIX ? decodeRuns(offset, bytes) : decodeBits(offset, bytes);
}

/** Returns the highest leader epoch of the records in the ranges, or -1 if it is unknown. */
export function leaderEpochOfRanges(metadata: string | null | undefined): number {
  const epoch = metadata?.split("=")[2] ?? "";
  return /^\d{1,10}$/.test(epoch) ? Number(epoch) : -1;
}

/** Adds the IDs of the offset's topic to metadata from `encodeOffsetMetadata`. */
export function withTopicIds(
  { offset, metadata }: { readonly offset: number; readonly metadata: string },
  { clusterId, topicId }: TopicIds,
  lengthMax = METADATA_LENGTH_MAX,
): string {
  if (!clusterId || topicId === undefined) return metadata;

  const [ranges, , epoch = ""] = (metadata || RUN_LENGTH_PREFIX).split("=");
  const extended = [ranges, offset, epoch, `${hashOf(clusterId)}.${hashOf(topicId)}`].join("=");
  return extended.length <= lengthMax ? extended : metadata;
}

/** Returns whether an offset was committed for another topic of the same name and cluster. */
export function isOfDeletedTopic(
  { offset, metadata }: { readonly offset: number; readonly metadata?: string | null | undefined },
  { clusterId, topicId }: TopicIds,
): boolean {
  if (!metadata?.startsWith("naru1") || !clusterId || topicId === undefined) return false;

  const [, base, , hashes = ""] = metadata.split("=");
  const [cluster, topic] = hashes.split(".");
  return base === String(offset) && cluster === hashOf(clusterId) && topic !== hashOf(topicId);
}

function hashOf(id: string): string {
  return (crc32c(Buffer.from(id)) >>> 0).toString(36);
}

export function varintBytes(value: number): number {
  let bytes = 1;
  for (let limit = 0x80; value >= limit; limit *= 0x80) bytes += 1;
  return bytes;
}

/** base64url has four characters for three bytes. */
function bytesIn(metadataLength: number): number {
  return Math.floor(((metadataLength - BITMAP_PREFIX.length) * 3) / 4);
}

function encodeRanges(offset: number, processedRanges: readonly OffsetRange[]): string {
  const runs = encodeRuns(offset, processedRanges);
  const bitsLength = Math.ceil((processedRanges.at(-1)!.to - offset) / 8);
  return bitsLength < runs.length
    ? BITMAP_PREFIX + encodeBits(offset, processedRanges).toString("base64url")
    : RUN_LENGTH_PREFIX + runs.toString("base64url");
}

function encodeRuns(offset: number, processedRanges: readonly OffsetRange[]): Buffer {
  const lengths: number[] = [];
  let at = offset;
  for (const { from, to } of processedRanges) {
    lengths.push(from - at, to - from);
    at = to;
  }
  return encodeVarints(lengths);
}

function decodeRuns(offset: number, bytes: Buffer): OffsetRange[] {
  const lengths = decodeVarints(bytes);
  const ranges: OffsetRange[] = [];
  let at = offset;
  for (let index = 0; index + 1 < lengths.length; index += 2) {
    const from = at + lengths[index]!;
    at = from + lengths[index + 1]!;
    if (Number.isSafeInteger(at) && at > from) ranges.push({ from, to: at });
  }
  return ranges;
}

export function encodeVarints(values: readonly number[]): Buffer {
  const bytes: number[] = [];
  for (let rest of values) {
    for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes.push((rest % 0x80) | 0x80);
    bytes.push(rest);
  }
  return Buffer.from(bytes);
}

export function decodeVarints(bytes: Buffer): number[] {
  const values: number[] = [];
  let [value, scale] = [0, 1];
  for (const byte of bytes) {
    value += (byte & 0x7f) * scale;
    scale *= 128;
    if (byte >= 0x80) continue;
    values.push(value);
    [value, scale] = [0, 1];
  }
  return values;
}

function encodeBits(offset: number, processedRanges: readonly OffsetRange[]): Buffer {
  const bits = Buffer.alloc(Math.ceil((processedRanges.at(-1)!.to - offset) / 8));
  for (const { from, to } of processedRanges) {
    for (let bit = from - offset; bit < to - offset; bit += 1) bits[bit >> 3]! |= 1 << (bit & 7);
  }
  return bits;
}

function decodeBits(offset: number, bits: Buffer): OffsetRange[] {
  const ranges: OffsetRange[] = [];
  let from: number | undefined;
  for (let bit = 0; bit <= bits.length * 8; bit += 1) {
    const isDone = bit < bits.length * 8 && (bits[bit >> 3]! & (1 << (bit & 7))) !== 0;
    if (isDone) from ??= offset + bit;
    else if (from !== undefined) {
      ranges.push({ from, to: offset + bit });
      from = undefined;
    }
  }
  return ranges;
}
