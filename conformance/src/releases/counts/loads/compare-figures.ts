import { FIGURE_NAMES, limitOf, type Figures, type Outcome } from "./figures.ts";
import type { LoadProgram } from "./programs.ts";
import { brokenRules } from "./rules.ts";

/** An allowance is unneeded up to this part of the limit. The gap keeps it from flapping. */
const UNNEEDED_FRACTION_MAX = 0.9;

/**
 * Returns a message for each broken rule, each excessive figure and each unneeded allowance. Only
 * the rules apply if no release ran the program within the rules.
 */
export function compareFigures(
  program: LoadProgram,
  current: Outcome,
  recorded: readonly Outcome[],
): string[] {
  if ("failure" in current) return [`The program failed: ${current.failure}`];
  if (recorded.length === 0) {
    return ["No release is recorded. Record one with `npm run counts -- --record COMMIT`."];
  }

  const baselines = recorded.filter(
    (outcome): outcome is Figures =>
      !("failure" in outcome) && brokenRules(program, outcome).length === 0,
  );
  const excesses = baselines.length === 0 ? [] : excessesOf(program, current, baselines);
  return [...brokenRules(program, current), ...excesses];
}

function excessesOf(program: LoadProgram, current: Figures, baselines: Figures[]): string[] {
  return FIGURE_NAMES.flatMap((name) => {
    const best = Math.min(...baselines.map((baseline) => baseline[name]));
    const limit = limitOf(program, name, best);
    const allowance = program.allowances?.[name];
    const found = `${name} is ${current[name]}`;

    if (allowance === undefined) {
      if (current[name] <= limit) return [];
      return [`${found}, over the limit of ${limit}. The baseline is ${best}.`];
    }
    if (current[name] <= UNNEEDED_FRACTION_MAX * limit) {
      return [`${found}, which needs no allowance. Remove the allowance.`];
    }
    if (current[name] <= allowance.max) return [];
    return [`${found}, over the allowance of ${allowance.max}. ${allowance.reason}`];
  });
}
