// The peers as a user would run them to save CPU time, without a library call for each record.
import { once, type EventEmitter } from "node:events";
import { createRequire } from "node:module";
import { setImmediate } from "node:timers/promises";
import { promisify } from "node:util";
import type * as KafkaTs from "kafka-ts";
import type * as KafkaJs from "kafkajs";
import { requireConfluent } from "../clients/confluent.ts";
import type { ServiceEvent } from "./events.ts";
import type { Send, ServiceClient } from "./service-client.ts";
import type { Trial } from "./service-load.ts";

const CONSUME_COUNT = 500;

const require = createRequire(import.meta.url);
const groupId = `service-${process.pid}`;

interface CallbackMessage {
  readonly value: Buffer;
  readonly headers: readonly Record<string, Buffer>[];
}

/** The part of Confluent's callback API that the benchmark uses. */
interface CallbackClient extends EventEmitter {
  connect(): void;
  setPollInBackground(isEnabled: boolean): void;
  produce(...args: unknown[]): void;
  subscribe(topics: string[]): void;
  consume(count: number, done: (error: Error | null, messages: CallbackMessage[]) => void): void;
}

export function kafkaJsBatched({ bootstrap, topic }: Trial): ServiceClient {
  const { Kafka, logLevel } = require("kafkajs") as typeof KafkaJs;
  const kafka = new Kafka({ brokers: [bootstrap], logLevel: logLevel.ERROR });
  return {
    async connectProducer() {
      const producer = kafka.producer();
      await producer.connect();
      return batchSends((messages) => producer.send({ topic, messages }));
    },
    async consume(handler) {
      const consumer = kafka.consumer({ groupId });
      await consumer.subscribe({ topics: [topic], fromBeginning: true });
      await consumer.run({
        async eachBatch({ batch }) {
          for (const { value, headers } of batch.messages) handler(value, headers?.["event-type"]);
        },
      });
    },
  };
}

export function kafkaTs({ bootstrap, topic }: Trial): ServiceClient {
  const { createKafkaClient } = require("kafka-ts") as typeof KafkaTs;
  const [host = "", port] = bootstrap.split(":");
  const kafka = createKafkaClient({ bootstrapServers: [{ host, port: Number(port) }] });
  return {
    async connectProducer() {
      const producer = kafka.createProducer({});
      return batchSends((events) => producer.send(events.map((event) => ({ topic, ...event }))));
    },
    consume: (handler) =>
      kafka.startConsumer({
        groupId,
        topics: [topic],
        fromTimestamp: -2n,
        onBatch(messages) {
          for (const { value, headers } of messages) handler(value, headers["event-type"]);
        },
      }),
  };
}

export function confluentCallbacks({ bootstrap, topic, codec }: Trial): ServiceClient {
  return {
    async connectProducer() {
      const producer = await connectConfluent("Producer", {
        "bootstrap.servers": bootstrap,
        "compression.codec": codec === "uncompressed" ? "none" : codec,
        dr_cb: true,
      });
      producer.setPollInBackground(true);
      producer.on("delivery-report", (error, { opaque }: { opaque: (error: unknown) => void }) =>
        opaque(error),
      );

      return promisify(({ key, value, headers }: ServiceEvent, done: (error: unknown) => void) => {
        const headerList = Object.entries(headers).map(([name, text]) => ({ [name]: text }));
        producer.produce(topic, null, Buffer.from(value), key, null, done, headerList);
      });
    },
    async consume(handler) {
      const consumer = await connectConfluent("KafkaConsumer", {
        "bootstrap.servers": bootstrap,
        "group.id": groupId,
        "auto.offset.reset": "earliest",
        "fetch.queue.backoff.ms": 10,
      });
      consumer.subscribe([topic]);

      const consume = promisify(consumer.consume.bind(consumer));
      for (;;) {
        for (const { value, headers } of await consume(CONSUME_COUNT))
          handler(value, headers.find((header) => "event-type" in header)?.["event-type"]);
      }
    },
  };
}

async function connectConfluent(
  name: "Producer" | "KafkaConsumer",
  config: object,
): Promise<CallbackClient> {
  const classes = requireConfluent() as Record<typeof name, new (config: object) => CallbackClient>;
  const client = new classes[name](config);
  client.connect();
  await once(client, "ready");
  return client;
}

/** Collects the sends of one event-loop iteration into one call. */
function batchSends(sendAll: (events: ServiceEvent[]) => Promise<unknown>): Send {
  const events: ServiceEvent[] = [];
  let sent: Promise<unknown> | undefined;
  return (event) => {
    if (events.push(event) === 1) sent = setImmediate().then(() => sendAll(events.splice(0)));
    return sent!;
  };
}
