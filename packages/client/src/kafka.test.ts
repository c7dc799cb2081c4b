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

test("broker addresses in place of the options are rejected with the correct call", () => {
  for (const addresses of ["host:9092", ["host:9092"]]) {
    assert.throws(() => new Kafka(addresses as never), {
      code: "INVALID_CONFIG",
      message: /expected an object\. Use new Kafka\(\{ bootstrapServers: "host:9092" \}\)\.$/,
    });
  }
});
