import { Consumer, MessagesStreamModes, Producer, ProduceAcks } from "@platformatic/kafka";
import type { OpenClient } from "./client-load.ts";

export const open: OpenClient = async (bootstrap, topic) => {
  const base = { clientId: "bench", bootstrapBrokers: [bootstrap] };
  const producer = new Producer({ ...base, acks: ProduceAcks.ALL });
  return {
    send: (key, value) => producer.send({ messages: [{ topic, key: Buffer.from(key), value }] }),
    sendMany: (keys, value) =>
      producer.send({ messages: keys.map((key) => ({ topic, key: Buffer.from(key), value })) }),
    async consume(onValue) {
      const consumer = new Consumer({ ...base, groupId: `${topic}-${process.pid}` });
      const stream = await consumer.consume({
        topics: [topic],
        mode: MessagesStreamModes.EARLIEST,
        autocommit: 5_000,
      });
      for await (const { value } of stream) if (onValue(value)) break;
      await consumer.close(true);
    },
    close: () => producer.close(),
  };
};
