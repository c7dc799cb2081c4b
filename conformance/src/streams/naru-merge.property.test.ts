import assert from "node:assert/strict";
import { test } from "node:test";
import { Dice } from "../differential/dice.ts";
import { seedsOfTest } from "../runner/seed.ts";
import { byKey, ourOutcome, type Outcome } from "./outcome.ts";
import { branchesMeet, randomTrial } from "./trial.ts";

test('"naru" gives each key the results of "none", with fewer repartition topics', () => {
  let mergedCount = 0;
  for (const seed of seedsOfTest({ first: 0, count: 60 })) {
    // The cache would merge updates that now follow from one record of the topic.
    const trial = { ...randomTrial(new Dice(seed)), cacheBytes: 0 };
    const none = ourOutcome(trial);
    const naru = ourOutcome({ ...trial, optimization: "naru" });
    for (const [index, { operator, topic = "" }] of trial.steps.entries()) {
      // Of two branches, either of two equal timestamps may come first.
      if (operator !== "to" || branchesMeet(trial.steps, index)) continue;
      assert.deepEqual(
        byKey(naru.topics[topic] ?? []),
        byKey(none.topics[topic] ?? []),
        `seed ${seed}, topic ${topic}`,
      );
    }
    if (repartitionCount(naru) < repartitionCount(none)) mergedCount += 1;
  }
  assert.ok(mergedCount >= 10, `only ${mergedCount} topologies were merged`);
});

function repartitionCount({ description }: Outcome): number {
  return description.split("-repartition])").length;
}
