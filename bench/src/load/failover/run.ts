// Runs a producer and two consumers of one JavaScript client, each with its own connections.
//   run.js CLIENT BOOTSTRAP GROUP GROUP_ON_THE_VICTIM
// A record's value is the time of its send. Prints "OPERATION:VALUE" for each write and read.
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka } from "@naru/client";
import { KafkaListeners } from "@naru/listener";
import kafkaJs from "kafkajs";
import { type Operation, READ_TOPIC, SEND_PAUSE_MS, WRITE_TOPIC } from "./failover-load.ts";

type Send = (value: string) => Promise<unknown>;

interface Client {
  readonly openProducer?: () => Promise<Send>;
  readonly consume: (groupId: string, onValue: (value: string) => void) => Promise<void>;
}

const [name = "", bootstrapServers = "", groupId = "", victimGroupId = ""] = process.argv.slice(2);
const brokers = bootstrapServers.split(",");

/** KafkaJS starts there by default. */
const fromEnd = { autoOffsetReset: "latest" } as const;

const clients: Readonly<Record<string, Client>> = {
  naru: {
    async openProducer() {
      const producer = new Kafka({ bootstrapServers }).producer();
      return (value) => producer.send({ topic: WRITE_TOPIC, value });
    },
    async consume(id, onValue) {
      const kafka = new Kafka({ bootstrapServers });
      const consumer = kafka.consumer({ topics: [READ_TOPIC], groupId: id, ...fromEnd });
      await consumer.forEach(({ value }) => onValue(new TextDecoder().decode(value!)));
    },
  },
  listener: {
    async consume(id, onValue) {
      const listeners = new KafkaListeners(new Kafka({ bootstrapServers }));
      listeners.listen(READ_TOPIC, { groupId: id, consumer: fromEnd }, (value) => onValue(value));
      await listeners.start();
    },
  },
  kafkajs: {
    async openProducer() {
      const producer = new kafkaJs.Kafka({ brokers }).producer();
      await producer.connect();
      return (value) => producer.send({ topic: WRITE_TOPIC, messages: [{ value }] });
    },
    async consume(id, onValue) {
      const consumer = new kafkaJs.Kafka({ brokers }).consumer({ groupId: id });
      await consumer.connect();
      await consumer.subscribe({ topic: READ_TOPIC });
      await consumer.run({ eachMessage: async ({ message }) => onValue(String(message.value)) });
    },
  },
};

const { openProducer, consume } = clients[name]!;
await Promise.all([
  openProducer?.().then(produce),
  consume(groupId, (value) => report("read", value)),
  consume(victimGroupId, (value) => report("read without coordinator", value)),
]);

async function produce(send: Send): Promise<never> {
  for (;;) {
    const value = String(Date.now());
    await send(value).then(() => report("write", value), console.error);
    await sleep(SEND_PAUSE_MS);
  }
}

function report(operation: Operation, value: string): void {
  console.log(`${operation}:${value}`);
}
