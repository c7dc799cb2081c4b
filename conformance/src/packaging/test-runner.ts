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
 * Jest and Vitest fail a test after 5 seconds, which loading Naru can exceed while other suites
 * keep the machine busy.
 */
const LONG_TIMEOUT = "--testTimeout=120000";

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
