import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { test } from "node:test";
import { sample, slow } from "../../harness/src/test-size.ts";

const root = path.join(import.meta.dirname, "../..");
const HEADER = `import { describe, test } from "node:test";
import { setImmediate as tick } from "node:timers/promises";\n`;
const SKIPPED = `test("skipped", (t) => t.skip());`;

/** Runs test.mjs on a directory with these files. */
function runTests(files: Record<string, string>, ...args: string[]) {
  const cwd = fs.mkdtempSync(path.join(os.tmpdir(), "naru-test-runner-"));
  fs.copyFileSync(path.join(root, "harness/src/test-size.ts"), path.join(cwd, "test-size.ts"));
  for (const [name, text] of Object.entries(files))
    fs.writeFileSync(path.join(cwd, name), HEADER + text);

  const result = spawnSync(process.execPath, [`${root}/tools/test.mjs`, ...args, "--only", "."], {
    cwd,
    env: { ...process.env, NODE_TEST_CONTEXT: undefined, NARU_TEST_SIZE: undefined },
    encoding: "utf8",
  });
  fs.rmSync(cwd, { recursive: true });
  return result;
}

test("a passing run prints one total, and no output of its tests", () => {
  const text = `describe("a", () => test("b", () => console.warn("noise"))); ${SKIPPED}`;
  const files = { "a.test.ts": text, "a.cluster.test.ts": text };
  const { status, stdout, stderr } = runTests(files, "quick", "cluster");

  assert.equal(status, 0);
  assert.match(stdout, /\n2 passed, 0 failed, 2 skipped\n$/);
  assert.doesNotMatch(stdout + stderr, /noise/);
});

const NAMED = /FAILED suite > culprit \(.*test\.ts:3\)\n.*Error: injected\n.* at /;
const failures = [
  ["an unhandled rejection", `Promise.reject(new Error("injected"))`, NAMED],
  ["an uncaught exception", `setImmediate(() => { throw new Error("injected"); })`, NAMED],
  ["an error with a cause", `throw new Error("outer", { cause: new Error("inner") })`, /inner/],
  ["an early exit", "process.exit(0)", /exited with 0 before its tests finished/],
  ["an exit code", "process.exitCode = 3", /exited with 3/],
] as const;

for (const [name, statement, expected] of sample(failures)) {
  test(`${name} fails the run, and prints the test's output`, () => {
    const body = `console.log("clue"); ${statement}; await tick(); await tick();`;
    const text = `describe("suite", () => test("culprit", async () => { ${body} }));`;
    const files = { "a.test.ts": text, "a.cluster.test.ts": text };
    const { status, stdout } = runTests(files, "quick", "cluster");

    assert.equal(status, 1);
    assert.match(stdout, expected);
    assert.match(stdout, /Output of a\.test\.ts:\n +clue/);
    assert.match(stdout, / passed, 2 failed\n$/);
  });
}

test("a file that does not load fails the run", slow, () => {
  const text = `import "./absent.ts";`;
  const files = { "a.test.ts": text, "a.cluster.test.ts": text, "b.test.ts": `test("b");` };
  const { status, stdout } = runTests(files, "quick", "cluster");

  assert.equal(status, 1);
  assert.match(stdout, /absent\.ts[^]*\n1 passed, 2 failed\n$/);
});

test("an error outside a quick test fails the run", slow, () => {
  for (const text of [
    `test("a"); throw new Error("injected");`,
    `test("a", () => void Promise.reject(new Error("injected")));`,
  ])
    assert.match(runTests({ "a.test.ts": text }, "quick").stdout, /injected[^]* 1 failed\n$/);
});

const withSignals = { skip: slow.skip || process.platform === "win32" };
test("an interrupted run kills a test in a busy loop, and names it", withSignals, () => {
  const text = `test("culprit", async () => { await tick(); process.kill(process.ppid); for (;;); });`;
  const { status, stdout } = runTests({ "a.test.ts": text }, "quick");

  assert.equal(status, 1);
  assert.match(stdout, /Last reported test: culprit \(a\.test\.ts:3\)/);
});

test("the slow tier also runs the files that depend on the size, at the medium size", () => {
  const files = {
    "cases.ts": `import { sample } from "./test-size.ts"; export const cases = sample([1, 2, 3]);`,
    "sized.test.ts": `import { cases } from "./cases.ts"; for (const _ of cases) test("case");`,
    "plain.test.ts": `test("plain");`,
    "long.slow.test.ts": `test("long");`,
    "long.slow.cluster.test.ts": `test("long");`,
  };

  assert.match(runTests(files, "quick", "cluster").stdout, /\n2 passed, 0 failed\n$/);
  assert.match(runTests(files, "slow").stdout, /\n5 passed, 0 failed\n$/);
});

test("an invalid selection is rejected, and a run without a passing test fails", slow, () => {
  const files = { "a.test.ts": SKIPPED };

  assert.match(runTests(files, "cluster").stderr, /matches no cluster test/);
  assert.equal(runTests(files).status, 2);
  assert.equal(runTests(files, "quick", "--size", "huge").status, 2);
  assert.equal(runTests(files, "quick").status, 1);
});
