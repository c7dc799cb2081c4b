import { Kafka, type Consumer } from "@naru/client";
import type { OpenClient } from "./client-load.ts";

export const open: OpenClient = async (bootstrap, topic) => {
  const kafka = new Kafka({ bootstrapServers: bootstrap });
  const producer = kafka.producer();
  const consumer = (): Consumer =>
    kafka.consumer({
      groupId: `${topic}-${process.pid}`,
      topics: [topic],
      autoOffsetReset: "earliest",
      enableAutoCommit: true,
    });
  return {
    send: (key, value) => producer.send({ topic, key, value }),
    sendMany: (keys, value) => producer.send(keys.map((key) => ({ topic, key, value }))),
    async consume(onValue) {
      for await (const batch of consumer().batches()) {
        for (const { value } of batch) if (onValue(value)) return;
      }
    },
    close: () => kafka.close(),
  };
};
