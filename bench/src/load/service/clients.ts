import { createRequire } from "node:module";
import * as path from "node:path";
import { setImmediate } from "node:timers/promises";
import type * as NaruClient from "@naru/client";
import type * as NaruListener from "@naru/listener";
import type * as KafkaJs from "kafkajs";
import { confluentConsumer, confluentKafka } from "../clients/confluent.ts";
import { confluentCallbacks, kafkaJsBatched, kafkaTs } from "./batching-peers.ts";
import { createEvents } from "./events.ts";
import type { Handler, Send, ServiceClient } from "./service-client.ts";
import type { ClientName, Trial } from "./service-load.ts";

const RECORDS_PER_TICK = 100;
const compressions = {
  uncompressed: { name: "none", id: 0 },
  lz4: { name: "lz4", id: 3 },
  zstd: { name: "zstd", id: 4 },
} as const;

const require = createRequire(import.meta.url);
const groupId = `service-${process.pid}`;
const fromStart = { autoOffsetReset: "earliest" } as const;

/** Each function loads only its own client, so that the others use no memory. */
export const clients: Record<ClientName, (trial: Trial) => ServiceClient> = {
  naru,
  listener,
  "drop-in": (trial) =>
    kafkaJs(trial, path.join(trial.repository, "packages/kafkajs/dist/bundle.js")),
  handler: handlerAlone,
  kafkajs: (trial) => kafkaJs(trial, "kafkajs"),
  "kafkajs-batched": kafkaJsBatched,
  "kafka-ts": kafkaTs,
  confluent,
  "confluent-callbacks": confluentCallbacks,
};

function naruKafka({ repository, bootstrap }: Trial): NaruClient.Kafka {
  const { Kafka } = require(path.join(repository, "dist/client.cjs")) as typeof NaruClient;
  return new Kafka({ bootstrapServers: bootstrap });
}

function naru(trial: Trial): ServiceClient {
  const { topic, codec } = trial;
  const kafka = naruKafka(trial);
  return {
    async connectProducer() {
      const producer = kafka.producer({ compressionType: compressions[codec].name });
      return ({ key, value, headers }) => producer.send({ topic, key, value, headers });
    },
    async consume(handler) {
      const consumer = kafka.consumer({ groupId, topics: [topic], ...fromStart });
      await consumer.forEach(({ value, headers }) => handler(value, headers.get("event-type")));
    },
  };
}

function listener(trial: Trial): ServiceClient {
  const bundle = path.join(trial.repository, "dist/listener.cjs");
  const { KafkaListeners } = require(bundle) as typeof NaruListener;
  const listeners = new KafkaListeners(naruKafka(trial));
  return {
    consume(handler) {
      listeners.listen(trial.topic, { groupId, consumer: fromStart }, async (value, { headers }) =>
        handler(value, headers.get("event-type")),
      );
      return listeners.start();
    },
  };
}

function handlerAlone({ recordCount }: Trial): ServiceClient {
  const records = createEvents().map(({ value, headers }) => ({
    value: Buffer.from(value),
    eventType: Buffer.from(headers["event-type"]!),
  }));
  return {
    async consume(handler) {
      for (let index = 0; index < recordCount; index += 1) {
        if (index % RECORDS_PER_TICK === 0) await setImmediate();
        const { value, eventType } = records[index % records.length]!;
        handler(value, eventType);
      }
    },
  };
}

function kafkaJs({ bootstrap, topic, codec }: Trial, specifier: string): ServiceClient {
  const { Kafka, logLevel } = require(specifier) as typeof KafkaJs;
  const kafka = new Kafka({ brokers: [bootstrap], logLevel: logLevel.ERROR });
  return {
    connectProducer: () =>
      connect(kafka.producer(), { topic, compression: compressions[codec].id }),
    consume: (handler) =>
      eachMessage(kafka.consumer({ groupId }), { topics: [topic], fromBeginning: true }, handler),
  };
}

function confluent({ bootstrap, topic, codec }: Trial): ServiceClient {
  const kafka = confluentKafka(bootstrap);
  const producerConfig = { "compression.codec": compressions[codec].name };
  return {
    connectProducer: () => connect(kafka.producer(producerConfig), { topic }),
    consume: (handler) =>
      eachMessage(confluentConsumer(bootstrap, groupId), { topics: [topic] }, handler),
  };
}

async function connect(
  producer: KafkaJs.Producer,
  options: Omit<KafkaJs.ProducerRecord, "messages">,
): Promise<Send> {
  await producer.connect();
  // Confluent's client modifies the messages that it receives, so each call gets a new one.
  return ({ key, value, headers }) =>
    producer.send({ messages: [{ key, value, headers }], ...options });
}

async function eachMessage(
  consumer: KafkaJs.Consumer,
  subscription: KafkaJs.ConsumerSubscribeTopics,
  handler: Handler,
): Promise<void> {
  await consumer.connect();
  await consumer.subscribe(subscription);
  await consumer.run({
    eachMessage: async ({ message }) => handler(message.value, message.headers?.["event-type"]),
  });
}
