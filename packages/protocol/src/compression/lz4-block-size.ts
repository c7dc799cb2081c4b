/** A literal or match length of 15 in a token means that more length bytes follow. */
const LONG_LENGTH = 15;
const MATCH_BYTES_MIN = 4;
const OFFSET_BYTES = 2;

/** The position of a block within a frame. */
export interface Lz4Block {
  readonly at: number;
  readonly end: number;
  /** Whether the block is stored uncompressed. */
  readonly isStored: boolean;
}

/** Computes the decompressed size of blocks from their length fields, without copying. */
export function lz4ContentBytes(bytes: Uint8Array, blocks: readonly Lz4Block[]): number {
  return blocks.reduce(
    (sum, { at, end, isStored }) => sum + (isStored ? end - at : blockBytes(bytes, at, end)),
    0,
  );
}

/** Returns a block's decompressed size. For a corrupt block, counts only the readable part. */
function blockBytes(bytes: Uint8Array, position: number, end: number): number {
  let size = 0;
  let at = position;

  while (at < end) {
    const token = bytes[at]!;
    at += 1;
    let literals = token >> 4;
    if (literals === LONG_LENGTH) {
      let byte = 255;
      while (byte === 255 && at < end) {
        byte = bytes[at]!;
        literals += byte;
        at += 1;
      }
    }
    size += literals;
    at += literals + OFFSET_BYTES;
    // The last sequence of a block ends with its literals.
    if (at - OFFSET_BYTES >= end) break;

    let match = token & 0x0f;
    if (match === LONG_LENGTH) {
      let byte = 255;
      while (byte === 255 && at < end) {
        byte = bytes[at]!;
        match += byte;
        at += 1;
      }
    }
    size += match + MATCH_BYTES_MIN;
  }

  return size;
}
