/** Up to this size, a loop is faster than a bulk copy. */
const LOOP_BYTES_MAX = 32;

/** The output buffer of the JavaScript decompressors. Throws on an invalid length or distance. */
export class OutputBuffer {
  readonly #bytes: Uint8Array;
  #end = 0;

  constructor(size: number) {
    this.#bytes = new Uint8Array(size);
  }

  addLiterals(block: Uint8Array, at: number, count: number): void {
    if (count > block.length - at) failBlock("its literals are cut off");
    const to = this.#advance(count);
    if (count > LOOP_BYTES_MAX) this.#bytes.set(block.subarray(at, at + count), to);
    else
      for (let index = 0; index < count; index += 1) this.#bytes[to + index] = block[at + index]!;
  }

  /** Copies earlier output. The ranges may overlap, so a distance of 1 repeats one byte. */
  addMatch(distance: number, count: number): void {
    if (distance === 0 || distance > this.#end) {
      failBlock(`a match ${distance} bytes back, of ${this.#end}`);
    }
    const bytes = this.#bytes;
    const to = this.#advance(count);
    if (count > LOOP_BYTES_MAX && distance >= count) {
      bytes.copyWithin(to, to - distance, to - distance + count);
    } else {
      for (let at = to; at < to + count; at += 1) bytes[at] = bytes[at - distance]!;
    }
  }

  /** Returns the output. Throws unless it has the declared size. */
  complete(): Uint8Array {
    const { length } = this.#bytes;
    if (this.#end !== length) failBlock(`it has ${this.#end} bytes, expected ${length}`);
    return this.#bytes;
  }

  #advance(count: number): number {
    const at = this.#end;
    this.#end += count;
    if (this.#end > this.#bytes.length) failBlock("it is longer than it says");
    return at;
  }
}

export function failBlock(reason: string): never {
  throw new Error(`damaged block: ${reason}`);
}
