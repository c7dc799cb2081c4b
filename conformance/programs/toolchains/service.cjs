const assert = require("node:assert/strict");
const { Kafka } = require("naru/client");
const { KafkaListeners } = require("naru/listener");
const { startTestBroker } = require("naru/testing");

/** Sends a record through a retry topic and a share group, with SASL and compression. */
module.exports = async function run(options) {
  const security = { users: { alice: "wonderland" } };
  const broker = await startTestBroker({
    topics: ["orders"],
    security,
    timeoutMs: 60_000,
    ...options,
  });
  const kafka = new Kafka(broker.clientOptions());
  const listeners = new KafkaListeners(kafka);
  const handled = [];
  const retryableTopic = { attempts: 2, backoff: { delay: 50 } };
  listeners.listen("orders", { groupId: "billing", retryableTopic }, (value, { attempt }) => {
    if (attempt === 1) throw new Error("busy");
    handled.push(value);
  });
  listeners.listen("orders", { groupId: "jobs", groupType: "share" }, (value) =>
    handled.push(value),
  );
  try {
    await listeners.start();
    await kafka
      .producer({ compressionType: "gzip" })
      .send({ topic: "orders", value: Buffer.from("book"), headers: { größe: "1" } });
    await broker.waitUntilConsumed(["billing", "jobs"]);
    assert.equal(handled.join(), "book,book");
  } finally {
    await listeners.close();
    await kafka.close();
    await broker.close();
  }
};
