/** Returns NARU_CONFORMANCE_SEED, or 1, so that a run can be repeated. */
export function seedOfRun(): number {
  const text = process.env["NARU_CONFORMANCE_SEED"] ?? "1";
  if (/^\d+$/.test(text)) return Number(text);
  throw new Error(`NARU_CONFORMANCE_SEED is '${text}', expected a whole number.`);
}

/** Returns `count` consecutive seeds, starting at `first`. NARU_SEED_COUNT overrides `count`. */
export function seedsOfTest({ first, count }: { first: number; count: number }): number[] {
  const length = Number(process.env["NARU_SEED_COUNT"] ?? count);
  return Array.from({ length }, (_, index) => first + index);
}

/** Runs one seed of a sweep, and names the seed if it fails. */
export function withSeed<T>(seed: number, run: (seed: number) => Promise<T>): Promise<T> {
  return run(seed).catch((error: unknown) => {
    throw new Error(`seed ${seed}`, { cause: error });
  });
}
