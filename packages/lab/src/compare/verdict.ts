import { median } from "../statistics.ts";

/** With six rounds, one of two equal candidates wins every round with a probability of 1/32. */
export const ROUND_COUNT = 6;
const SPEED_FACTOR_MIN = 1.05;
const FAILURE_FACTOR_MIN = 1.5;
/** Results are the same only if they are within this factor of each other in every round. */
const SAME_FACTOR_MAX = 1.1;
/** Outages shorter than this are treated as equal. */
const GAP_SECONDS_MIN = 1;

export interface Verdict {
  readonly kind: "better" | "worse" | "same" | "inconclusive";
  /** Ratio of the larger value to the smaller one. Infinity if the smaller one is 0. */
  readonly factor: number;
}

/** Compares a candidate's results with the baseline's. Both have one value per round or trial. */
export type Rule = (figures: readonly number[], baseline: readonly number[]) => Verdict;

export const rules = {
  throughput: (figures, baseline) => compareRounds(baseline, figures),
  latency: compareRounds,
  durability: (figures, baseline) =>
    compareLowerIsBetter(Math.max(...figures), Math.max(...baseline), FAILURE_FACTOR_MIN),
  availability: (figures, baseline) =>
    compareLowerIsBetter(
      Math.max(GAP_SECONDS_MIN, ...figures),
      Math.max(GAP_SECONDS_MIN, ...baseline),
      FAILURE_FACTOR_MIN,
    ),
} as const satisfies Record<string, Rule>;

interface Result {
  readonly values: readonly number[];
  readonly isAtLeast: boolean;
}

/** Applies a goal's rule. A lower bound can prove only that a value is the larger of the two. */
export function verdictOf(goal: keyof typeof rules, candidate: Result, baseline: Result): Verdict {
  const verdict = rules[goal](candidate.values, baseline.values);
  const isLarger = verdict.kind === (goal === "throughput" ? "better" : "worse");
  const mustBeExact = isDifference(verdict)
    ? [isLarger ? baseline : candidate]
    : [baseline, candidate];
  return mustBeExact.some(({ isAtLeast }) => isAtLeast)
    ? { ...verdict, kind: "inconclusive" }
    : verdict;
}

/** Returns whether a verdict is "better" or "worse". */
export function isDifference({ kind }: Verdict): boolean {
  return kind === "better" || kind === "worse";
}

function compareRounds(figures: readonly number[], baseline: readonly number[]): Verdict {
  const verdict = compareLowerIsBetter(median(figures), median(baseline), SPEED_FACTOR_MIN);
  const rounds = figures.map((figure, round) => compareLowerIsBetter(figure, baseline[round]!, 1));
  // Requires a 5% difference both between the displayed medians and in the median round.
  const isConsistent =
    rounds.every(({ kind }) => kind === verdict.kind) &&
    median(rounds.map(({ factor }) => factor)) >= SPEED_FACTOR_MIN;
  if (isConsistent) return verdict;

  const isClose = rounds.every(({ factor }) => factor <= SAME_FACTOR_MAX);
  return { ...verdict, kind: isClose ? "same" : "inconclusive" };
}

function compareLowerIsBetter(figure: number, baseline: number, factorMin: number): Verdict {
  if (figure === baseline) return { kind: "same", factor: 1 };
  const factor = Math.max(figure, baseline) / Math.min(figure, baseline);
  if (factor < factorMin)
    return { kind: factor <= SAME_FACTOR_MAX ? "same" : "inconclusive", factor };
  return { kind: figure < baseline ? "better" : "worse", factor };
}

/** Formats a verdict, such as `4.0 x better`, `worse` or `same`. */
export function verdictText({ kind, factor }: Verdict): string {
  if (!isDifference({ kind, factor }) || factor === Infinity) return kind;
  return `${factor.toFixed(factor < 9.95 ? 1 : 0)} x ${kind}`;
}
