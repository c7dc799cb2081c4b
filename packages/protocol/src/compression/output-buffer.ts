import { canCopyWords, copyWords, viewOf, WORD_BYTES } from "./words.ts";

/** Up to this size, a byte loop is faster than a bulk copy. */
const LOOP_BYTES_MAX = 32;
/** For a smaller output, creating the views takes longer than word copies save. */
const VIEWS_OUTPUT_BYTES_MIN = 512;

/**
 * The output buffer of the JavaScript decompressors. Throws on an invalid length or distance.
 * A copy may write past its end, but never outside the buffer. Later copies overwrite the excess.
 */
export class OutputBuffer {
  readonly #input: Uint8Array;
  readonly #bytes: Uint8Array;
  readonly #views: { readonly input: DataView; readonly output: DataView } | undefined;
  #end = 0;

  /** `output` must have exactly the declared size. */
  constructor({ input, output }: { readonly input: Uint8Array; readonly output: Uint8Array }) {
    this.#input = input;
    this.#bytes = output;
    if (output.length >= VIEWS_OUTPUT_BYTES_MIN) {
      this.#views = { input: viewOf(input), output: viewOf(output) };
    }
  }

  /** Copies bytes from the input. `blockEnd` is the end of their block in the input. */
  addLiterals(at: number, count: number, blockEnd: number): void {
    if (count > blockEnd - at) failBlock("its literals are cut off");

    const input = this.#input;
    const bytes = this.#bytes;
    const views = this.#views;
    const to = this.#advance(count);
    const availableBytes = Math.min(blockEnd - at, bytes.length - to);

    if (views !== undefined && canCopyWords(count, availableBytes)) {
      copyWords(views.input, at, views.output, to, count);
    } else if (count > LOOP_BYTES_MAX) {
      bytes.set(input.subarray(at, at + count), to);
    } else {
      for (let index = 0; index < count; index += 1) bytes[to + index] = input[at + index]!;
    }
  }

  /** Copies earlier output. The ranges may overlap, so a distance of 1 repeats one byte. */
  addMatch(distance: number, count: number): void {
    if (distance === 0 || distance > this.#end) {
      failBlock(`a match ${distance} bytes back, of ${this.#end}`);
    }

    const bytes = this.#bytes;
    const view = this.#views?.output;
    const to = this.#advance(count);

    if (view !== undefined && distance >= WORD_BYTES && canCopyWords(count, bytes.length - to)) {
      copyWords(view, to - distance, view, to, count);
    } else if (count > LOOP_BYTES_MAX && distance >= count) {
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
