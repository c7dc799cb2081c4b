import { NaruError, type NaruErrorOptions } from "./error-classes.ts";

/** One wrong setting: its key, its source, and the problem. */
export interface ConfigProblem {
  readonly key: string;
  /** A sentence that names the value found and the rule. */
  readonly problem: string;
  /** Where the value came from: a file with its line, an environment variable, a flag, the code. */
  readonly source?: string;
}

/** Thrown for wrong settings. It names all of them. */
export class ConfigError extends NaruError {
  override readonly name = "ConfigError";
  readonly problems: readonly ConfigProblem[];

  constructor(problems: readonly ConfigProblem[], options?: NaruErrorOptions) {
    super(configMessage(problems), { code: "INVALID_CONFIG", retriable: false }, options);
    this.problems = problems;
  }
}

/** The problem of a key whose value breaks a rule. */
export function wrongValue(wrong: { key: string; value: string; rule: string }): ConfigProblem {
  const { key, value, rule } = wrong;
  return { key, problem: `${key} is '${value}', expected ${rule}.` };
}

function configMessage(problems: readonly ConfigProblem[]): string {
  const lines = problems.map(({ source, problem }) =>
    source === undefined ? `  ${problem}` : `  ${source}: ${problem}`,
  );
  const count = problems.length === 1 ? "one problem" : `${problems.length} problems`;
  return `configuration: found ${count}.\n${lines.join("\n")}`;
}
