// Verifies that the CommonJS build locates native codecs and worker thread scripts. The broker
// decompresses batches for a compacted topic to validate their keys, and uses a worker thread for a
// large batch.
const { randomBytes } = require("node:crypto");
const { startBroker } = require("naru/broker");
const { CompressionCodecs, CompressionTypes, Kafka } = require("kafkajs");
const snappy = require("snappy");

const compression = CompressionTypes.Snappy;
CompressionCodecs[compression] = () => ({ compress: ({ buffer }) => snappy.compress(buffer) });

test.each([10, 600_000])("a compressed record of %d bytes needs a key", async (bytes) => {
  await using broker = await startBroker({ memory: true });
  const kafka = new Kafka({ brokers: [broker.bootstrapServers], logLevel: 0 });
  const admin = kafka.admin();
  await admin.connect();
  const configEntries = [{ name: "cleanup.policy", value: "compact" }];
  await admin.createTopics({ topics: [{ topic: "prices", configEntries }] });
  await admin.disconnect();
  const producer = kafka.producer({ retry: { retries: 0 } });
  await producer.connect();
  const send = (key) => {
    const messages = [{ key, value: randomBytes(bytes) }];
    return producer.send({ topic: "prices", compression, messages });
  };
  try {
    expect((await send("ICN"))[0].baseOffset).toBe("0");
    await expect(send(null)).rejects.toThrow(/failed the validation/);
  } finally {
    await producer.disconnect();
  }
});
