import type { Report } from "./measure/report.ts";

/** A benchmark that can be selected by name on the command line. */
export interface Benchmark {
  /** The name on the command line. */
  readonly name: string;
  readonly about: string;
  /** The default number of rounds, if it is not 3. */
  readonly rounds?: number;
  /** Whether `--quick` selects a shorter run. */
  readonly hasQuickForm?: boolean;
  /** The names that `--only` accepts. */
  readonly parts?: readonly string[];
  run(report: Report, options: BenchmarkOptions): Promise<void>;
}

export interface BenchmarkOptions {
  /** Number of times each measurement is repeated. Medians and ranges are computed over rounds. */
  readonly rounds: number;
  readonly isQuick: boolean;
  /** The parts that `--only` names. Empty without that option. */
  readonly only: readonly string[];
}

/** Returns the names of one kind that `--only` selects, or all of them if it selects none. */
export function selectedParts<Name extends string>(
  all: readonly Name[],
  only: readonly string[],
): readonly Name[] {
  const named = all.filter((name) => only.includes(name));
  return named.length > 0 ? named : all;
}
