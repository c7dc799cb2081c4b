import assert from "node:assert/strict";
import { test } from "node:test";
import { withSeed } from "@naru/harness/seed";
import { bySize } from "@naru/harness/test-size";
import { simulateGroup } from "./group-simulation.fixture.ts";

const SEEDS = bySize({ small: 1, medium: 10, large: 155 });

// Goal: no two members own a partition at the same time, every acknowledged record is consumed,
// member epochs and committed offsets never decrease, and all partitions end up assigned.
// Method: each seed runs a group with both protocols. Members and topics come and go while the
// broker restarts and crashes, and a fault-free phase follows.
test("group invariants hold through crashes and member changes", async () => {
  const sums = { crashes: 0, claims: 0, members: 0, consumed: 0 };
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const outcome = await withSeed(seed, simulateGroup);
    for (const key of Object.keys(sums) as (keyof typeof sums)[]) sums[key] += outcome[key];
  }
  assert.ok(sums.crashes > SEEDS && sums.members > 5 * SEEDS, JSON.stringify(sums));
  assert.ok(sums.consumed > 20 * SEEDS && sums.claims > 100 * SEEDS, JSON.stringify(sums));
});
