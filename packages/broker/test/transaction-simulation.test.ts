import assert from "node:assert/strict";
import { test } from "node:test";
import { withSeed } from "@naru/harness/seed";
import { bySize } from "@naru/harness/test-size";
import { simulate } from "./transaction-simulation.fixture.ts";

const SEEDS = bySize({ small: 2, medium: 15, large: 212 });

// Goal: with several producers, a consumer and groups, each transaction is atomic, becomes visible
// only when committed, and commits its offset together with its records.
// Method: each seed has three broker runs that end in a random power loss, then a final check.
test("transactions of several producers stay atomic across power losses", async () => {
  const sums = { crashes: 0, committed: 0, aborted: 0, unknown: 0 };
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const outcome = await withSeed(seed, simulate);
    for (const key of Object.keys(sums) as (keyof typeof sums)[]) sums[key] += outcome[key];
  }
  assert.ok(sums.crashes > SEEDS, JSON.stringify(sums));
  assert.ok(sums.committed > SEEDS && sums.aborted > SEEDS, JSON.stringify(sums));
  assert.ok(sums.unknown >= Math.floor(SEEDS / 10), JSON.stringify(sums));
});
