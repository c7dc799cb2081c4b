import { short } from "../measure/spread.ts";
import { BEFORE, type Figure, KAFKA, OURS, OURS_AGAIN } from "./figure.ts";

/** A row is marked noisy if the two identical Naru brokers differ by more than this fraction. */
const NOISY_SHARE = 0.2;

/** A bound on Naru's value divided by the peer's, or with `isAbsolute`, on Naru's value itself. */
export type Aim = ({ readonly atLeast: number } | { readonly atMost: number }) & {
  readonly isAbsolute?: true;
};

/** One line of the table. */
export interface Row {
  readonly label: string;
  readonly figure: Figure;
  /** Default: Kafka. */
  readonly peer?: string;
  readonly aim?: Aim;
  /** Whether the load generator saturated a core, and so was the bottleneck. */
  readonly isLoadBound?: boolean;
}

export type Verdict = "met" | "MISSED" | "-";

export const head = ["", "Naru", "Kafka", "ratio", "target", "", "", "before", "now/before"];

export function cellsOf(row: Row): string[] {
  const { label, figure, peer = KAFKA, aim, isLoadBound = false } = row;
  const marks = [isNoisy(figure) && "noisy", isLoadBound && "load-bound"];
  return [
    label,
    figure.ours.toString(),
    `${peer === KAFKA ? "" : `${peer}: `}${figure.of(peer).toString()}`,
    ratioText(figure, peer),
    aim === undefined ? "" : aimText(aim),
    verdictOf(row),
    marks.filter(Boolean).join(", "),
    figure.of(BEFORE).toString(),
    ratioText(figure, BEFORE),
  ];
}

/** Returns "-" if the row has no target, or if the peer was not measured. */
export function verdictOf({ figure, peer = KAFKA, aim }: Row): Verdict {
  const isAbsolute = aim?.isAbsolute === true;
  const found = figure.ours.median / (isAbsolute ? 1 : figure.of(peer).median);
  if (aim === undefined || Number.isNaN(found)) return "-";
  const value = !isAbsolute && isSame(figure, peer) ? 1 : found;
  return ("atLeast" in aim ? value >= aim.atLeast : value <= aim.atMost) ? "met" : "MISSED";
}

function ratioText(figure: Figure, peer: string): string {
  const ratio = figure.ours.median / figure.of(peer).median;
  if (!Number.isFinite(ratio)) return "-";
  return isSame(figure, peer) ? "same" : fraction(ratio);
}

function aimText(aim: Aim): string {
  const [sign, bound] = "atLeast" in aim ? [">=", aim.atLeast] : ["<=", aim.atMost];
  if (aim.isAbsolute === true) return `Naru ${sign} ${bound}`;
  return `${sign} ${bound < 0.1 ? fraction(bound) : Number(bound.toFixed(2))}`;
}

function fraction(ratio: number): string {
  return ratio > 0 && ratio < 0.1 ? `1/${Math.round(1 / ratio)}` : short(ratio);
}

/** Returns whether Naru and the peer differ by no more than the two identical Naru brokers do. */
function isSame(figure: Figure, peer: string): boolean {
  return Math.abs(figure.ours.median - figure.of(peer).median) <= noiseOf(figure);
}

function isNoisy(figure: Figure): boolean {
  return noiseOf(figure) > NOISY_SHARE * figure.ours.median;
}

function noiseOf(figure: Figure): number {
  return Math.abs(figure.of(OURS).median - figure.of(OURS_AGAIN).median);
}
