/**
 * Classifies test results. A test first runs on Naru. If one of its cases fails, the test is rerun
 * alone on new Naru brokers. If that case fails again, the test runs on Apache Kafka.
 */
import type { Outcome } from "./third-party-suite.ts";

export const rounds = ["naru", "naru-again", "apache-kafka"] as const;
export type Round = (typeof rounds)[number];

type Cases = Readonly<Record<string, Outcome>>;
/** The runs of one test so far. */
export type Runs = Partial<Record<Round, Cases>>;

/** Case names, grouped by verdict. */
export interface Verdicts {
  passed: string[];
  skipped: string[];
  /** Flaky cases, which failed on Naru and passed on the rerun. */
  wavering: string[];
  failedOnBoth: string[];
  failedOnNaruAlone: string[];
}

/** Returns whether a test still has to run in this round. */
export function isDue(round: Round, runs: Runs): boolean {
  if (runs[round] !== undefined) return false;
  if (round === "naru") return true;
  const failed = casesWithOutcome("failed", runs.naru);
  return failed.some((name) => round === "naru-again" || hasFailed(runs["naru-again"], name));
}

export function verdictsOf(tests: readonly Runs[]): Verdicts {
  const verdicts: Verdicts = {
    passed: tests.flatMap((runs) => casesWithOutcome("passed", runs.naru)),
    skipped: tests.flatMap((runs) => casesWithOutcome("skipped", runs.naru)),
    wavering: [],
    failedOnBoth: [],
    failedOnNaruAlone: [],
  };
  for (const runs of tests) {
    for (const name of casesWithOutcome("failed", runs.naru)) {
      if (!hasFailed(runs["naru-again"], name)) verdicts.wavering.push(name);
      else if (isReportedFailed(runs["apache-kafka"], name)) verdicts.failedOnBoth.push(name);
      else verdicts.failedOnNaruAlone.push(name);
    }
  }
  return verdicts;
}

/** Returns one sentence for each regression from the previous result. */
export function regressions(previous: Verdicts, current: Verdicts): string[] {
  const known = new Set([...previous.failedOnNaruAlone, ...previous.failedOnBoth]);
  const passed = new Set(previous.passed);
  return [
    ...current.failedOnNaruAlone
      .filter((name) => !known.has(name))
      .map((name) => `${name} fails on Naru alone, and did not before.`),
    ...current.skipped
      .filter((name) => passed.has(name))
      .map((name) => `${name} skips itself, and passed before.`),
  ];
}

/** Like `regressions`, but every new failure counts, whatever the outcome of its reruns. */
export function strictRegressions(previous: Verdicts, current: Verdicts): string[] {
  const known = new Set([
    ...previous.wavering,
    ...previous.failedOnBoth,
    ...previous.failedOnNaruAlone,
  ]);
  const isNew = (name: string): boolean => !known.has(name);
  return [
    ...regressions(previous, current),
    ...current.wavering
      .filter(isNew)
      .map((name) => `${name} failed on its first run and passed on its second.`),
    ...current.failedOnBoth
      .filter(isNew)
      .map((name) => `${name} fails on Naru and on Apache Kafka, and did not before.`),
  ];
}

function casesWithOutcome(outcome: Outcome, cases: Cases = {}): string[] {
  return Object.keys(cases)
    .filter((name) => cases[name] === outcome)
    .toSorted();
}

/**
 * Returns whether the run reported the case as failed. A case that it never reached does not count.
 */
function isReportedFailed(cases: Cases | undefined, name: string): boolean {
  return casesWithOutcome("failed", cases).some(
    (each) => each === name || each.startsWith(`${name}/`),
  );
}

/**
 * Returns whether the case failed. If it is absent, any failure in the run counts, because the test
 * may have ended early or named its cases differently.
 */
function hasFailed(cases: Cases | undefined, name: string): boolean {
  if (cases === undefined) return false;
  return name in cases ? cases[name] === "failed" : casesWithOutcome("failed", cases).length > 0;
}
