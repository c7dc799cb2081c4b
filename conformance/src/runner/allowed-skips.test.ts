import assert from "node:assert/strict";
import { test } from "node:test";
import { maySkip } from "./allowed-skips.ts";

test("a missing tool is a skip on a developer's machine and a failure in CI", () => {
  assert.equal(maySkip("there is no kcat", {}), true);
  assert.equal(maySkip("there is no kcat", { CI: "true" }), false);
  assert.equal(maySkip("it runs with --all only", { CI: "true" }), true);
});
