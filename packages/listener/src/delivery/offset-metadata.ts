// What is done beyond a committed offset, written into the metadata of the commit.
//
//   naru1r  lengths in turn: not done, done, not done, done ... as varints
//   naru1b  a bit for each offset, the lowest first: 1 is done
//
// Both begin at the committed offset and are in base64url; the shorter one is written. Whoever
// cannot read the note works on some records again: it never says that something is done which is
// not. Metadata that is not a note says nothing.

/** Offsets from `from` up to but without `to`. */
export interface OffsetRange {
  readonly from: number;
  readonly to: number;
}

/** `offset.metadata.max.bytes` of a broker, which counts characters. */
export const NOTE_LENGTH_MAX = 4_096;

const RUNS = "naru1r";
const BITS = "naru1b";
/** base64url has four characters for three bytes. */
const NOTE_BYTES_MAX = Math.floor(((NOTE_LENGTH_MAX - BITS.length) * 3) / 4);
/** Offsets that always fit, whatever of them is done. */
export const NOTE_SPAN_MIN = NOTE_BYTES_MAX * 8;
/** Ranges that always fit, wherever they are: five bytes hold a length of up to 2^35. */
export const NOTE_RANGES_MIN = Math.floor(NOTE_BYTES_MAX / 10);

/**
 * The note of these ranges, which are in order, do not touch, and do not begin before `offset`; ""
 * for none. Where they do not fit, the later ones are left out.
 */
export function encodeNote(offset: number, done: readonly OffsetRange[]): string {
  const last = done.at(-1);
  if (last === undefined) return "";
  const runs = encodeRuns(offset, done);
  const bitsLength = Math.ceil((last.to - offset) / 8);
  if (bitsLength < runs.length && bitsLength <= NOTE_BYTES_MAX) {
    return BITS + encodeBits(offset, done).toString("base64url");
  }
  if (runs.length <= NOTE_BYTES_MAX) return RUNS + runs.toString("base64url");
  return encodeNote(offset, done.slice(0, done.length >> 1));
}

/** The ranges that a note names; none when the metadata is somebody else's. */
export function decodeNote(offset: number, metadata: string | null | undefined): OffsetRange[] {
  const kind = metadata?.slice(0, RUNS.length);
  if (!metadata || (kind !== RUNS && kind !== BITS)) return [];
  const bytes = Buffer.from(metadata.slice(RUNS.length), "base64url");
  return kind === RUNS ? decodeRuns(offset, bytes) : decodeBits(offset, bytes);
}

function encodeRuns(offset: number, done: readonly OffsetRange[]): Buffer {
  const bytes: number[] = [];
  let at = offset;
  for (const { from, to } of done) {
    pushVarint(bytes, from - at);
    pushVarint(bytes, to - from);
    at = to;
  }
  return Buffer.from(bytes);
}

function decodeRuns(offset: number, bytes: Buffer): OffsetRange[] {
  const lengths: number[] = [];
  let [length, scale] = [0, 1];
  for (const byte of bytes) {
    length += (byte & 0x7f) * scale;
    scale *= 128;
    if (byte >= 0x80) continue;
    lengths.push(length);
    [length, scale] = [0, 1];
  }
  const ranges: OffsetRange[] = [];
  let at = offset;
  for (let index = 0; index + 1 < lengths.length; index += 2) {
    const from = at + lengths[index]!;
    at = from + lengths[index + 1]!;
    if (Number.isSafeInteger(at) && at > from) ranges.push({ from, to: at });
  }
  return ranges;
}

function pushVarint(bytes: number[], value: number): void {
  let rest = value;
  while (rest >= 0x80) {
    bytes.push((rest % 0x80) | 0x80);
    rest = Math.floor(rest / 0x80);
  }
  bytes.push(rest);
}

function encodeBits(offset: number, done: readonly OffsetRange[]): Buffer {
  const bits = Buffer.alloc(Math.ceil((done.at(-1)!.to - offset) / 8));
  for (const { from, to } of done) {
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
