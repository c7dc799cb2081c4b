import { javaStringHash } from "./javahash.ts";

/**
 * Sorts items in the iteration order of a `java.util.HashMap`, which depends on their hashes.
 * Kafka's tools print in this order, and its assignors depend on it. `capacity` is the map's
 * initial capacity.
 */
export function hashMapOrder<Item>(
  items: readonly Item[],
  hashOf: (item: Item) => number,
  capacity = 16,
): Item[] {
  let buckets = tableSizeFor(capacity);
  while (items.length > buckets * LOAD_FACTOR) buckets *= 2;
  const bucketOf = (item: Item): number => spread(hashOf(item)) & (buckets - 1);
  // The sort is stable, so items in the same bucket keep their insertion order.
  return items.toSorted((a, b) => bucketOf(a) - bucketOf(b));
}

/** Sorts strings in the iteration order of a `java.util.HashMap` that has them as keys. */
export function stringKeyOrder(keys: readonly string[]): string[] {
  return hashMapOrder(keys, javaStringHash);
}

const LOAD_FACTOR = 0.75;

/** Rounds up to a power of two. */
function tableSizeFor(capacity: number): number {
  let size = 1;
  while (size < capacity) size *= 2;
  return size;
}

function spread(hash: number): number {
  return hash ^ (hash >>> 16);
}
