import { FIGURE_NAMES, limitOf, slackOf, type Outcome } from "../loads/figures.ts";
import type { Load } from "../loads/load.ts";
import { RULES } from "../loads/rules.ts";

/** A regression must appear with each of these seeds. */
export const SEEDS: readonly number[] = [1, 2, 3];

/** Runs loads on one checkout. */
export interface Runner {
  run(load: Load, seed: number): Promise<Outcome>;
}

/** A figure that is worse on the candidate, a broken rule, or a failure to run. */
export interface Finding {
  readonly name: string;
  /** The lowest ratio of the seeds. Infinite for a broken rule or a failure. */
  readonly ratio: number;
  /** One entry for each seed. */
  readonly details: readonly string[];
}

/** The result of one load on two checkouts. */
export interface Comparison {
  /** Worst first. */
  readonly findings: readonly Finding[];
  /** Why the base could not run the load. Only the rules applied then. */
  readonly baseFailure: string | undefined;
  /** Every run, labeled with its checkout and seed. */
  readonly outcomes: readonly [string, Outcome][];
}

/** Compares two checkouts on a load. The next seed runs only while a finding remains. */
export async function compareLoad(
  load: Load,
  base: Runner,
  candidate: Runner,
): Promise<Comparison> {
  const outcomes: [string, Outcome][] = [];
  let findings: Finding[] | undefined;
  let baseFailure: string | undefined;

  for (const seed of SEEDS) {
    const before = await base.run(load, seed);
    const after = await candidate.run(load, seed);
    outcomes.push([`base ${seed}`, before], [`candidate ${seed}`, after]);
    if ("failure" in before) baseFailure ??= before.failure;

    const found = findingsOf(load, before, after);
    findings = findings === undefined ? found : intersect(findings, found);
    if (findings.length === 0) break;
  }

  return { findings: findings!.toSorted((a, b) => b.ratio - a.ratio), baseFailure, outcomes };
}

function findingsOf(load: Load, before: Outcome, after: Outcome): Finding[] {
  if ("failure" in after) {
    // Two old releases can both lack an option.
    if ("failure" in before && before.failure === after.failure) return [];
    return [{ name: "failure", ratio: Infinity, details: [after.failure] }];
  }

  if ("failure" in before) {
    return Object.entries(RULES).flatMap(([name, rule]) => {
      const message = rule(load, after);
      return message === undefined ? [] : { name, ratio: Infinity, details: [message] };
    });
  }

  const slack = slackOf(load);
  return FIGURE_NAMES.filter((name) => after[name] > limitOf(load, name, before[name])).map(
    (name) => ({
      name,
      // A baseline near zero would put a small increase first.
      ratio: after[name] / Math.max(before[name], slack[name]),
      details: [`${before[name]} -> ${after[name]}`],
    }),
  );
}

function intersect(earlier: readonly Finding[], later: readonly Finding[]): Finding[] {
  return earlier.flatMap(({ name, ratio, details }) => {
    const same = later.find((finding) => finding.name === name);
    if (same === undefined) return [];
    return { name, ratio: Math.min(ratio, same.ratio), details: [...details, ...same.details] };
  });
}
