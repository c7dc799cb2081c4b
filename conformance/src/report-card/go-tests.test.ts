import assert from "node:assert/strict";
import { test } from "node:test";
import { goCases } from "./go-tests.ts";

const printed = `=== RUN   TestRead
--- FAIL: TestRead (0.20s)
    --- PASS: TestRead/plain (0.10s)
    --- FAIL: TestRead/compressed (0.10s)
        --- FAIL: TestRead/compressed/lz4 (0.10s)
        --- SKIP: TestRead/compressed/zstd (0.00s)
FAIL`;

test("only the innermost subtests are reported as cases", () => {
  assert.deepEqual(goCases("TestRead", printed, { hasFailed: true }), {
    "TestRead/plain": "passed",
    "TestRead/compressed/lz4": "failed",
    "TestRead/compressed/zstd": "skipped",
  });
});

test("a test that panics after its subtests have passed is reported as failed", () => {
  const cut = "    --- PASS: TestRead/plain (0.10s)\npanic: test timed out after 5m0s";
  assert.deepEqual(goCases("TestRead", cut, { hasFailed: true }), {
    "TestRead/plain": "passed",
    TestRead: "failed",
  });
});

test("a run that matches no test is reported as failed", () => {
  const none = "testing: warning: no tests to run\nPASS";
  assert.deepEqual(goCases("TestRead", none, { hasFailed: false }), { TestRead: "failed" });
});
