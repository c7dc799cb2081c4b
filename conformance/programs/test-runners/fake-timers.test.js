const { startTestBroker } = require("naru/testing");
const { Kafka } = require("kafkajs");

test("an order is sent at midnight", async () => {
  jest.useFakeTimers({ advanceTimers: true, now: new Date("2030-01-01T00:00:00Z") });
  await using broker = await startTestBroker();
  const producer = new Kafka({ brokers: [broker.bootstrapServers] }).producer();
  await producer.connect();
  const [sent] = await producer.send({ topic: "orders", messages: [{ value: "42" }] });
  expect(sent.baseOffset).toBe("0");
  await producer.disconnect();
});
