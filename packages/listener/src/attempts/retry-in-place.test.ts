import assert from "node:assert/strict";
import { test } from "node:test";
import { Hold, Reject } from "../hold-and-reject.ts";
import type { RetryOptions } from "../listener-options.ts";
import { deliveryOf, ListenerScene, recordOf } from "../listener-scene.fixture.ts";
import { RetryInPlace } from "./retry-in-place.ts";

const location = "listener: orders-1 at offset 7";
const error = new Error("why");

function fail(scene: ListenerScene, options: RetryOptions, attempt: number, thrown: Error) {
  const { logger, events } = scene;
  const delivery = Object.assign(deliveryOf(recordOf()), { attempt });
  const policy = new RetryInPlace({ ...options, kafka: scene.kafka(), logger, events });
  const verdict = policy.failed(delivery, thrown);
  const [failed, ...emitted] = scene.emitted();
  assert.deepEqual(failed, { failed: 7, attempt, error: "why" });
  assert.equal(delivery.failure?.message, "why");
  return [verdict, emitted, scene.logs()];
}

test("a failed record is retried with a delay that doubles from 100 ms to 30 s by default", () =>
  ListenerScene.run((scene) => {
    for (const [options, attempt, delayMs] of [
      [{}, 1, 100],
      [{}, 3, 400],
      [{}, 1_000, 30_000],
      [{ attempts: 3, backoff: { delay: 5 } }, 2, 5],
    ] as const) {
      assert.deepEqual(fail(scene, options, attempt, error), [
        { retryAtMs: 1_000 + delayMs },
        [{ retried: 7, attempt: attempt + 1, delayMs, topic: undefined }],
        [`warn ${location} failed and will be retried in ${delayMs} ms: why`],
      ]);
    }
  }));

test("a record whose handler throws Hold is retried without a log message", () =>
  ListenerScene.run((scene) => {
    const [verdict, , logs] = fail(scene, {}, 1, new Hold("why"));
    assert.deepEqual([verdict, logs], [{ retryAtMs: 1_100 }, []]);
  }));

test("without an attempts limit, a Reject stops the record's partition", () =>
  ListenerScene.run((scene) => {
    assert.deepEqual(fail(scene, {}, 1, new Reject("why")), [
      "stop",
      [],
      [`error ${location} was rejected, and its partition stops there: why`],
    ]);
  }));
