/**
 * Generates the same random keys as Partitions.java. Most are short, and some are empty or long.
 */
export function randomKeys(count: number): Uint8Array[] {
  let state = 1;
  const next = (): number => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return state;
  };
  return Array.from({ length: count }, () => {
    const length = (next() >>> 1) % 100 === 0 ? (next() >>> 1) % 2_000 : (next() >>> 1) % 40;
    return Uint8Array.from({ length }, () => next());
  });
}
