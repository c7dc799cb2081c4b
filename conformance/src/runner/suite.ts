import type { Target, TargetName } from "@naru/harness/brokers/target";
import type { Prerequisite } from "@naru/harness/prerequisites";

/** Runs one named check with a time limit. A failure is recorded and does not end the suite. */
export type Check = (name: string, body: () => Promise<void> | void) => Promise<void>;

export interface SuiteContext {
  readonly target: Target;
  readonly check: Check;
  /** A temporary directory that is removed when the suite ends. */
  readonly directory: string;
  /** Prints an informational line, such as a measurement. */
  readonly note: (text: string) => void;
  /** Whether to run the suite's long form (`--all`). */
  readonly isLong: boolean;
}

/** A group of related checks. */
export interface Suite {
  readonly name: string;
  readonly about: string;
  /**
   * The brokers that it can test. A run on Apache Kafka separates bugs in the suite from Naru's.
   */
  readonly targets: readonly TargetName[];
  readonly needs: readonly Prerequisite[];
  /** Whether it writes or reads the packages' `dist`. Such suites never run concurrently. */
  readonly buildsPackages?: boolean;
  /** Its timeouts are too short for a busy machine, so no other suite runs at the same time. */
  readonly runsAlone?: boolean;
  /** Time limit for the whole suite. */
  readonly limitMs?: number;
  /** Time limit for each check. */
  readonly checkLimitMs?: number;
  run(context: SuiteContext): Promise<void>;
}

/** Skips the current check or suite, because it cannot run on this machine. */
export class SkipError extends Error {}

export const bothTargets: readonly TargetName[] = ["naru", "apache-kafka"];
