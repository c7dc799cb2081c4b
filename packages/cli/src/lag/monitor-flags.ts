import {
  ConfigError,
  nearestKey,
  parseDuration,
  wrongValue,
  type ConfigProblem,
} from "@naru/config";
import type { MonitorOptions } from "@naru/monitor";
import { problemsOf } from "@naru/monitor/tools";
import { messageOf } from "@naru/runtime";
import type { CommandDeclaration } from "../command.ts";
import type { Services } from "../services.ts";
import type { LagOptions } from "./lag-options.ts";

/** Converts flags to monitor options, and collects errors so that all are reported together. */
export class MonitorFlags {
  readonly problems: ConfigProblem[] = [];

  /** Reports unknown arguments. Only flag names are quoted, because a value may be a secret. */
  constructor(
    { name: commandName, options }: CommandDeclaration,
    unknownArguments: readonly string[],
  ) {
    const knownFlags = options.map(({ name }) => `--${name}`);
    const help = `Run 'naru ${commandName} --help' for usage.`;

    let surplusCount = 0;
    for (const [index, arg] of unknownArguments.entries()) {
      const flag = /^-[^=]*/.exec(arg)?.[0];
      if (flag !== undefined) {
        const nearest = nearestKey(flag, knownFlags);
        this.addProblem(
          flag,
          `is an unknown flag. ${nearest === undefined ? help : `Did you mean ${nearest}?`}`,
        );
      } else if (!/^-[^=]*$/.test(unknownArguments[index - 1] ?? "")) surplusCount += 1;
    }

    if (surplusCount > 0)
      this.addProblem(
        commandName,
        `has ${surplusCount} unexpected argument${surplusCount > 1 ? "s" : ""}. ${help}`,
      );
  }

  addProblem(flag: string, problem: string): undefined {
    this.problems.push({ key: flag, problem: `${flag} ${problem}` });
  }

  /** Reads the file that a flag names. Records an error and returns undefined if it cannot. */
  readFlagFile(flag: string, file: string, services: Services): Promise<string | undefined> {
    return services
      .readText(file)
      .catch((error: unknown) => this.addProblem(flag, `cannot be read: ${messageOf(error)}.`));
  }

  /** Parses a duration such as `30s` into milliseconds, or records an error. */
  duration(
    flag: string,
    value: string,
    rule = "a duration such as 30s, 5m or 1h",
  ): number | undefined {
    const ms = parseDuration(value);
    if (ms === undefined) this.problems.push(wrongValue({ key: flag, value, rule }));
    return ms;
  }

  /** Returns the options that `lag`, `monitor` and `console` share. */
  pollingOptions(
    flags: Pick<
      LagOptions,
      "interval" | "lateAfter" | "includeGroups" | "excludeGroups" | "maxGroups"
    >,
  ): MonitorOptions {
    const { includeGroups, excludeGroups, maxGroups } = flags;
    return {
      includeGroups,
      excludeGroups,
      maxGroups,
      intervalMs: this.duration("--interval", flags.interval),
      lateAfterMs: this.duration("--late-after", flags.lateAfter),
    };
  }

  /** Returns the options. Throws a ConfigError if they, or any flag read so far, are invalid. */
  validate(options: MonitorOptions): MonitorOptions {
    const flagOf = (key: string): string =>
      `--${key.replace(/Ms$/, "").replace(/[A-Z]/g, "-$&").toLowerCase()}`;
    const problems = [...this.problems, ...problemsOf(options, flagOf)];
    if (problems.length > 0) throw new ConfigError(problems);
    return options;
  }
}
