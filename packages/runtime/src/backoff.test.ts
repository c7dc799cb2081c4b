import assert from "node:assert/strict";
import { test } from "node:test";
import { exponentialBackoffMs } from "./backoff.ts";

test("the delay grows by the multiplier up to the maximum", () => {
  const delays = (multiplier: number) =>
    [0, 1, 2, 3, 5_000].map((index) =>
      exponentialBackoffMs(index, { initialMs: 100, maxMs: 1_000, multiplier }),
    );
  assert.deepEqual(delays(2), [100, 200, 400, 800, 1_000]);
  assert.deepEqual(delays(3), [100, 300, 900, 1_000, 1_000]);
});

test("an initial delay of 0 stays 0 after any number of retries", () => {
  assert.equal(exponentialBackoffMs(5_000, { initialMs: 0, maxMs: 1_000 }), 0);
});
