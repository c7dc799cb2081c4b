import assert from "node:assert/strict";
import { test } from "node:test";
import { splitByRecord } from "../delivery/delivery.ts";
import { deliveryOf, recordOf } from "../listener-scene.fixture.ts";
import { combinedOutcome } from "./failed-records.ts";

const batchOf = (...offsets: number[]) =>
  deliveryOf(...offsets.map((offset) => recordOf({ offset })));

test("combinedOutcome returns a batch's unfinished records, with the verdict of the first one", () => {
  const batch = batchOf(1, 2, 3);
  const singles = splitByRecord(batch);
  const judged = (["done", "stop", { retryAtMs: 5 }] as const).map((verdict, index) => ({
    delivery: singles[index]!,
    verdict,
  }));
  assert.deepEqual(combinedOutcome(batch, judged), {
    remaining: singles.slice(1),
    verdict: "stop",
  });
  assert.equal(combinedOutcome(batch, judged.slice(0, 1)), "done");
  assert.deepEqual(combinedOutcome(singles[2]!, judged.slice(2)), { retryAtMs: 5 });
});
