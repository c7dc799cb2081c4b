import { toolFile } from "./project.ts";

/** A test runner and its conventions for test files. */
export interface TestRunner {
  readonly name: string;
  /** File name suffix of its tests. */
  readonly ending: string;
  readonly imports: string;
  /** Returns the `node` arguments that run one test file. */
  readonly words: (file: string) => readonly string[];
}

const jest = toolFile("jest/bin/jest.js");

export const jestCommonJs: TestRunner = {
  name: "Jest",
  ending: ".test.js",
  imports: "",
  words: (file) => [jest, "--runTestsByPath", file],
};

export const jestModules: TestRunner = {
  name: "Jest with ECMAScript modules",
  ending: ".test.mjs",
  imports: "",
  words: (file) => ["--experimental-vm-modules", ...jestCommonJs.words(file)],
};

export const vitest: TestRunner = {
  name: "vitest",
  ending: ".test.mjs",
  imports: `import { expect, test } from "vitest";`,
  words: (file) => [toolFile("vitest/vitest.mjs"), "run", file],
};

export const nodeTest: TestRunner = {
  name: "node:test",
  ending: ".test.mjs",
  imports: `import { test } from "node:test";\nimport { expect } from "expect";`,
  words: (file) => ["--test", file],
};

export const testRunnerKinds: readonly TestRunner[] = [jestCommonJs, jestModules, vitest, nodeTest];
