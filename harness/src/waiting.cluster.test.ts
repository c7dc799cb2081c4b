import assert from "node:assert/strict";
import { test } from "node:test";
import { until } from "./waiting.ts";

test("until polls again after undefined and false, and returns any other value", async () => {
  const results = [undefined, false, 0];

  assert.equal(await until("a number", 60_000, () => results.shift(), { intervalMs: 0 }), 0);
});

test("until rejects if the condition stays false", async () => {
  await assert.rejects(
    until("the condition", 0, () => false),
    /the condition: not seen within 0 ms/,
  );
});
