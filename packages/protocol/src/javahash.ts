/**
 * Kafka's two hash functions. Java's string hash of a group id selects the coordinator, and murmur2
 * of a record's key selects the partition. Both must match Java exactly.
 */

/** Computes Java's `String.hashCode`, a signed 32-bit hash of the UTF-16 code units. */
export function javaStringHash(text: string): number {
  let hash = 0;
  for (let index = 0; index < text.length; index += 1) {
    hash = (Math.imul(31, hash) + text.charCodeAt(index)) | 0;
  }
  return hash;
}

/** Returns the internal topic partition for a group id or a transactional id. */
export function coordinatorPartition(id: string, partitionCount: number): number {
  const hash = javaStringHash(id);
  // The absolute value of -2^31 does not fit in an int32, so Kafka uses 0.
  return hash === -0x8000_0000 ? 0 : Math.abs(hash) % partitionCount;
}

const MURMUR2_SEED = 0x9747_b28c;
const MURMUR2_MULTIPLIER = 0x5bd1_e995;

/** Returns the signed 32-bit MurmurHash2 of the first `length` bytes, with Kafka's seed. */
export function murmur2(bytes: Uint8Array, length: number = bytes.length): number {
  const m = MURMUR2_MULTIPLIER;
  const wordsEnd = length & ~3;
  let hash = MURMUR2_SEED ^ length;
  for (let at = 0; at < wordsEnd; at += 4) {
    let word = bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
    word = Math.imul(word, m);
    word = Math.imul(word ^ (word >>> 24), m);
    hash = Math.imul(hash, m) ^ word;
  }
  const rest = length - wordsEnd;
  if (rest === 3) hash ^= bytes[wordsEnd + 2]! << 16;
  if (rest >= 2) hash ^= bytes[wordsEnd + 1]! << 8;
  if (rest >= 1) hash = Math.imul(hash ^ bytes[wordsEnd]!, m);
  hash = Math.imul(hash ^ (hash >>> 13), m);
  return hash ^ (hash >>> 15);
}

/** Returns the partition that Kafka's default partitioner chooses for a key. */
export function partitionForKey(key: Uint8Array, partitionCount: number): number {
  return (murmur2(key) & 0x7fff_ffff) % partitionCount;
}
