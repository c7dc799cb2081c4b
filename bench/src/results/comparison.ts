import type { Summary } from "../measure/spread.ts";
import { type Cell, cellsOf, controlOf, type Results } from "./results.ts";
import type { Row, Section } from "./section.ts";

/** Medians that differ by less than this factor count as similar. */
const SIMILAR_FACTOR = 1.1;

/** How Naru compares with the best peer in a row. */
export interface Comparison {
  readonly peer: Cell;
  /** The ratio of the medians, oriented so that above 1 is better for Naru. */
  readonly advantage: number;
  readonly verdict: "better" | "worse" | "similar" | "within noise";
}

export function compare(results: Results, section: Section, row: Row): Comparison {
  const [{ summary: naru }, ...others] = cellsOf(results, section, row);
  const control = controlOf(results, section, row);

  const [median] = naru;
  const { peer, advantage } = others
    .filter(({ column }) => column.isVariant !== true)
    .map((cell) => ({
      peer: cell,
      advantage: row.better === "higher" ? median / cell.summary[0] : cell.summary[0] / median,
    }))
    .reduce((a, b) => (a.advantage <= b.advantage ? a : b));

  const [factor, controlFactor] = [factorOf(advantage), factorOf(naru[0] / control[0])];
  if (Math.max(factor, controlFactor) < SIMILAR_FACTOR)
    return { peer, advantage, verdict: "similar" };
  if (factor <= controlFactor || !areApart(naru, peer.summary) || !areApart(control, peer.summary))
    return { peer, advantage, verdict: "within noise" };
  return { peer, advantage, verdict: advantage > 1 ? "better" : "worse" };
}

/** Returns a ratio or its inverse, whichever is at least 1. */
export function factorOf(ratio: number): number {
  return Math.max(ratio, 1 / ratio);
}

/** Returns whether each median lies outside the other's range. */
function areApart(a: Summary, b: Summary): boolean {
  const isOutside = ([median]: Summary, [, min, max]: Summary): boolean =>
    median < min || median > max;
  return isOutside(a, b) && isOutside(b, a);
}
