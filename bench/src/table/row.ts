import { formatNumber } from "../measure/spread.ts";
import { BASELINE, type Figure, KAFKA, NARU, NARU_CONTROL } from "./figure.ts";

/** A row is marked noisy if the two identical Naru brokers differ by more than this fraction. */
const NOISY_FRACTION = 0.2;

/** A bound on Naru's value divided by the peer's, or with `isAbsolute`, on Naru's value itself. */
export type Goal = ({ readonly atLeast: number } | { readonly atMost: number }) & {
  readonly isAbsolute?: true;
};

/** One line of the table. */
export interface Row {
  readonly label: string;
  readonly figure: Figure;
  /** Default: Kafka. */
  readonly peer?: string;
  readonly goal?: Goal;
  /** Whether the load generator saturated a core, and so was the bottleneck. */
  readonly isLoadBound?: boolean;
}

export type Verdict = "met" | "MISSED" | "-";

export const headerRow = ["", "Naru", "Kafka", "ratio", "target", "", "", "before", "now/before"];

export function cellsOf(row: Row): string[] {
  const { label, figure, peer = KAFKA, goal, isLoadBound = false } = row;
  const marks = [isNoisy(figure) && "noisy", isLoadBound && "load-bound"];
  return [
    label,
    figure.naru.toString(),
    `${peer === KAFKA ? "" : `${peer}: `}${figure.of(peer).toString()}`,
    ratioText(figure, peer),
    goal === undefined ? "" : goalText(goal),
    verdictOf(row),
    marks.filter(Boolean).join(", "),
    figure.of(BASELINE).toString(),
    ratioText(figure, BASELINE),
  ];
}

/** Returns "-" if the row has no target, or if the peer was not measured. */
export function verdictOf({ figure, peer = KAFKA, goal }: Row): Verdict {
  const isAbsolute = goal?.isAbsolute === true;
  const measured = figure.naru.median / (isAbsolute ? 1 : figure.of(peer).median);
  if (goal === undefined || Number.isNaN(measured)) return "-";
  const value = !isAbsolute && isSame(figure, peer) ? 1 : measured;
  return ("atLeast" in goal ? value >= goal.atLeast : value <= goal.atMost) ? "met" : "MISSED";
}

function ratioText(figure: Figure, peer: string): string {
  const ratio = figure.naru.median / figure.of(peer).median;
  if (!Number.isFinite(ratio)) return "-";
  return isSame(figure, peer) ? "same" : fraction(ratio);
}

function goalText(goal: Goal): string {
  const [sign, bound] = "atLeast" in goal ? [">=", goal.atLeast] : ["<=", goal.atMost];
  if (goal.isAbsolute === true) return `Naru ${sign} ${bound}`;
  return `${sign} ${bound < 0.1 ? fraction(bound) : Number(bound.toFixed(2))}`;
}

function fraction(ratio: number): string {
  return ratio > 0 && ratio < 0.1 ? `1/${Math.round(1 / ratio)}` : formatNumber(ratio);
}

/** Returns whether Naru and the peer differ by no more than the two identical Naru brokers do. */
function isSame(figure: Figure, peer: string): boolean {
  return Math.abs(figure.naru.median - figure.of(peer).median) <= noiseOf(figure);
}

function isNoisy(figure: Figure): boolean {
  return noiseOf(figure) > NOISY_FRACTION * figure.naru.median;
}

function noiseOf(figure: Figure): number {
  return Math.abs(figure.of(NARU).median - figure.of(NARU_CONTROL).median);
}
