import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, logLevel } from "@naru/kafkajs";
import { startTestBroker } from "@naru/testing";

test("most sends of a first acks=0 burst share batches, in order", async () => {
  await using broker = await startTestBroker({ topics: ["logs"] });
  const brokers = broker.bootstrapServers.split(",");
  const producer = new Kafka({ brokers, logLevel: logLevel.NOTHING }).producer();
  await producer.connect();
  await producer.send({ topic: "logs", messages: [{ value: "first" }] });
  let requestCount = 0;
  producer.on(producer.events.REQUEST, () => (requestCount += 1));

  const values = Array.from({ length: 10_000 }, (_, index) => String(index).padEnd(100));
  await Promise.all(
    values.map((value) => producer.send({ topic: "logs", acks: 0, messages: [{ value }] })),
  );
  await producer.disconnect();

  assert.ok(requestCount < values.length / 2, `${requestCount} requests`);
  assert.deepEqual(
    (await broker.records("logs")).map(({ value }) => value),
    ["first", ...values],
  );
});
