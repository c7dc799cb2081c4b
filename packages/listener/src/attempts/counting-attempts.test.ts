import assert from "node:assert/strict";
import { test } from "node:test";
import { SerdeUnavailableError } from "../hold-and-reject.ts";
import { deliveryOf, ListenerScene, recordOf } from "../listener-scene.fixture.ts";
import { countingAttempts } from "./counting-attempts.ts";

test("a second outage is logged, although the record of the first was revoked", () =>
  ListenerScene.run(async (scene) => {
    const handling = { call() {}, policy: { failed: () => assert.fail("an attempt was used") } };
    const { policy } = countingAttempts(handling, scene.kafka(), scene.logger);
    const cause = Object.assign(new Error("503"), { retriable: true });

    const logCounts: number[] = [];
    for (const pauseMs of [0, 500, 3_600_000]) {
      await scene.clock.after(pauseMs);
      await policy.failed(deliveryOf(recordOf()), new SerdeUnavailableError("away", { cause }));
      logCounts.push(scene.logs().length);
    }
    assert.deepEqual(logCounts, [1, 0, 1]);
  }));
