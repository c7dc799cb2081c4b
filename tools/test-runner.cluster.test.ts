import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import * as path from "node:path";
import { test } from "node:test";

const QUICK_FILE = "tools/tidy/shipping.test.ts";

function runTests(...args: string[]) {
  return spawnSync(process.execPath, ["tools/test.mjs", ...args], {
    cwd: path.dirname(import.meta.dirname),
    // Node runs no test files in a process that inherits this variable.
    env: { ...process.env, NODE_TEST_CONTEXT: undefined },
    encoding: "utf8",
  });
}

test("--only accepts a file", () => {
  const { status, stdout, stderr } = runTests("quick", "cluster", "--only", QUICK_FILE);
  assert.equal(status, 0, stderr);
  assert.match(stdout, /pass [1-9]/);
});

test("a selection without tests fails", () => {
  for (const only of ["packages/clinet", "docs", QUICK_FILE]) {
    const { status, stderr } = runTests("cluster", "--only", only);
    assert.equal(status, 2);
    assert.match(stderr, /matches no cluster test/);
  }
  assert.equal(runTests().status, 2);
});
