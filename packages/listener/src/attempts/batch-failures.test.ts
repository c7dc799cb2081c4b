import assert from "node:assert/strict";
import { test } from "node:test";
import { Hold, Reject, SerdeUnavailableError } from "../hold-and-reject.ts";
import { deliveryOf, ListenerScene, recordOf } from "../listener-scene.fixture.ts";
import { BatchFailures } from "./batch-failures.ts";

/** Throws in the first attempt of a batch. Returns the errors that reach the policy. */
async function errorsOf(
  scene: ListenerScene,
  { recordCount = 2, thrown = new Error("deadlock") },
): Promise<Error[]> {
  const errors: Error[] = [];
  const failed = (_: unknown, error: unknown) => (errors.push(error as Error), "done" as const);
  const failures = new BatchFailures(
    { failed },
    { clock: scene.clock, logger: scene.logger, mayHalve: true },
  );
  const batch = deliveryOf(
    ...Array.from({ length: recordCount }, (_, offset) => recordOf({ offset })),
  );

  batch.beginAttempt();
  for (const each of await failures.collect(() => Promise.reject(thrown), batch))
    await failures.decide(each);
  return errors;
}

test("the policy does not get a batch's error, which is logged once", () =>
  ListenerScene.run(async (scene) => {
    assert.deepEqual(await errorsOf(scene, { thrown: new Reject("deadlock") }), []);
    assert.deepEqual(scene.logs(), [
      "warn listener: a batch of 2 records of orders failed, and will be retried in smaller batches: deadlock",
    ]);
  }));

test("a Hold, a serde outage and the error of a single record reach the policy unchanged", () =>
  ListenerScene.run(async (scene) => {
    for (const [recordCount, thrown] of [
      [2, new Hold()],
      [2, new SerdeUnavailableError()],
      [1, new Reject()],
    ] as const) {
      const errors = await errorsOf(scene, { recordCount, thrown });
      assert.equal(errors.filter((each) => each === thrown).length, recordCount);
    }
  }));
