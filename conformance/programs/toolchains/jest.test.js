const { Kafka } = require("@naru/kafkajs");
const { startTestBroker } = require("naru/testing");
const run = require("./service.cjs");

// The schema registry needs globals that jsdom does not have.
test("listeners process a record", () => run({ schemaRegistry: typeof window === "undefined" }));

test("the KafkaJS drop-in timestamps records with the fake clock, and consumes them", async () => {
  jest.useFakeTimers({ now: Date.UTC(2021, 5, 1) });
  const broker = await startTestBroker({ topics: ["orders"], timeoutMs: 60_000 });
  const kafka = new Kafka(broker.clientSettings());
  const [producer, consumer] = [kafka.producer(), kafka.consumer({ groupId: "billing" })];
  const timestamps = [];
  await producer.connect();
  await consumer.subscribe({ topic: "orders" });
  await consumer.run({ eachMessage: async ({ message }) => timestamps.push(message.timestamp) });
  broker.failNext({ api: "Produce", error: "NOT_ENOUGH_REPLICAS" });
  await producer.send({ topic: "orders", messages: [{ value: "book" }] });
  await broker.waitUntilConsumed("billing");
  await Promise.all([producer.disconnect(), consumer.disconnect(), broker.close()]);
  expect(timestamps).toEqual([String(Date.UTC(2021, 5, 1))]);
});

test("the streams, monitor and client/config entry points load", () => {
  for (const name of ["streams", "monitor", "client/config"])
    expect(Object.keys(require(`naru/${name}`))).not.toEqual([]);
});
