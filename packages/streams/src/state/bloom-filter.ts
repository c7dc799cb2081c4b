import type { Bytes } from "../bytes/bytes.ts";

/** The first layer has this many 32-bit words. Each later layer has four times as many. */
const FIRST_WORD_COUNT = 1_024;
/** Six layers take 5.6 MB, and hold 2.8 million keys. */
const LAYER_COUNT_MAX = 6;
/** With five bits of one word for each key, a full layer has about 1% of false positives. */
const KEYS_PER_WORD = 2;

/** A Bloom filter that grows in layers. At its size limit, it reports every key as present. */
export class BloomFilter {
  /** undefined once the filter has overflowed. */
  #layers: Int32Array[] | undefined = [];
  /** The number of keys that the last layer still accepts. */
  #freeCount = 0;

  /** Adds the first `length` bytes of a key. */
  add(key: Bytes, length: number): void {
    const layers = this.#layers;
    const hash = hashOf(key, length);
    if (layers === undefined || has(layers, hash)) return;

    if (this.#freeCount === 0) {
      if (layers.length === LAYER_COUNT_MAX) return void (this.#layers = undefined);
      layers.push(new Int32Array(FIRST_WORD_COUNT * 4 ** layers.length));
      this.#freeCount = layers.at(-1)!.length * KEYS_PER_WORD;
    }

    const words = layers.at(-1)!;
    words[hash & (words.length - 1)]! |= bitsOf(hash);
    this.#freeCount -= 1;
  }

  /** Returns false only if the first `length` bytes of the key were never added. */
  mayHave(key: Bytes, length: number): boolean {
    return this.#layers === undefined || has(this.#layers, hashOf(key, length));
  }
}

function has(layers: readonly Int32Array[], hash: number): boolean {
  const bits = bitsOf(hash);
  for (const words of layers) if ((words[hash & (words.length - 1)]! & bits) === bits) return true;
  return false;
}

/** FNV-1a, with the final mix of MurmurHash3. */
function hashOf(key: Bytes, length: number): number {
  let hash = 0x811c_9dc5 | 0;
  for (let at = 0; at < length; at += 1) hash = Math.imul(hash ^ key.charCodeAt(at), 0x0100_0193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85eb_ca6b);
  return hash ^ (hash >>> 13);
}

/** Returns a word with up to five bits set. A shift uses only the lowest five bits of its count. */
function bitsOf(hash: number): number {
  const mixed = Math.imul(hash, 0x9e37_79b1) >>> 7;
  let bits = 0;
  for (let shift = 0; shift < 25; shift += 5) bits |= 1 << (mixed >>> shift);
  return bits;
}
