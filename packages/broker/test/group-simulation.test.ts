import assert from "node:assert/strict";
import { test } from "node:test";
import { simulateGroup } from "./group-simulation.fixture.ts";

const SEEDS = 2;

// Goal: no two members own a partition at the same time, every acknowledged record is consumed,
// member epochs and committed offsets never decrease, and all partitions end up assigned.
// Method: each seed runs a group with both protocols. Members and topics come and go while the
// broker restarts and crashes, and a fault-free phase follows.
test("group invariants hold through crashes and member changes", { timeout: 60_000 }, async () => {
  const sums = { crashes: 0, claims: 0, members: 0, consumed: 0 };
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const outcome = await simulateGroup(seed).catch((error: unknown) => {
      throw new Error(`seed ${seed}`, { cause: error });
    });
    for (const key of Object.keys(sums) as (keyof typeof sums)[]) sums[key] += outcome[key];
  }
  assert.ok(sums.crashes > SEEDS && sums.members > 5 * SEEDS, JSON.stringify(sums));
  assert.ok(sums.consumed > 20 * SEEDS && sums.claims > 100 * SEEDS, JSON.stringify(sums));
});
