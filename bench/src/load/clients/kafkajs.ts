import kafkaJs from "kafkajs";
import type { OpenClient } from "./client-load.ts";

export const open: OpenClient = async (bootstrap, topic) => {
  const kafka = new kafkaJs.Kafka({
    brokers: [bootstrap],
    logLevel: kafkaJs.logLevel.NOTHING,
  });
  const producer = kafka.producer({
    createPartitioner: kafkaJs.Partitioners.DefaultPartitioner,
  });
  // A process that only consumes must not wait for the producer's connection.
  let connecting: Promise<void> | undefined;
  const send = async (messages: kafkaJs.Message[]): Promise<unknown> => {
    await (connecting ??= producer.connect());
    return producer.send({ topic, acks: -1, messages });
  };
  const consume = async (
    handlers: (done: () => void) => kafkaJs.ConsumerRunConfig,
  ): Promise<void> => {
    const consumer = kafka.consumer({ groupId: `${topic}-${process.pid}` });
    await consumer.connect();
    await consumer.subscribe({ topic, fromBeginning: true });
    await new Promise<void>((resolve, reject) => {
      consumer.run(handlers(resolve)).catch(reject);
    });
    await consumer.disconnect();
  };
  return {
    send: (key, value) => send([{ key, value }]),
    sendMany: (keys, value) => send(keys.map((key) => ({ key, value }))),
    consume: (onValue) =>
      consume((done) => ({
        eachBatch: async ({ batch }) => {
          for (const { value } of batch.messages) if (onValue(value)) done();
        },
      })),
    close: () => producer.disconnect(),
  };
};
