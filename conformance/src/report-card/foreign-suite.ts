import type { Need } from "@naru/harness/prerequisites";
import type { ArrangedBrokers, Arrangement } from "./arranged-brokers.ts";

export type Outcome = "passed" | "failed" | "skipped";

/** What one run of a test gave. */
export interface TestRun {
  /** The outcome of each of its cases by name. A test without cases is its own only case. */
  readonly cases: Readonly<Record<string, Outcome>>;
  /** All that it printed. It is kept for failed tests. */
  readonly output: string;
}

/** Runs the tests of a suite against brokers that are up, each test by itself. */
export interface Driver extends Partial<AsyncDisposable> {
  run(test: string): Promise<TestRun>;
}

/** Tests that another project has written, and how they are run here. */
export interface ForeignSuite {
  /** What `npm run report-card` takes, and the name of its file of results. */
  readonly name: string;
  /** The project, as its users call it. */
  readonly title: string;
  readonly version: string;
  /** Where the tests come from. */
  readonly source: string;
  readonly arrangement: Arrangement;
  /** They bring and build the tests. */
  readonly needs: readonly Need[];
  /** How many tests run at once. Default: 1. */
  readonly concurrency?: number;
  /** What is not run, or is skipped by the suite itself, and why. */
  readonly leftOut: readonly string[];
  /** Why a case fails on Naru alone, by a part of its name. */
  readonly reasons?: Readonly<Record<string, string>>;
  /** The tests that `--ci` runs. Default: none. */
  readonly inCi?: RegExp;
  listTests(): Promise<string[]>;
  open(brokers: ArrangedBrokers): Promise<Driver> | Driver;
}

/** A test is ended, and has failed, after so long. */
export const TEST_LIMIT_MS = 300_000;
