import { NaruError, type NaruErrorOptions } from "./error-classes.ts";

/** An invalid setting, with its key, its source and the problem. */
export interface ConfigProblem {
  readonly key: string;
  /** A sentence with the actual value and the rule that it violates. */
  readonly problem: string;
  /** The source of the value, such as a file and line, an environment variable, a flag or code. */
  readonly source?: string;
}

/** Thrown for an invalid configuration. Lists all invalid settings. */
export class ConfigError extends NaruError {
  override readonly name = "ConfigError";
  readonly problems: readonly ConfigProblem[];

  constructor(problems: readonly ConfigProblem[], options?: NaruErrorOptions) {
    super(configMessage(problems), { code: "INVALID_CONFIG", retriable: false }, options);
    this.problems = problems;
  }
}

/** Creates the problem for a value that violates a rule. */
export function wrongValue(details: { key: string; value: string; rule: string }): ConfigProblem {
  const { key, value, rule } = details;
  return { key, problem: `${key} is '${value}', expected ${rule}.` };
}

function configMessage(problems: readonly ConfigProblem[]): string {
  const lines = problems.map(({ source, problem }) =>
    source === undefined ? `  ${problem}` : `  ${source}: ${problem}`,
  );
  const count = problems.length === 1 ? "one problem" : `${problems.length} problems`;
  return `configuration: found ${count}.\n${lines.join("\n")}`;
}
