// Runs in a project whose NestJS and OpenTelemetry API are too old for Naru.
const assert = require("node:assert/strict");
const { trace } = require("@opentelemetry/api");
const { Kafka } = require("naru/client");
const { KafkaListeners } = require("naru/listener");
const { startTestBroker } = require("naru/testing");

assert.throws(() => require("naru/nestjs"), /supports NestJS 10, 11 and 12/);

async function main() {
  // Without a registered SDK, Naru does not load the API.
  trace.setGlobalTracerProvider({ getTracer: () => assert.fail("the old API must not be used") });

  const codes = [];
  process.on("warning", ({ code }) => codes.push(code));
  await using broker = await startTestBroker({ topics: ["orders"], timeoutMs: 30_000 });
  await using kafka = new Kafka({ bootstrapServers: broker.bootstrapServers });
  await using listeners = new KafkaListeners(kafka);

  listeners.listen("orders", { groupId: "shop" }, () => {});
  await listeners.start();
  await broker.send({ topic: "orders", value: "book" });
  await broker.waitUntilConsumed("shop");

  assert.deepEqual(codes, ["NARU_UNSUPPORTED_OPENTELEMETRY"]);
}

void main();
