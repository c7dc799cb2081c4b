// Verifies that the client works in Jest, which loads only CommonJS.
const { startBroker } = require("naru/broker");
const { Kafka } = require("@naru/client");

test.each(["snappy", "lz4"])(
  "records compressed with %s are read back",
  async (compressionType) => {
    const broker = await startBroker({ memory: true });
    const kafka = new Kafka({ bootstrapServers: broker.bootstrapServers });
    await kafka.admin().createTopic({ name: "orders", numPartitions: 1 });
    await kafka
      .producer({ compressionType })
      .send({ topic: "orders", key: "100", value: "created" });
    const consumer = kafka.consumer({ topics: ["orders"], autoOffsetReset: "earliest" });
    const values = [];
    for await (const { value } of consumer.records({ until: "end" })) values.push(value.toString());
    expect(values).toEqual(["created"]);
    await kafka.close();
    await broker.close();
  },
);
