import { toolFile } from "./project.ts";

/** A test runner and its conventions for test files. */
export interface TestRunner {
  readonly name: string;
  /** File name suffix of its tests. */
  readonly suffix: string;
  readonly imports: string;
  /** Returns the `node` arguments that run one test file. */
  readonly args: (file: string) => readonly string[];
}

/**
 * Beside other suites, a test can take 20 times as long as on an idle machine. That exceeds the
 * default timeouts of Jest, Vitest and the test broker.
 */
const WAIT_TIMEOUT_MS = 60_000;
const LONG_TIMEOUT = `--testTimeout=${2 * WAIT_TIMEOUT_MS}`;

const jest = toolFile("jest/bin/jest.js");

export const jestCommonJs: TestRunner = {
  name: "Jest",
  suffix: ".test.js",
  imports: "",
  args: (file) => [jest, LONG_TIMEOUT, "--runTestsByPath", file],
};

export const jestModules: TestRunner = {
  name: "Jest with ECMAScript modules",
  suffix: ".test.mjs",
  imports: "",
  args: (file) => ["--experimental-vm-modules", ...jestCommonJs.args(file)],
};

export const vitest: TestRunner = {
  name: "vitest",
  suffix: ".test.mjs",
  imports: `import { expect, test } from "vitest";`,
  args: (file) => [toolFile("vitest/vitest.mjs"), "run", LONG_TIMEOUT, file],
};

export const nodeTest: TestRunner = {
  name: "node:test",
  suffix: ".test.mjs",
  imports: `import { test } from "node:test";\nimport { expect } from "expect";`,
  args: (file) => ["--test", file],
};

export const testRunnerKinds: readonly TestRunner[] = [jestCommonJs, jestModules, vitest, nodeTest];

/** Returns the arguments that keep the runner's default timeout, for a suite that runs alone. */
export function defaultArgs(runner: TestRunner, file: string): readonly string[] {
  return runner.args(file).filter((argument) => argument !== LONG_TIMEOUT);
}

/** Raises the timeout of the test broker's waits in a documented program. */
export function withLongWaits(program: string): string {
  return program.replaceAll("startTestBroker({", `$& timeoutMs: ${WAIT_TIMEOUT_MS},`);
}
