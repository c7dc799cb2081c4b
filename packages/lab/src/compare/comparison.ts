import { explain } from "./explain.ts";
import type { Plan } from "./plan.ts";
import { rowsOf, type Row } from "./rows.ts";
import type { RunResults } from "./run-plan.ts";
import { isDifference, ROUND_COUNT, rules, verdictOf, type Rule } from "./verdict.ts";

/** The results of a run, as shown in the terminal and the report. */
export interface Comparison {
  readonly plan: Plan;
  readonly rows: readonly Row[];
  /** The reason why verdicts are withheld, or undefined if there are verdicts. */
  readonly withheld: string | undefined;
  /** Errors and caveats that are shown with the table. */
  readonly notes: readonly string[];
  /** Failure scenarios, metrics and settings that were not measured, each with the reason. */
  readonly notMeasured: readonly string[];
  /** For `--why`: a line for each setting, and then a conclusion for each goal. */
  readonly explanation: readonly string[];
}

/** Compares each candidate with the baseline. */
export function compare(plan: Plan, findings: RunResults): Comparison {
  const withheld = noVerdictsReason(plan, findings);
  const rows = rowsOf(plan, findings).map((row) =>
    withheld === undefined ? withVerdicts(row) : row,
  );
  const missing = rows.flatMap(({ failure, unit, notMeasured }) =>
    notMeasured === undefined ? [] : `${failure ?? unit}: ${notMeasured}`,
  );
  return {
    plan,
    rows,
    withheld,
    notes: [...findings.troubles, ...plan.contradictions, ...caveats(rows, findings)],
    notMeasured: [...new Set(missing), ...plan.notMeasured],
    explanation: withheld === undefined ? explain(plan.contestants, rows) : [],
  };
}

function withVerdicts(row: Row): Row {
  const [baseline, ...others] = row.figures;
  if (row.isDetail || baseline === undefined) return row;
  const figures = others.map(
    (figure) => figure && { ...figure, verdict: verdictOf(row.goal, figure, baseline) },
  );
  return { ...row, figures: [baseline, ...figures] };
}

function noVerdictsReason(
  { isQuick }: Plan,
  { throughput, latency }: RunResults,
): string | undefined {
  if (isQuick) return "No verdicts: --quick has too few rounds to tell a difference from noise.";
  if (latency.length < ROUND_COUNT) return "No verdicts: not all rounds were run.";

  const baselinesDiffer = <Measurement>(
    rule: Rule,
    rounds: readonly Measurement[][],
    metricOf: (measurement: Measurement) => number,
  ): boolean =>
    isDifference(
      rule(
        rounds.map((round) => metricOf(round[0]!)),
        rounds.map((round) => metricOf(round.at(-1)!)),
      ),
    );
  const isNoisy =
    baselinesDiffer(rules.throughput, throughput, (measurement) => measurement.bytesPerSecond) ||
    baselinesDiffer(rules.latency, latency, (measurement) => measurement.p99Ms);
  if (!isNoisy) return undefined;

  return "No verdicts: this machine is too noisy. Two measurements of the baseline differ. Stop other work, or raise --time.";
}

const INCONCLUSIVE =
  '"Inconclusive": the results show neither a difference nor equality. If rounds vary, stop other work or raise --time.';

const lowerBoundReasons = {
  throughput: "a load generator thread was always busy, so the brokers' limit may be higher",
  latency: "records had still not arrived 10 s after the measurement. Lower --rate",
  durability: "the cluster did not recover from some failures, so their losses are unknown",
  availability: "service had not resumed 2 minutes after the failure",
};

function caveats(rows: readonly Row[], { throughput }: RunResults): string[] {
  const notes = new Set<string>();
  for (const { goal, figures } of rows) {
    if (figures.some((figure) => figure?.isAtLeast))
      notes.add(`"At least" in ${goal}: ${lowerBoundReasons[goal]}.`);
    if (figures.some((figure) => figure?.verdict?.kind === "inconclusive")) notes.add(INCONCLUSIVE);
    const count = figures.find((figure) => figure?.remark !== undefined && figure.value === 0)
      ?.values.length;
    if (count === undefined) continue;

    // Rule of three: if an event never occurs in n trials, its 95% upper bound is 3/n.
    const oneIn = Math.floor(count / 3);
    notes.add(
      `"None in ${count}" still allows a loss in ${oneIn < 2 ? "most such failures" : `one of ${oneIn}`} (3/n).`,
    );
  }

  if (throughput.flat().some(({ isCutShort }) => isCutShort)) {
    notes.add("Some measurements ended early to stay within --max-bytes.");
  }
  return [...notes];
}
