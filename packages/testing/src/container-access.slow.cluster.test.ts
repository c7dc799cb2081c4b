import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { startTestBroker } from "./start-test-broker.ts";

test("bootstrapServers omits a listener that advertises a container's address", async () => {
  const config = {
    listeners: "INSIDE://127.0.0.1:0,HOST://127.0.0.1:0",
    "advertised.listeners": "INSIDE://kafka.invalid:9092,HOST://localhost:0",
    "listener.security.protocol.map": "INSIDE:PLAINTEXT,HOST:PLAINTEXT",
    "inter.broker.listener.name": "INSIDE",
  };
  await using broker = await startTestBroker({ config, topics: ["orders"] });

  assert.deepEqual(broker.clientSettings().brokers, [`127.0.0.1:${broker.endpoints[1]!.port}`]);
  await broker.send({ topic: "orders", value: "book" });
});

test("the listener for containers has its own address and the same authentication", async () => {
  const security = { users: { app: "secret" } };
  await using broker = await startTestBroker({ containers: "127.0.0.1", security });

  const [own, bootstrapServers] = broker.endpoints.map(({ port }) => `127.0.0.1:${port}`);
  assert.deepEqual(
    [broker.bootstrapServers, broker.containerBootstrapServers],
    [own, bootstrapServers],
  );

  await using kafka = new Kafka({ ...broker.clientOptions("app"), bootstrapServers });
  await assert.rejects(kafka.producer().send({ topic: "orders", value: "book" }), {
    code: "TOPIC_AUTHORIZATION_FAILED",
  });
});
