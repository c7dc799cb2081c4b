import type { Prerequisite } from "@naru/harness/prerequisites";
import type { ArrangedBrokers, ClusterLayout } from "./arranged-brokers.ts";

export type Outcome = "passed" | "failed" | "skipped";

/** The result of one run of a test. */
export interface TestRun {
  /** The outcome of each case by name. A test without subtests counts as one case. */
  readonly cases: Readonly<Record<string, Outcome>>;
  /** The test's output, which is saved if it failed. */
  readonly output: string;
}

/** Runs the tests of a suite individually against running brokers. */
export interface Driver extends Partial<AsyncDisposable> {
  run(test: string): Promise<TestRun>;
}

/** A third-party test suite, and how to run it. */
export interface ThirdPartySuite {
  /** The argument for `npm run report-card`, and the name of the results file. */
  readonly name: string;
  /** The project's display name. */
  readonly title: string;
  readonly version: string;
  /** Where the tests come from. */
  readonly source: string;
  readonly arrangement: ClusterLayout;
  /** Prerequisites that download and build the tests. */
  readonly needs: readonly Prerequisite[];
  /** Number of tests that run concurrently. Default: 1. */
  readonly concurrency?: number;
  /** Sentences that explain which tests are excluded or skipped, and why. */
  readonly leftOut: readonly string[];
  /** Explanations for cases that fail only on Naru, keyed by a substring of the case name. */
  readonly reasons?: Readonly<Record<string, string>>;
  /** The tests that `--ci` runs. Default: none. */
  readonly inCi?: RegExp;
  listTests(): Promise<string[]>;
  open(brokers: ArrangedBrokers): Promise<Driver> | Driver;
}

/** A test that runs longer than this is killed and counted as failed. */
export const TEST_LIMIT_MS = 300_000;
