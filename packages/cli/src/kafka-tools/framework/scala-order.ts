import { javaStringHash } from "@naru/protocol";

/**
 * Returns the iteration order of Scala's immutable sets: insertion up to four keys, then by hash.
 */
export function scalaOrder(keys: readonly string[]): string[] {
  const distinct = [...new Set(keys)];
  return distinct.length <= SMALL_SET_SIZE_MAX ? distinct : trieOrder(distinct, 0);
}

/** The number of elements that Scala's sets and maps store without hashing. */
export const SMALL_SET_SIZE_MAX = 4;
const BITS_PER_LEVEL = 5;
const HASH_BITS = 32;

/** A trie node yields its own keys, then its children, each ordered by 5 bits of the hash. */
function trieOrder(keys: readonly string[], shift: number): string[] {
  if (shift >= HASH_BITS) return [...keys];
  const children = new Map<number, string[]>();
  for (const key of keys) {
    const index = (scalaSpread(javaStringHash(key)) >>> shift) & ((1 << BITS_PER_LEVEL) - 1);
    children.set(index, [...(children.get(index) ?? []), key]);
  }
  const sorted = [...children].toSorted(([a], [b]) => a - b).map(([, bucket]) => bucket);
  return [
    ...sorted.filter(({ length }) => length === 1).flat(),
    ...sorted
      .filter(({ length }) => length > 1)
      .flatMap((bucket) => trieOrder(bucket, shift + BITS_PER_LEVEL)),
  ];
}

/** Mixes the bits of a hash, as Scala does before a trie lookup. */
function scalaSpread(hash: number): number {
  let mixed = (hash + ~(hash << 9)) | 0;
  mixed ^= mixed >>> 14;
  mixed = (mixed + (mixed << 4)) | 0;
  return mixed ^ (mixed >>> 10);
}
