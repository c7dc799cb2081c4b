import assert from "node:assert/strict";
import { test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { Kafka } from "./kafka.ts";

test("an undefined option does not override the default of the Kafka object", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  const kafka = new Kafka({ runtime, producer: { transactionalId: "payments" } });
  const producer = kafka.producer({ transactionalId: undefined });
  const sent = producer.send({ topic: "t", value: "x" });
  await assert.rejects(runtime.run(sent), { message: /^this producer has a transactionalId/ });
});

test("groupId: null overrides the default group of the Kafka object", () => {
  const kafka = new Kafka({ runtime: simulatedRuntime({ seed: 1 }), consumer: { groupId: "g" } });
  const groupOf = (groupId: string | null | undefined): string =>
    kafka.consumer({ topics: ["t"], groupId }).groupMetadata().groupId;
  assert.deepEqual([undefined, "own", null].map(groupOf), ["g", "own", ""]);
});
