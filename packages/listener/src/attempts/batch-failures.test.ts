import assert from "node:assert/strict";
import { test } from "node:test";
import { Hold, isReject, Reject, SerdeUnavailableError } from "../hold-and-reject.ts";
import { deliveryOf, ListenerScene, recordOf } from "../listener-scene.fixture.ts";
import { BatchFailures } from "./batch-failures.ts";

/** Throws in the first attempt of a batch. Returns the errors that reach the policy. */
async function errorsOf(
  scene: ListenerScene,
  { recordCount = 2, retriesFirstFailure = false, thrown = new Error("deadlock") },
): Promise<Error[]> {
  const errors: Error[] = [];
  const failed = (_: unknown, error: unknown) => (errors.push(error as Error), "done" as const);
  const failures = new BatchFailures({ retriesFirstFailure, failed }, scene.logger);
  const batch = deliveryOf(
    ...Array.from({ length: recordCount }, (_, offset) => recordOf({ offset })),
  );

  batch.beginAttempt();
  for (const each of await failures.collect(() => Promise.reject(thrown), batch))
    await failures.decide(each);
  return errors;
}

test("a policy that retries gets a retriable copy of a batch's error for each record", () =>
  ListenerScene.run(async (scene) => {
    const thrown = new Reject("one of them is bad");
    const [, copy] = await errorsOf(scene, { retriesFirstFailure: true, thrown });

    assert.deepEqual(
      [isReject(copy), copy!.name, copy!.message, copy!.stack, copy!.cause],
      [false, "Reject", thrown.message, thrown.stack, thrown],
    );
  }));

test("any other policy does not get a batch's error, which is logged once", () =>
  ListenerScene.run(async (scene) => {
    assert.deepEqual(await errorsOf(scene, {}), []);
    assert.deepEqual(scene.logs(), [
      "warn listener: a batch of orders-1 from offset 0 failed, and its records will be retried one at a time: deadlock",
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
