// The child process that runs tests against instrumented sources. It reads a `TestPlan` from stdin,
// writes a `TestEvent` per line to file descriptor 3, and exits at the first failure. A module hook
// supplies the instrumented sources, so the working tree is never modified.
import * as fs from "node:fs";
import { registerHooks } from "node:module";
import { text } from "node:stream/consumers";
import { afterEach, beforeEach, run, type TestContext } from "node:test";
import { cpuMs, Watchdog } from "./watchdog.ts";

export interface TestPlan {
  readonly sources: Readonly<Record<string, string>>;
  readonly files: readonly string[];
  /** The switch of the active mutant. */
  readonly mutant?: string;
  /** The tests to run, by name, each with its CPU time limit. Default: all tests. */
  readonly limitsMs?: Readonly<Record<string, number>>;
}

export interface TestRun {
  readonly file: string;
  readonly name: string;
  /** CPU time. */
  readonly ms: number;
  /** The switches of the mutants that the test reached. */
  readonly reached: readonly string[];
}

export type TestEvent =
  | ({ readonly type: "ran" } & TestRun)
  | { readonly type: "timeout" }
  | { readonly type: "failed"; readonly name: string; readonly error: string }
  | { readonly type: "finished"; readonly reachedOutsideTests: readonly string[] };

/** CPU time limit between tests, and of tests that have no limit of their own. */
const DEFAULT_LIMIT_MS = 120_000;

function emit(event: TestEvent): void {
  fs.writeFileSync(3, `${JSON.stringify(event)}\n`);
}

const plan: TestPlan = JSON.parse(await text(process.stdin));
const watchdog = new Watchdog(DEFAULT_LIMIT_MS, `${JSON.stringify({ type: "timeout" })}\n`);

// Instrumented code reads and updates this global.
const stryker = {
  activeMutant: plan.mutant,
  currentTestId: undefined as string | undefined,
  mutantCoverage: { static: {}, perTest: { current: {} } },
};
Object.assign(globalThis, { __stryker__: stryker });

registerHooks({
  load(url, context, nextLoad) {
    const source = plan.sources[url];
    if (source === undefined) return nextLoad(url, context);
    return { format: "module-typescript", source, shortCircuit: true };
  },
});

/** The running test. Its subtests count as part of it, because they cannot run alone. */
let running: { readonly test: TestContext; readonly startedAt: number } | undefined;

function trackTests(): void {
  beforeEach((test) => {
    if (running !== undefined) return;
    running = { test: test as TestContext, startedAt: cpuMs() };
    watchdog.resetDeadline(plan.limitsMs?.[test.name] ?? DEFAULT_LIMIT_MS);
    stryker.mutantCoverage.perTest.current = {};
    stryker.currentTestId = "current";
  });
  afterEach((test) => {
    if (running?.test !== test) return;
    const ms = cpuMs() - running.startedAt;
    const reached = Object.keys(stryker.mutantCoverage.perTest.current);
    emit({ type: "ran", file: running.test.filePath!, name: test.name, ms, reached });
    running = undefined;
    watchdog.resetDeadline(DEFAULT_LIMIT_MS);
    stryker.currentTestId = undefined;
  });
}

const events = run({ files: plan.files, isolation: "none" });
trackTests();
for await (const { type, data } of events) {
  if (type !== "test:fail") continue;
  emit({ type: "failed", name: data.name, error: String(data.details.error.cause) });
  process.exit(1);
}
emit({ type: "finished", reachedOutsideTests: Object.keys(stryker.mutantCoverage.static) });
process.exit(0);
