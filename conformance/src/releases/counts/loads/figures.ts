import { COUNT_NAMES } from "../compare.ts";
import type { Load } from "./load.ts";

/** Maximum ratio of a figure to its baseline. */
export const RATIO_MAX = 1.5;

/** The figures that are compared. Lower is better. The README defines them. */
export const FIGURE_NAMES = [
  "p99WaitMs",
  "maxWaitMs",
  "quietWaitMs",
  "finalLag",
  "failedCalls",
  "skipped",
  "unfinished",
  "duplicates",
  "reordered",
  "staleKeys",
  ...COUNT_NAMES,
] as const;

export type FigureName = (typeof FIGURE_NAMES)[number];

/** The result of one run of a load. */
export interface Figures extends Readonly<Record<FigureName, number>> {
  /** Bytes that were fetched again for isolated keys. Only the rules use it. */
  readonly rereadBytes: number;
  /** The most keys that were isolated at one time. Only the rules use it. */
  readonly isolatedKeys: number;
}

/** The figures of a run, or the reason why a release could not run the load. */
export type Outcome = Figures | { readonly failure: string };

/** Returns the live records per second of all topics. */
export function inputRateOf({ topics }: Load): number {
  return topics.reduce((sum, { recordsPerSecond }) => sum + recordsPerSecond, 0);
}

/** Returns the increase of each figure that is too small to matter, whatever its ratio. */
export function slackOf(load: Load): Record<FigureName, number> {
  return {
    p99WaitMs: 1_000,
    maxWaitMs: 2_000,
    quietWaitMs: 1_000,
    finalLag: Math.max(20, inputRateOf(load)),
    failedCalls: 50,
    skipped: 5,
    unfinished: 0,
    duplicates: 0,
    reordered: 0,
    staleKeys: 2,
    handlerCalls: 100,
    requests: 100,
    fetchedPerByte: 0.5,
    reconnects: 2,
    elapsedMs: 2_000,
  };
}

/** Returns the highest value of a figure that is not a regression from `baseline`. */
export function limitOf(load: Load, name: FigureName, baseline: number): number {
  return Math.max(RATIO_MAX * baseline, baseline + slackOf(load)[name]);
}
