import { toolFile } from "./project.ts";

/** A test runner, and how a test is written for it. */
export interface TestRunner {
  readonly name: string;
  /** The ending of its tests' files. */
  readonly ending: string;
  readonly imports: string;
  readonly fakeTimers: string;
  readonly realTimers: string;
  /** What follows `node` to run one file. */
  readonly words: (file: string) => readonly string[];
}

const jest = toolFile("jest/bin/jest.js");

export const jestCommonJs: TestRunner = {
  name: "Jest",
  ending: ".test.js",
  imports: "",
  fakeTimers: "jest.useFakeTimers()",
  realTimers: "jest.useRealTimers()",
  words: (file) => [jest, "--runTestsByPath", file],
};

export const jestModules: TestRunner = {
  name: "Jest with ECMAScript modules",
  ending: ".test.mjs",
  imports: `import { jest } from "@jest/globals";`,
  fakeTimers: jestCommonJs.fakeTimers,
  realTimers: jestCommonJs.realTimers,
  words: (file) => ["--experimental-vm-modules", ...jestCommonJs.words(file)],
};

export const vitest: TestRunner = {
  name: "vitest",
  ending: ".test.mjs",
  imports: `import { test, vi } from "vitest";`,
  fakeTimers: "vi.useFakeTimers()",
  realTimers: "vi.useRealTimers()",
  words: (file) => [toolFile("vitest/vitest.mjs"), "run", file],
};

export const nodeTest: TestRunner = {
  name: "node:test",
  ending: ".test.mjs",
  imports: `import { mock, test } from "node:test";`,
  fakeTimers: "mock.timers.enable()",
  realTimers: "mock.timers.reset()",
  words: (file) => ["--test", file],
};

export const testRunnerKinds: readonly TestRunner[] = [jestCommonJs, jestModules, vitest, nodeTest];
