/**
 * The raw snappy block format, in JavaScript. Native modules are no faster at this block size.
 *
 * A block has the decompressed size as a varint, followed by elements. The two lowest bits of an
 * element's tag byte are its type:
 *
 *   00  literals: 7-2 count - 1, or 60 to 63 if count - 1 follows in 1 to 4 bytes (LE)
 *   01  match: 4-2 length - 4, distance in 7-5 and the next byte
 *   10  match: 7-2 length - 1, distance LE16
 *   11  match: 7-2 length - 1, distance LE32
 */
import { findMatches } from "./matches.ts";
import { failBlock, OutputBuffer } from "./output-buffer.ts";

const LITERALS_IN_TAG_MAX = 60;
const MATCH_IN_TAG_MAX = 64;

/** Compresses at most 64 KiB as one block. */
export function compressSnappyBlock(bytes: Uint8Array): Uint8Array {
  // The maximum compressed size, as in Google's implementation.
  const block = new Uint8Array(32 + bytes.length + Math.floor(bytes.length / 6));
  let at = 0;
  let size = bytes.length;
  for (; size >= 0x80; size >>>= 7) {
    block[at] = (size & 0x7f) | 0x80;
    at += 1;
  }
  block[at] = size;
  at += 1;

  const writeLiterals = (from: number, end: number): void => {
    if (end === from) return;
    at = writeLiteralsTag(block, at, end - from - 1);
    block.set(bytes.subarray(from, end), at);
    at += end - from;
  };

  const literalsAt = findMatches(bytes, (from, matchAt, distance, matchBytes) => {
    writeLiterals(from, matchAt);
    for (let rest = matchBytes; rest > 0; rest -= MATCH_IN_TAG_MAX) {
      block[at] = ((Math.min(rest, MATCH_IN_TAG_MAX) - 1) << 2) | 0b10;
      block[at + 1] = distance & 0xff;
      block[at + 2] = distance >> 8;
      at += 3;
    }
  });
  writeLiterals(literalsAt, bytes.length);
  return block.subarray(0, at);
}

/** Reads a block's decompressed size from its prefix, an unsigned varint of up to 32 bits. */
export function snappyBlockBytes(block: Uint8Array): number | undefined {
  let size = 0;
  for (let index = 0; index < Math.min(block.length, 5); index += 1) {
    const byte = block[index]!;
    size += (byte & 0x7f) * 2 ** (7 * index);
    if (byte < 0x80) return size;
  }
  return undefined;
}

/** Decompresses one block. Throws if it is corrupt. */
export function decompressSnappyBlock(block: Uint8Array): Uint8Array {
  const output = new OutputBuffer(snappyBlockBytes(block) ?? failBlock("it does not say its size"));
  let at = block.findIndex((byte) => byte < 0x80) + 1;

  const readLittleEndian = (count: number): number => {
    if (count > block.length - at) failBlock("it is cut off");
    let value = 0;
    for (let index = 0; index < count; index += 1) value += block[at + index]! * 2 ** (8 * index);
    at += count;
    return value;
  };

  while (at < block.length) {
    const tag = block[at]!;
    at += 1;
    const lengthInTag = (tag >> 2) + 1;
    switch (tag & 0b11) {
      case 0b00: {
        const isLong = lengthInTag > LITERALS_IN_TAG_MAX;
        const count = isLong
          ? readLittleEndian(lengthInTag - LITERALS_IN_TAG_MAX) + 1
          : lengthInTag;
        output.addLiterals(block, at, count);
        at += count;
        break;
      }
      case 0b01:
        output.addMatch(((tag >> 5) << 8) | readLittleEndian(1), ((tag >> 2) & 0b111) + 4);
        break;
      case 0b10:
        output.addMatch(readLittleEndian(2), lengthInTag);
        break;
      case 0b11:
        output.addMatch(readLittleEndian(4), lengthInTag);
        break;
    }
  }

  return output.complete();
}

function writeLiteralsTag(block: Uint8Array, at: number, countMinusOne: number): number {
  if (countMinusOne < LITERALS_IN_TAG_MAX) {
    block[at] = countMinusOne << 2;
    return at + 1;
  }
  const isShort = countMinusOne < 0x100;
  block[at] = (isShort ? LITERALS_IN_TAG_MAX : LITERALS_IN_TAG_MAX + 1) << 2;
  block[at + 1] = countMinusOne & 0xff;
  if (isShort) return at + 2;
  block[at + 2] = countMinusOne >> 8;
  return at + 3;
}
