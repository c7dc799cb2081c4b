import * as crypto from "node:crypto";

import type { Random } from "../random.ts";

/** Captured at import, so that a test that mocks the global function does not affect the broker. */
const { randomFillSync } = crypto;

/** Random bytes are fetched in blocks, so that one call serves many numbers. */
const BLOCK_LENGTH = 1024;
const TWO_TO_32 = 2 ** 32;

/** Cryptographically secure random numbers. */
export class NodeRandom implements Random {
  readonly #block = new Uint32Array(BLOCK_LENGTH);
  #used = BLOCK_LENGTH;

  next(): number {
    // 53 bits, which is the precision of a double.
    return ((this.#uint32() >>> 5) * 2 ** 26 + (this.#uint32() >>> 6)) / 2 ** 53;
  }

  integer(limit: number): number {
    // Rejection sampling, to avoid modulo bias.
    const unbiasedLimit = TWO_TO_32 - (TWO_TO_32 % limit);
    for (;;) {
      const value = this.#uint32();
      if (value < unbiasedLimit) return value % limit;
    }
  }

  bytes(target: Uint8Array): Uint8Array {
    return randomFillSync(target);
  }

  /** Returns this instance, because there is no seed from which to derive a separate stream. */
  fork(_name: string): Random {
    return this;
  }

  #uint32(): number {
    if (this.#used === BLOCK_LENGTH) {
      randomFillSync(this.#block);
      this.#used = 0;
    }
    const value = this.#block[this.#used]!;
    // Erase used bytes, because they may be part of a secret.
    this.#block[this.#used] = 0;
    this.#used += 1;
    return value;
  }
}
