import assert from "node:assert/strict";
import { test } from "node:test";
import type { ProducerRecord } from "@naru/client";
import { outcomeOf } from "../delivery/outcome.ts";
import { deliveryOf, ListenerScene, recordOf } from "../listener-scene.fixture.ts";
import { createRecordProcessor, type Call, type FailureOutcome } from "./attempts.ts";
import { ForwardingWriter } from "./forwarding-writer.ts";

const failure = new Error("fails");
const throwing = (): never => assert.fail(failure);
const copy = { record: { topic: "orders-retry", value: "v" }, written() {} };

function setUp(scene: ListenerScene, call: Call, outcome: FailureOutcome) {
  const seen = { thrown: [] as unknown[], sent: [] as string[], isWritable: true };
  const send = async ({ topic }: ProducerRecord) =>
    seen.isWritable ? seen.sent.push(topic) : assert.fail("not writable");
  const policy = {
    failed(_delivery: unknown, thrown: unknown) {
      seen.thrown.push(thrown);
      return outcome;
    },
  };
  const copies = new ForwardingWriter(scene.kafka({ producer: () => ({ send }) }), scene.logger);
  const process = createRecordProcessor(call, policy, copies);
  return {
    seen,
    delivery: deliveryOf(recordOf()),
    process: (each: Parameters<typeof process>[0]) => outcomeOf(process(each)),
  };
}

test("a synchronous handler is done at once, and an asynchronous one when it resolves", () =>
  ListenerScene.run(async (scene) => {
    for (const result of [undefined, null, 5, {}]) {
      const { process, delivery } = setUp(scene, () => result, "stop");
      assert.deepEqual([process(delivery), delivery.attempt], ["done", 1]);
    }
    const { process, delivery } = setUp(scene, () => scene.clock.after(50), "stop");
    assert.deepEqual([await process(delivery), scene.clock.monotonicMs()], ["done", 1_050]);
  }));

test("the failure policy decides the outcome of an exception or a rejection", () =>
  ListenerScene.run(async (scene) => {
    for (const call of [throwing, async () => throwing()])
      for (const outcome of ["done", "stop", { retryAtMs: 5 }] as const) {
        const { process, delivery, seen } = setUp(scene, call, outcome);
        assert.deepEqual(
          [await process(delivery), seen.thrown, seen.sent],
          [outcome, [failure], []],
        );
      }
  }));

test("a failed write to a retry topic is retried without calling the handler again", () =>
  ListenerScene.run(async (scene) => {
    const { process, delivery, seen } = setUp(scene, throwing, copy);
    seen.isWritable = false;
    assert.deepEqual(await process(delivery), { retryAtMs: 2_000 });
    seen.isWritable = true;
    assert.equal(await process(delivery), "done");
    assert.deepEqual([delivery.attempt, seen.thrown, seen.sent], [1, [failure], ["orders-retry"]]);
  }));

test("the failure policy is not called for an abandoned record", () =>
  ListenerScene.run(async (scene) => {
    const { process, delivery, seen } = setUp(scene, throwing, copy);
    delivery.isAbandoned = true;
    assert.deepEqual([await process(delivery), seen.thrown], ["stop", []]);
  }));
