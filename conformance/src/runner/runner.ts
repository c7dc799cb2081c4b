import type { Target } from "@naru/harness/brokers/target";
import { killAllProcesses } from "@naru/harness/processes";
import { newDirectory, removeDirectory } from "@naru/harness/temp-directories";
import { within } from "@naru/harness/waiting";
import { maySkip } from "./allowed-skips.ts";
import { type Check, SkipError, type Suite } from "./suite.ts";

/** The results of the checks so far. */
export interface Tally {
  passed: number;
  failed: number;
  skipped: number;
  durationMs: number;
  /** The checks that failed, each with the first lines of its error. */
  readonly failures: string[];
}

const SUITE_LIMIT_MS = 180_000;
const CHECK_LIMIT_MS = 60_000;
const SUMMARY_LINES_MAX = 8;

/** Runs a suite against a target and prints each check as it ends. */
export async function runSuite(
  suite: Suite,
  target: Target,
  { isLong }: { isLong: boolean },
): Promise<Tally> {
  const tally: Tally = { passed: 0, failed: 0, skipped: 0, durationMs: 0, failures: [] };
  console.log(`\n${suite.name} (${target.name}): ${suite.about}`);
  for (const need of suite.needs) {
    const missing = await need.missing();
    if (missing !== undefined) {
      skip(tally, suite.name, missing);
      return tally;
    }
  }
  const startMs = performance.now();
  const directory = newDirectory(suite.name);
  const run = new SuiteRun(suite, tally);
  const context = {
    target,
    check: run.check,
    directory,
    note: (text: string) => console.log(`  ${text}`),
    isLong,
  };
  try {
    await within(suite.name, suite.limitMs ?? SUITE_LIMIT_MS, suite.run(context));
    if (run.count === 0) fail(tally, suite.name, new Error("nothing was checked."));
  } catch (error) {
    if (error instanceof SkipError) skip(tally, suite.name, error.message);
    else fail(tally, suite.name, error);
  } finally {
    run.end();
    killAllProcesses();
    removeDirectory(directory);
  }
  tally.durationMs = performance.now() - startMs;
  console.log(`  ${suite.name}: ${secondsSince(startMs)} s`);
  return tally;
}

class SuiteRun {
  count = 0;
  readonly #suite: Suite;
  readonly #tally: Tally;
  #hasEnded = false;

  constructor(suite: Suite, tally: Tally) {
    this.#suite = suite;
    this.#tally = tally;
  }

  readonly check: Check = async (name, body) => {
    // A suite that exceeded its time limit has already failed. Its later results are ignored.
    if (this.#hasEnded) throw new Error(`${this.#suite.name}: its time is over.`);
    this.count += 1;
    const startMs = performance.now();
    try {
      await within(name, this.#suite.checkLimitMs ?? CHECK_LIMIT_MS, Promise.resolve(body()));
    } catch (error) {
      if (this.#hasEnded) return;
      if (error instanceof SkipError) skip(this.#tally, name, error.message);
      else fail(this.#tally, `${this.#suite.name}: ${name}`, error);
      return;
    }
    if (this.#hasEnded) return;
    this.#tally.passed += 1;
    console.log(`  passed   ${name} (${secondsSince(startMs)} s)`);
  };

  end(): void {
    this.#hasEnded = true;
  }
}

function skip(tally: Tally, name: string, reason: string): void {
  if (!maySkip(reason)) {
    fail(tally, name, `It cannot run: ${reason}. CI accepts only the skips in allowed-skips.ts.`);
    return;
  }
  tally.skipped += 1;
  console.log(`  SKIPPED  ${name}: ${reason}`);
}

function fail(tally: Tally, name: string, error: unknown): void {
  tally.failed += 1;
  const text = indented(textOf(error));
  tally.failures.push([name, ...text.split("\n", SUMMARY_LINES_MAX)].join("\n"));
  console.log(`  FAILED   ${name}\n${text}`);
}

function textOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  if ("suppressed" in error && "error" in error) {
    return `${textOf(error.suppressed)}\nand while cleaning up: ${textOf(error.error)}`;
  }
  const cause = error.cause === undefined ? "" : `\nbecause: ${textOf(error.cause)}`;
  const frames = (error.stack ?? "").split("\n").filter((line) => line.includes(".suite.ts"));
  return `${error.message}\n${frames.slice(0, 2).join("\n")}${cause}`;
}

const FAILURE_LINES_MAX = 60;
const FAILURE_COLUMNS_MAX = 300;

function indented(text: string): string {
  const lines = text.split("\n");
  return lines
    .slice(0, FAILURE_LINES_MAX)
    .map((line) => `           ${line.slice(0, FAILURE_COLUMNS_MAX)}`)
    .join("\n");
}

function secondsSince(startMs: number): string {
  return ((performance.now() - startMs) / 1000).toFixed(1);
}
