import assert from "node:assert/strict";
import { test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { Kafka } from "./kafka.ts";

// Method: TLS always fails on the simulated network, with a fatal error like a wrong password.
const runtime = simulatedRuntime({ seed: 1 });
const kafka = new Kafka({ bootstrapServers: "broker:9092", ssl: true, runtime });
const refused = { code: "TLS_FAILED", retriable: false };

test("every client type rejects immediately after a fatal connection error", async () => {
  const sent = kafka.producer().send({ topic: "t", value: "x" });
  await assert.rejects(runtime.run(sent), refused);
  await assert.rejects(runtime.run(kafka.admin().listTopics()), refused);
  const consumer = kafka.consumer({ topics: ["t"] });
  const read = async (): Promise<void> => {
    for await (const _ of consumer) assert.fail("found a record, expected an error.");
  };
  await assert.rejects(runtime.run(read()), refused);
  // A second attempt gets the same error.
  await assert.rejects(runtime.run(read()), refused);
  await assert.rejects(runtime.run(consumer.endOffsets([{ topic: "t", partition: 0 }])), refused);
});
