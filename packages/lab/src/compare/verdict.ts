import { median } from "../statistics.ts";

/** Luck alone puts one of two equals ahead in all six rounds once in 32 times. */
export const ROUND_COUNT = 6;
const SPEED_FACTOR_MIN = 1.05;
const FAILURE_FACTOR_MIN = 1.5;
/** Shorter gaps are all alike. */
const GAP_SECONDS_MIN = 1;

export interface Verdict {
  readonly kind: "better" | "worse" | "same";
  /** The larger figure divided by the smaller one; Infinity against 0. */
  readonly factor: number;
}

/** Holds a contestant's figures against a baseline's; both have one for each round or failure. */
export type Rule = (figures: readonly number[], baseline: readonly number[]) => Verdict;

export const rules = {
  throughput: (figures, baseline) => lowerInAllRounds(baseline, figures),
  latency: lowerInAllRounds,
  durability: (figures, baseline) =>
    lower(Math.max(...figures), Math.max(...baseline), FAILURE_FACTOR_MIN),
  availability: (figures, baseline) =>
    lower(
      Math.max(GAP_SECONDS_MIN, ...figures),
      Math.max(GAP_SECONDS_MIN, ...baseline),
      FAILURE_FACTOR_MIN,
    ),
} as const satisfies Record<string, Rule>;

function lowerInAllRounds(figures: readonly number[], baseline: readonly number[]): Verdict {
  const verdict = lower(median(figures), median(baseline), SPEED_FACTOR_MIN);
  const rounds = figures.map((figure, round) => lower(figure, baseline[round]!, 1));
  // The 5 % must show between the medians that are printed, and in the median round as well.
  const isSteady =
    rounds.every(({ kind }) => kind === verdict.kind) &&
    median(rounds.map(({ factor }) => factor)) >= SPEED_FACTOR_MIN;
  return isSteady ? verdict : { ...verdict, kind: "same" };
}

function lower(figure: number, baseline: number, factorMin: number): Verdict {
  if (figure === baseline) return { kind: "same", factor: 1 };
  const factor = Math.max(figure, baseline) / Math.min(figure, baseline);
  if (factor < factorMin) return { kind: "same", factor };
  return { kind: figure < baseline ? "better" : "worse", factor };
}

/** `4.0 x better`, `worse`, `same` */
export function verdictText({ kind, factor }: Verdict): string {
  if (kind === "same" || factor === Infinity) return kind;
  return `${factor.toFixed(factor < 9.95 ? 1 : 0)} x ${kind}`;
}
