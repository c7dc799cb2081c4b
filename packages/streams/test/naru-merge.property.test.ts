import assert from "node:assert/strict";
import { test } from "node:test";
import { seedsOfTest } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { changedResults, KEY_CHANGES, losesRepartition } from "./random-topologies/merge-checks.ts";
import { runOnNaru, type Outcome } from "./random-topologies/outcome.ts";
import { randomTrial } from "./random-topologies/trial.ts";

test('"naru" produces the same results per key as "none", with fewer repartition topics', () => {
  let mergedCount = 0;
  for (const seed of seedsOfTest({ first: 0, count: 60 })) {
    // Disable the cache, which would merge updates that come from one record of a shared topic.
    const trial = { ...randomTrial(new SeededRandom(seed)), cacheBytes: 0 };
    const none = runOnNaru(trial);
    const naru = runOnNaru({ ...trial, optimization: "naru" });
    const outcomes = { none, merged: naru };
    assert.deepEqual(changedResults(trial.steps, outcomes), [], `seed ${seed}`);
    assert.ok(!losesRepartition(KEY_CHANGES, trial.steps, outcomes), `seed ${seed}`);
    if (repartitionCount(naru) < repartitionCount(none)) mergedCount += 1;
  }
  assert.ok(mergedCount >= 10, `only ${mergedCount} topologies were merged`);
});

function repartitionCount({ description }: Outcome): number {
  return description.split("-repartition])").length;
}
