import assert from "node:assert/strict";
import { test } from "node:test";
import { Hold, isReject, Reject, SerdeUnavailableError } from "../hold-and-reject.ts";
import { splitByRecord } from "./delivery.ts";
import { failAllRecords, combinedOutcome, callAndCollectFailures } from "./failed-records.ts";
import { deliveryOf, recordOf } from "./listener-scene.fixture.ts";

const batchOf = (...offsets: number[]) =>
  deliveryOf(...offsets.map((offset) => recordOf({ offset })));

test("when a batch handler throws, each record fails with a retriable copy of the error", async () => {
  const rejection = new Reject("one of them is bad");
  const failed = await callAndCollectFailures(() => Promise.reject(rejection), batchOf(1, 2));
  assert.deepEqual(
    failed.map(({ delivery }) => delivery.record.offset),
    [1, 2],
  );
  const thrown = failed[1]!.thrown as Error;
  assert.deepEqual(
    [isReject(thrown), thrown.name, thrown.message, thrown.stack, thrown.cause],
    [false, "Reject", rejection.message, rejection.stack, rejection],
  );
});

test("failAllRecords does not wrap a Hold, a SerdeUnavailableError or the error of a one-record batch", () => {
  for (const [delivery, thrown] of [
    [batchOf(1, 2), new Hold()],
    [batchOf(1, 2), new SerdeUnavailableError()],
    [batchOf(1), new Reject()],
  ] as const)
    assert.equal(failAllRecords(delivery, thrown)[0]!.thrown, thrown);
});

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
