import assert from "node:assert/strict";
import { test } from "node:test";
import { checkResults } from "./check-results.ts";

const passed = { file: "a.test.ts", name: "counts" };
const failed = { ...passed, error: "2 !== 1" };
const listed = { ...passed, error: /2 !== 1/, corrected: "The count was too low." };

test("passing tests and listed failures are accepted", () => {
  assert.deepEqual(checkResults([passed], []), []);
  assert.deepEqual(checkResults([failed], [listed]), []);
});

test("an entry does not cover another file, test or error", () => {
  for (const other of [{ file: "b.test.ts" }, { name: "sums" }, { error: "timeout" }])
    assert.match(checkResults([failed, { ...failed, ...other }], [listed]).join(), /" failed/);
});

test("a listed test that passes or does not run is reported", () => {
  for (const result of [passed, { ...passed, name: "sums" }])
    assert.match(checkResults([result], [listed]).join(), /did not fail as listed/);
});

test("an intermittent test may pass, but may not fail differently", () => {
  const intermittent = [{ ...listed, isIntermittent: true } as const];
  assert.deepEqual(checkResults([passed], intermittent), []);
  assert.deepEqual(checkResults([failed], intermittent), []);
  assert.match(checkResults([{ ...failed, error: "timeout" }], intermittent).join(), /" failed/);
});

test("a run without tests is reported", () => {
  assert.match(checkResults([], []).join(), /No test ran/);
});
