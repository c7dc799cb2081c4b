import type { Contestant } from "../brokers/measured-broker.ts";

/** The configuration of one run of the table. */
export interface TableConfig {
  /** Keyed by their names in a Figure, with Naru first. Unavailable brokers are omitted. */
  readonly contestants: ReadonlyMap<string, Contestant>;
  /** Path of the baseline checkout ("Naru before"), from NARU_BENCH_BESIDE. */
  readonly baselineCheckout: string | undefined;
  readonly rounds: number;
  /** Number of rounds for measurements that take several seconds each. */
  readonly longRounds: number;
  /** Selects the sizes to measure in the growth rows. */
  readonly sizesOf: <Size>(all: readonly Size[]) => readonly Size[];
  /** Prints the name of the current measurement. */
  readonly progress: (description: string) => void;
}

/**
 * Repeats `all` once per round. Alternate rounds are reversed, so that drift affects all equally.
 */
export function interleave<Each>(all: readonly Each[], rounds: number): Each[] {
  return Array.from({ length: rounds }, (_, round) =>
    round % 2 === 0 ? all : all.toReversed(),
  ).flat();
}
