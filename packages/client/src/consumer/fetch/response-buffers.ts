/**
 * Reuses the buffers of large fetch responses. A new buffer costs a page fault for every 4 KB, and
 * lives long enough that only a full garbage collection frees it.
 *
 * Invariant: a buffer is reused only after each of its holders has released it. A holder that is
 * dropped, or whose records point into the buffer, never does. The garbage collector then frees it.
 */

/** The allocator reuses smaller buffers by itself. */
const REUSED_BYTES_MIN = 131_072;
const SPARE_COUNT_MAX = 4;

/** The response buffers of one consumer. */
export class ResponseBuffers {
  /** Weak, so that an idle consumer retains no memory. */
  readonly #spare: WeakRef<ArrayBufferLike>[] = [];
  readonly #holderCounts = new WeakMap<ArrayBufferLike, number>();

  readonly allocate = (bytes: number): Uint8Array => {
    if (bytes < REUSED_BYTES_MIN) return new Uint8Array(bytes);

    const capacity = capacityFor(bytes);
    const index = this.#spare.findLastIndex((each) => each.deref()?.byteLength === capacity);
    const spare = index === -1 ? undefined : this.#spare.splice(index, 1)[0]!.deref();
    const buffer = spare ?? new ArrayBuffer(capacity);
    this.#holderCounts.set(buffer, 0);
    return new Uint8Array(buffer, 0, bytes);
  };

  /** Returns a function that releases the bytes, or undefined if their buffer is never reused. */
  hold({ buffer }: Uint8Array): (() => void) | undefined {
    const counts = this.#holderCounts;
    if (!counts.has(buffer)) return undefined;

    counts.set(buffer, counts.get(buffer)! + 1);
    return () => {
      counts.set(buffer, counts.get(buffer)! - 1);
      if (counts.get(buffer) !== 0) return;
      if (this.#spare.push(new WeakRef(buffer)) > SPARE_COUNT_MAX) this.#spare.shift();
    };
  }
}

/** Rounds up by at most a sixteenth, so that responses of similar sizes share their buffers. */
function capacityFor(bytes: number): number {
  const stepBytes = 2 ** (Math.floor(Math.log2(bytes)) - 4);
  return Math.ceil(bytes / stepBytes) * stepBytes;
}
