import assert from "node:assert/strict";
import { test } from "node:test";
import { Tally } from "./tally.ts";

test("a missing tool skips a suite outside CI", () => {
  const tally = new Tally();
  tally.skip("franz-go", "there is no go", {});
  assert.deepEqual([tally.skipped, tally.regressions, tally.exitCode], [1, [], 0]);
});

test("a missing tool fails the command in CI, even if other suites pass", () => {
  const tally = new Tally();
  tally.passed += 10;
  tally.skip("franz-go", "there is no go", { CI: "true" });
  assert.deepEqual(tally.regressions, ["franz-go: cannot be skipped with CI=true: there is no go"]);
  assert.deepEqual([tally.skipped, tally.exitCode], [0, 1]);
});

test("an allowed skip does not fail the command in CI", () => {
  const tally = new Tally();
  tally.skip("full-disk", "only root can mount a small disk", { CI: "true" });
  assert.deepEqual([tally.skipped, tally.exitCode], [1, 0]);
});
