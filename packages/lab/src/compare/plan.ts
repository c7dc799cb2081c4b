import type { FailureStage } from "../failures/failure-stage.ts";
import { failureNames, failures, type FailureName } from "../failures/failures.ts";
import { sum } from "../statistics.ts";
import { countText, durationText, rateText, type Rate } from "../units.ts";
import type { Lineup } from "./candidates.ts";
import { ROUND_COUNT } from "./verdict.ts";

const QUICK_ROUND_COUNT = 2;
const SIMULATION_SHARE = 0.3;
/** Approximate time to create and delete the topic of one measurement. */
const MEASUREMENT_SETUP_MS = 700;
const MEASUREMENT_MS_MIN = 300;

export interface PlanOptions {
  /** Time budget for speed measurements and simulated failures. Real failures take extra time. */
  readonly timeMs: number;
  readonly isQuick: boolean;
  /** Load at which latency is measured. Default: half of the slowest candidate's throughput. */
  readonly rate?: Rate | undefined;
  /** Repetitions of each failure. Default: 1 if real, or as many as time allows if simulated. */
  readonly failureCount?: number | undefined;
}

export interface Plan extends Lineup, PlanOptions {
  /** Number of measured rounds, excluding the warm-up round. */
  readonly roundCount: number;
  readonly turnMs: number;
  readonly isSimulated: boolean;
  readonly failures: readonly FailureName[];
  /** The failure scenarios that are not run, each with the reason. */
  readonly skipped: FailureStage["impossible"];
  readonly failuresMs: number;
  readonly totalMs: number;
}

/** Divides the time budget between speed measurements and failure trials. */
export function planOf(
  candidateSet: Lineup,
  options: PlanOptions,
  stage: Omit<FailureStage, "run">,
): Plan {
  const { isSimulated } = stage;
  const { timeMs, failureCount = isSimulated ? undefined : 1 } = options;
  const skipped =
    failureCount === 0
      ? Object.fromEntries(failureNames.map((name) => [name, "--failures is 0"]))
      : stage.impossible;
  const planned = failureNames.filter((name) => skipped[name] === undefined);

  const simulationMs = isSimulated && planned.length > 0 ? timeMs * SIMULATION_SHARE : 0;
  const realMs =
    sum(planned.map((name) => failures[name].realMs)) * candidateSet.contestants.length;
  const failuresMs = isSimulated ? simulationMs : realMs * (failureCount ?? 1);

  const roundCount = options.isQuick ? QUICK_ROUND_COUNT : ROUND_COUNT;
  // Throughput and latency have separate rounds, and each round measures the baseline twice.
  const measurementCount = 2 * (1 + roundCount) * (1 + candidateSet.contestants.length);
  const turnMs = Math.max(
    MEASUREMENT_MS_MIN,
    (timeMs - simulationMs) / measurementCount - MEASUREMENT_SETUP_MS,
  );
  const totalMs = measurementCount * (turnMs + MEASUREMENT_SETUP_MS) + failuresMs;

  return {
    ...candidateSet,
    ...options,
    failureCount,
    roundCount,
    turnMs,
    isSimulated,
    failures: planned,
    skipped,
    failuresMs,
    totalMs,
  };
}

/** Describes the plan as label and text pairs, for display. */
export function planFacts(plan: Plan): [subject: string, text: string][] {
  const [baseline, ...others] = plan.contestants.map(({ name }) => name);
  const { failureCount, rate } = plan;
  const repetitionsText =
    failureCount === undefined
      ? "repeated as time allows"
      : `${countText(failureCount, "time")} each`;

  return [
    ["comparing", [`${baseline} (twice)`, ...others].join("; ")],
    [
      "rounds",
      `1 warmup and ${plan.roundCount} measured, for throughput and again for latency; ${durationText(plan.turnMs)} per measurement`,
    ],
    [
      "latency at",
      rate === undefined ? "half the throughput of the slowest configuration" : rateText(rate),
    ],
    [
      "failures",
      plan.failures.length === 0
        ? "none"
        : `${plan.failures.join(", ")}: ${plan.isSimulated ? "simulated" : "real"}, ${repetitionsText}`,
    ],
    ["time", `about ${durationText(plan.totalMs)}`],
  ];
}
