/**
 * The LZ4 block format in plain JavaScript, for platforms without the native module.
 *
 *   ┌───────┬──────────────┬──────────┬──────────────┬──────────────┐
 *   │ token │ (more bytes) │ literals │ distance LE16│ (more bytes) │  repeated
 *   └───────┴──────────────┴──────────┴──────────────┴──────────────┘
 *   token: 7-4 literal count │ 3-0 match length - 4
 *
 * A value of 15 is followed by more length bytes, which are summed up to the first that is not 255.
 * A block ends with literals.
 */
import { type Lz4Block, lz4ContentBytes } from "./lz4-block-size.ts";
import { findMatches, MATCH_BYTES_MIN } from "./matches.ts";
import { failBlock, OutputBuffer } from "./output-buffer.ts";
import { viewOf } from "./words.ts";

const LONG_LENGTH = 15;
const DISTANCE_BYTES = 2;

/** Compresses at most 64 KiB as one block. */
export function compressLz4Block(bytes: Uint8Array): Uint8Array {
  // In the worst case, literals add one length byte per 255 bytes, plus a fixed overhead.
  const block = new Uint8Array(bytes.length + Math.ceil(bytes.length / 255) + 16);
  let at = 0;

  const writeSequence = (from: number, end: number, matchLength: number): void => {
    const literals = end - from;
    block[at] = (Math.min(literals, LONG_LENGTH) << 4) | Math.min(matchLength, LONG_LENGTH);
    at = writeLength(block, at + 1, literals);
    block.set(bytes.subarray(from, end), at);
    at += literals;
  };

  const literalsAt = findMatches(viewOf(bytes), (from, matchAt, distance, matchBytes) => {
    const matchLength = matchBytes - MATCH_BYTES_MIN;
    writeSequence(from, matchAt, matchLength);
    block[at] = distance & 0xff;
    block[at + 1] = distance >> 8;
    at = writeLength(block, at + DISTANCE_BYTES, matchLength);
  });
  writeSequence(literalsAt, bytes.length, 0);
  return block.subarray(0, at);
}

/**
 * Decompresses the blocks of a frame. A match may refer to earlier blocks. Frame checksums are not
 * verified, because the record batch has its own CRC.
 */
export function decompressLz4Blocks(frame: Uint8Array, blocks: readonly Lz4Block[]): Uint8Array {
  const target = new Uint8Array(lz4ContentBytes(frame, blocks));
  const output = new OutputBuffer({ input: frame, output: target });

  for (const block of blocks) {
    if (block.isStored) output.addLiterals(block.at, block.end - block.at, block.end);
    else decompressBlock(frame, block, output);
  }
  return output.complete();
}

function decompressBlock(frame: Uint8Array, block: Lz4Block, output: OutputBuffer): void {
  let { at } = block;

  const readByte = (): number => {
    if (at >= block.end) failBlock("it is cut off");
    at += 1;
    return frame[at - 1]!;
  };
  const readLength = (tokenLength: number): number => {
    let sum = tokenLength;
    if (tokenLength < LONG_LENGTH) return sum;
    for (let byte = 255; byte === 255; sum += byte) byte = readByte();
    return sum;
  };

  for (;;) {
    const token = readByte();
    const literals = readLength(token >> 4);
    output.addLiterals(at, literals, block.end);
    at += literals;
    if (at === block.end) return;

    const distance = readByte() | (readByte() << 8);
    output.addMatch(distance, readLength(token & 0x0f) + MATCH_BYTES_MIN);
  }
}

function writeLength(block: Uint8Array, at: number, length: number): number {
  if (length < LONG_LENGTH) return at;
  let rest = length - LONG_LENGTH;
  let end = at;
  for (; rest >= 255; rest -= 255) {
    block[end] = 255;
    end += 1;
  }
  block[end] = rest;
  return end + 1;
}
