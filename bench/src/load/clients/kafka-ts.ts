import { createKafkaClient } from "kafka-ts";
import type { OpenClient } from "./client-load.ts";

export const open: OpenClient = async (bootstrap, topic) => {
  const [host = "", port = ""] = bootstrap.split(":");
  const kafka = createKafkaClient({
    clientId: "bench",
    bootstrapServers: [{ host, port: Number(port) }],
  });
  const producer = kafka.createProducer({});
  // kafka-ts supports only string values.
  const text = "x".repeat(100);
  return {
    send: (key, value) =>
      producer.send([{ topic, key, value: value.length === text.length ? text : String(value) }]),
    sendMany(keys, bytes) {
      const value = String(bytes);
      return producer.send(keys.map((key) => ({ topic, key, value })));
    },
    async consume(onValue) {
      let done = (): void => {};
      const allConsumed = new Promise<void>((resolve) => {
        done = resolve;
      });
      const consumer = await kafka.startConsumer({
        groupId: `${topic}-${process.pid}`,
        topics: [topic],
        allowTopicAutoCreation: false,
        fromTimestamp: -2n,
        onBatch: (messages) => {
          for (const { value } of messages) if (onValue(value)) done();
        },
      });
      await allConsumed;
      await consumer.close();
    },
    close: () => producer.close(),
  };
};
