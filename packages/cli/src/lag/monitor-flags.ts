import { ConfigError, parseDuration, wrongValue, type ConfigProblem } from "@naru/config";
import { problemsOf, type MonitorOptions } from "@naru/monitor";

/** Reads flags into a monitor's options, and gathers their faults so that all are told at once. */
export class MonitorFlags {
  readonly problems: ConfigProblem[] = [];

  fault(flag: string, problem: string): undefined {
    this.problems.push({ key: flag, problem: `${flag} ${problem}` });
  }

  /** Milliseconds of `30s`. */
  duration(flag: string, value: string, rule = "a time such as 30s, 5m or 1h"): number | undefined {
    const ms = parseDuration(value);
    if (ms === undefined) this.problems.push(wrongValue({ key: flag, value, rule }));
    return ms;
  }

  pace(flags: { readonly interval: string; readonly lateAfter: string }): MonitorOptions {
    return {
      intervalMs: this.duration("--interval", flags.interval),
      lateAfterMs: this.duration("--late-after", flags.lateAfter),
    };
  }

  /** Throws a ConfigError if these options, or the flags that were read, have a fault. */
  checked(options: MonitorOptions): MonitorOptions {
    const flagOf = (key: string): string =>
      `--${key.replace(/Ms$/, "").replace(/[A-Z]/g, "-$&").toLowerCase()}`;
    const problems = [...this.problems, ...problemsOf(options, flagOf)];
    if (problems.length > 0) throw new ConfigError(problems);
    return options;
  }
}
