import { failureNames, failures, type FailureName } from "../failures/failures.ts";
import type { TrialOutcome } from "../failures/trial.ts";
import type { Goal } from "../goals/goal-settings.ts";
import { median } from "../statistics.ts";
import { bytesText, MB } from "../units.ts";
import type { Plan } from "./plan.ts";
import type { RunResults } from "./run-plan.ts";
import type { Verdict } from "./verdict.ts";

/** One candidate's result in one row. */
export interface CandidateResult {
  /** The median of the rounds, or the worst result of the failure trials. */
  readonly value: number;
  /** One value per round or failure trial. */
  readonly values: readonly number[];
  /** The lowest and highest round. With six rounds, a 97% confidence interval of the median. */
  readonly interval?: readonly [low: number, high: number];
  readonly isAtLeast: boolean;
  /** A summary of the trials, such as `lost in 3 of 40`. */
  readonly remark?: string | undefined;
  readonly verdict?: Verdict | undefined;
}

/** One row of the comparison table. */
export interface Row {
  readonly goal: Goal;
  /** The row's label, such as `MB/s` or `seconds of records lost`. */
  readonly unit: string;
  readonly failure?: FailureName | undefined;
  /** Whether the row is a secondary metric of its goal, which gets no verdict. */
  readonly isDetail: boolean;
  /** Indexed by candidate. An entry is undefined if it was not measured. */
  readonly figures: readonly (CandidateResult | undefined)[];
  /** The reason why results are missing, or undefined if the row is complete. */
  readonly notMeasured: string | undefined;
}

const ENDED_EARLY = "the run ended early";

/** Converts the raw measurements to table rows, without verdicts. */
export function rowsOf(plan: Plan, findings: RunResults): Row[] {
  const { throughput, latency, latencyBytesPerSecond: rate } = findings;
  const brokerFailures = failureNames.filter((name) => failures[name].script !== undefined);
  const consumerFailures = failureNames.filter((name) => !brokerFailures.includes(name));
  const failureRows = (
    names: readonly FailureName[],
    definition: RowDefinition<TrialOutcome>,
  ): Row[] => names.map((name) => failureRow(name, definition, plan, findings));

  const gap = {
    goal: "availability",
    of: (each) => each.gapSeconds,
    isAtLeast: (each) => each.audit === undefined,
  } as const satisfies Partial<RowDefinition<TrialOutcome>>;
  const durabilityDetail = { goal: "durability", isDetail: true } as const;
  const cpu = {
    goal: "throughput",
    isDetail: true,
    missing: "the lab cannot measure those processes",
  } as const;
  const latencyDetail = { goal: "latency", isDetail: true } as const;

  return [
    ...speedRows(plan, throughput, [
      {
        goal: "throughput",
        unit: "MB/s",
        of: (run) => run.bytesPerSecond / MB,
        isAtLeast: (run) => run.isLoadBound,
      },
      { ...cpu, unit: "CPU seconds per GB, load", of: (run) => run.loadCpuSecondsPerGb },
      { ...cpu, unit: "CPU seconds per GB, brokers", of: (run) => run.brokerCpuSecondsPerGb },
    ]),
    ...speedRows(plan, latency, [
      {
        goal: "latency",
        unit: `p99 in ms${rate === undefined ? "" : `, at ${bytesText(rate)}/s`}`,
        of: (run) => run.p99Ms,
        isAtLeast: (run) => run.isOverloaded,
      },
      { ...latencyDetail, unit: "p50 in ms", of: (run) => run.p50Ms },
      { ...latencyDetail, unit: "load sent late, p99 in ms", of: (run) => run.lateP99Ms },
    ]),
    ...failureRows(brokerFailures, {
      goal: "durability",
      unit: "seconds of records lost",
      of: ({ audit }) => audit?.lostSeconds,
      remark: lossRemark,
    }),
    ...failureRows(brokerFailures, {
      ...durabilityDetail,
      unit: "records doubled",
      of: ({ audit }) => audit?.doubledCount,
    }),
    ...failureRows(brokerFailures, {
      ...durabilityDetail,
      unit: "records reordered",
      of: ({ audit }) => audit?.reorderedCount,
    }),
    ...failureRows(consumerFailures, {
      ...durabilityDetail,
      unit: "records processed twice",
      of: ({ audit }) => audit?.doubledCount,
    }),
    ...failureRows(brokerFailures, { ...gap, unit: "seconds without a write" }),
    ...failureRows(consumerFailures, { ...gap, unit: "seconds without a read" }),
  ];
}

/** Defines how a row is computed from speed measurements or failure trials. */
interface RowDefinition<Result> extends Pick<Row, "goal" | "unit"> {
  readonly isDetail?: boolean;
  readonly of: (result: Result) => number | undefined;
  readonly isAtLeast?: (result: Result) => boolean;
  readonly remark?: (values: readonly number[]) => string;
  /** The reason to display if `of` returns undefined. */
  readonly missing?: string;
}

function speedRows<Measurement>(
  { contestants }: Plan,
  rounds: readonly Measurement[][],
  definitions: readonly RowDefinition<Measurement>[],
): Row[] {
  return definitions.map((definition) => {
    const valuesAt = (candidateIndex: number): number[] =>
      rounds.flatMap((round) => definition.of(round.at(candidateIndex)!) ?? []);
    const secondBaseline = valuesAt(-1);

    const figures = contestants.map((_, candidateIndex) => {
      // The baseline's value for a round is the geometric mean of its two measurements.
      const values = valuesAt(candidateIndex).map((value, round) =>
        candidateIndex === 0 ? Math.sqrt(value * (secondBaseline[round] ?? value)) : value,
      );
      const lowerBoundCount = rounds.filter((round) =>
        definition.isAtLeast?.(round[candidateIndex]!),
      ).length;
      const interval = [Math.min(...values), Math.max(...values)] as const;

      return {
        value: median(values),
        values,
        interval,
        isAtLeast: lowerBoundCount >= rounds.length / 2,
      };
    });

    return rowOf(definition, figures, rounds.length === 0 ? ENDED_EARLY : definition.missing);
  });
}

function failureRow(
  failure: FailureName,
  definition: RowDefinition<TrialOutcome>,
  plan: Plan,
  { trials }: RunResults,
): Row {
  const repetitions = trials[failure] ?? [];
  const figures = plan.contestants.map((_, candidateIndex) => {
    const outcomes = repetitions.flatMap((repetition) => repetition[candidateIndex] ?? []);
    const values = outcomes.flatMap((outcome) => definition.of(outcome) ?? []);
    const isAtLeast =
      values.length < outcomes.length || outcomes.some((each) => definition.isAtLeast?.(each));
    return { value: Math.max(...values), values, isAtLeast, remark: definition.remark?.(values) };
  });

  const isStuck = repetitions.flat().some(({ audit }) => audit === undefined);
  const reason =
    plan.skipped[failure] ??
    (isStuck ? "the cluster did not recover within 2 minutes" : ENDED_EARLY);
  return { ...rowOf(definition, figures, reason), failure };
}

function rowOf(
  { goal, unit, isDetail = false }: RowDefinition<never>,
  all: readonly CandidateResult[],
  reason: string | undefined,
): Row {
  const figures = all.map((figure) => (figure.values.length === 0 ? undefined : figure));
  return {
    goal,
    unit,
    isDetail,
    figures,
    notMeasured: figures.includes(undefined) ? reason : undefined,
  };
}

function lossRemark(values: readonly number[]): string {
  const count = values.filter((value) => value > 0).length;
  return count === 0 ? `none in ${values.length}` : `lost in ${count} of ${values.length}`;
}
