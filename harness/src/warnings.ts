import assert from "node:assert/strict";
import { describeFailure, run, type RunOptions } from "./processes.ts";

/** A warning of Naru's logger or the drop-in's, or any line with one of Naru's warning codes. */
const WARNING = /\] WARN |"level":"WARN"|\[NARU_[A-Z_]+\]/;
/** A busy machine causes these in any program. */
const SLOW_MACHINE = /NARU_EVENT_LOOP_BLOCKED|the join has not completed/;

/** Matches reports of outages and failed records, which have no code. */
export const UNCODED_WARNINGS = /^(?!.*\[NARU_)/;

/** Fails if a program's output has a warning that `expected` does not match. */
export function assertNoWarnings(output: string, expected?: RegExp): void {
  const warnings = output
    .split("\n")
    .filter((line) => WARNING.test(line) && !SLOW_MACHINE.test(line) && !expected?.test(line));
  assert.deepEqual(warnings, [], `unexpected warnings:\n${warnings.join("\n")}`);
}

/** Runs a program and returns its standard output. Throws if it fails or warns unexpectedly. */
export async function outputWithoutWarnings(
  command: string,
  args: readonly string[],
  options: RunOptions & { readonly expected?: RegExp | undefined } = {},
): Promise<string> {
  const finished = await run(command, args, options);
  if (finished.code !== 0) throw new Error(describeFailure(command, args, finished));

  assertNoWarnings(`${finished.stdout}\n${finished.stderr}`, options.expected);
  return finished.stdout;
}
