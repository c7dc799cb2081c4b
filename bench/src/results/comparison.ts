import type { Cell } from "./results.ts";
import type { Row } from "./sections.ts";

/** Medians that differ by less than this factor count as similar. */
const SIMILAR = 1.1;

/** How Naru compares with the best peer in a row. */
export interface Comparison {
  /** The ratio of the medians, oriented so that above 1 is better for Naru. */
  readonly advantage: number;
  readonly verdict: "better" | "worse" | "similar";
  /** Whether the ranges overlap, so that the difference may be noise. */
  readonly overlaps: boolean;
}

export function compare(
  { better }: Row,
  [naru, ...others]: readonly [Cell, ...Cell[]],
): Comparison {
  const [median, min, max] = naru.summary;
  const comparisons = others
    .filter(({ column }) => column.isVariant !== true)
    .map(({ summary: [peerMedian, peerMin, peerMax] }) => ({
      advantage: better === "higher" ? median / peerMedian : peerMedian / median,
      overlaps: min <= peerMax && peerMin <= max,
    }));
  const withBest = comparisons.reduce((a, b) => (a.advantage <= b.advantage ? a : b));
  return { ...withBest, verdict: verdictOf(withBest.advantage) };
}

function verdictOf(advantage: number): Comparison["verdict"] {
  if (advantage >= SIMILAR) return "better";
  return advantage <= 1 / SIMILAR ? "worse" : "similar";
}
