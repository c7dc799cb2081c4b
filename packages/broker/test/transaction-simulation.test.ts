import assert from "node:assert/strict";
import { test } from "node:test";
import { simulate } from "./transaction-simulation.fixture.ts";

const SEEDS = 4;

// Goal: with several producers, a consumer and groups, each transaction is atomic, becomes visible
// only when committed, and commits its offset together with its records.
// Method: each seed has three broker runs that end in a random power loss, then a final check.
test(
  "transactions of several producers stay atomic across power losses",
  { timeout: 120_000 },
  async () => {
    const sums = { crashes: 0, committed: 0, aborted: 0, unknown: 0 };
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const outcome = await simulate(seed).catch((error: unknown) => {
        throw new Error(`seed ${seed}`, { cause: error });
      });
      for (const key of Object.keys(sums) as (keyof typeof sums)[]) sums[key] += outcome[key];
    }
    assert.ok(sums.crashes > SEEDS, JSON.stringify(sums));
    assert.ok(sums.committed > SEEDS && sums.aborted > SEEDS, JSON.stringify(sums));
  },
);
