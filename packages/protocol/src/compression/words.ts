export const WORD_BYTES = 4;
/** `copyWords` reads and writes up to this many bytes past the end of the range. */
const OVERCOPY_BYTES_MAX = 7;
/** Up to this size, `copyWords` is faster than `set` or `copyWithin`. */
const WORD_COPY_BYTES_MAX = 64;

/** Returns a view of exactly these bytes, so an access outside them throws. */
export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** Returns whether `copyWords` is the fastest copy and stays within `availableBytes`. */
export function canCopyWords(count: number, availableBytes: number): boolean {
  return count <= WORD_COPY_BYTES_MAX && count + OVERCOPY_BYTES_MAX <= availableBytes;
}

/**
 * Copies `count` bytes, rounded up to a multiple of 8, in ascending order. Rounding up avoids a
 * second loop for the remaining bytes. Overlapping ranges must be at least one word apart.
 */
export function copyWords(
  source: DataView,
  from: number,
  target: DataView,
  to: number,
  count: number,
): void {
  for (let index = 0; index < count; index += 2 * WORD_BYTES) {
    const next = index + WORD_BYTES;
    target.setInt32(to + index, source.getInt32(from + index, true), true);
    target.setInt32(to + next, source.getInt32(from + next, true), true);
  }
}
