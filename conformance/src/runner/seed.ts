/** The seed of this run: NARU_CONFORMANCE_SEED, which repeats a run, or a random one. */
export function seedOfRun(): number {
  const given = process.env["NARU_CONFORMANCE_SEED"];
  return given === undefined ? Math.floor(Math.random() * 2 ** 31) : Number(given);
}

/** The seeds of a simulation: `count` from `first` on, or as many as NARU_SEED_COUNT says. */
export function seedsOfTest({ first, count }: { first: number; count: number }): number[] {
  const length = Number(process.env["NARU_SEED_COUNT"] ?? count);
  return Array.from({ length }, (_, index) => first + index);
}
