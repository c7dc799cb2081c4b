// One application for each kind of client. None of them creates a client again after an error.
import {
  serdes,
  topic,
  type Consumer,
  type Kafka,
  type KafkaOptions,
  type ShareConsumer,
} from "@naru/client";
import { Kafka as KafkaJS, logLevel } from "@naru/kafkajs";
import { KafkaListeners, KafkaTemplate } from "@naru/listener";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";

export const USER = { username: "app", password: "secret" };
export const CLIENT_ID = "app";

export interface Application {
  /** The name of its input topic, group and transactional id. */
  readonly name: string;
  readonly kafka: Kafka;
  readonly options: KafkaOptions;
  /** Reports a value that was handled completely. */
  readonly done: (value: unknown) => void;
  /** Reports the error with which the client says that it has stopped. */
  readonly stopped: (error: unknown) => void;
}

/** Returns a function that is called for each value, which is also written to the input topic. */
type Client = (application: Application) => (value: string) => unknown;

/** A value is also complete once it is committed to this topic, with the client's name as key. */
export const OUTPUT = "output";

export const clients: Readonly<Record<string, Client>> = {
  admin({ kafka, name, done }) {
    const admin = kafka.admin();
    return (value) => admin.listConsumerGroupOffsets(name).then(() => done(value));
  },

  producer({ kafka, name: key }) {
    const producer = kafka.producer();
    return (value) => producer.send({ topic: OUTPUT, key, value });
  },

  "producer-tx"({ kafka, name: key, stopped }) {
    const producer = kafka.producer({ transactionalId: key });
    return (value) =>
      producer
        .transaction((tx) => tx.send({ topic: OUTPUT, key, value }))
        .catch((error) => error.fatal && stopped(error));
  },

  "consumer-classic": (app) => looping(app, groupMember(app, "classic")),
  "consumer-848": (app) => looping(app, groupMember(app, "consumer")),
  "consumer-no-group": (app) => looping(app, app.kafka.consumer({ topics: [app.name] })),
  "consumer-share": (app) =>
    looping(app, app.kafka.shareConsumer({ groupId: app.name, topics: [app.name] })),

  template({ kafka, name }) {
    const template = new KafkaTemplate(kafka);
    return (value) => template.send(OUTPUT, name, value);
  },

  "template-tx"({ kafka, name }) {
    const template = new KafkaTemplate(kafka);
    return (value) => template.inTransaction((tx) => tx.send(OUTPUT, name, value));
  },

  "template-request"(app) {
    const template = new KafkaTemplate(app.kafka);
    const start = listening(app, { reply: true }, (value) => value);
    return (value) =>
      Promise.all([start(), template.sendAndReceive(app.name, null, value).then(app.done)]);
  },

  listener: (app) => listening(app, {}, app.done),
  "listener-share": (app) => listening(app, { groupType: "share" }, app.done),

  "listener-retry": (app) =>
    listening(app, { retryableTopic: { attempts: 2 } }, (value, { attempt }) => {
      if (attempt === 1) throw new Error("the first attempt fails");
      app.done(value);
    }),

  "listener-tx"(app) {
    const template = new KafkaTemplate(app.kafka);
    return listening(app, { transactional: true }, async (value, record) => {
      await template.inTransactionOf(record).send(OUTPUT, app.name, value);
    });
  },

  streams: (app) => copying(app, "at_least_once"),
  "streams-tx": (app) => copying(app, "exactly_once_v2"),

  "kafkajs-producer"(app) {
    const producer = kafkaJs(app).producer({ idempotent: true });
    const connect = untilSuccess(() => producer.connect());
    return async (value) => {
      await connect();
      await producer.send({ topic: OUTPUT, messages: [{ key: app.name, value }] });
    };
  },

  "kafkajs-tx"(app) {
    const producer = kafkaJs(app).producer({ transactionalId: app.name });
    const connect = untilSuccess(() => producer.connect());
    return async (value) => {
      await connect();
      const transaction = await producer.transaction();
      try {
        await transaction.send({ topic: OUTPUT, messages: [{ key: app.name, value }] });
        await transaction.commit();
      } catch {
        await transaction.abort().catch(app.stopped);
      }
    };
  },

  "kafkajs-consumer"(app) {
    const consumer = kafkaJs(app).consumer({ groupId: app.name });
    consumer.on(consumer.events.CRASH, ({ payload }) => {
      if (!payload.restart) app.stopped(payload.error);
    });
    return untilSuccess(async () => {
      await consumer.connect();
      await consumer.subscribe({ topic: app.name });
      await consumer.run({ eachMessage: async ({ message }) => app.done(message.value) });
    });
  },
};

/** Returns a function that calls `start`, unless an earlier call is pending or has succeeded. */
function untilSuccess(start: () => Promise<unknown>): () => Promise<unknown> {
  let started: Promise<unknown> | undefined;
  return () =>
    (started ??= start().catch((error: unknown) => {
      started = undefined;
      throw error;
    }));
}

function groupMember({ kafka, name }: Application, groupProtocol: "classic" | "consumer") {
  return kafka.consumer({ groupId: name, topics: [name], groupProtocol });
}

/** Starts another loop on the same consumer after one has thrown. */
function looping({ done }: Application, consumer: Consumer | ShareConsumer) {
  return untilSuccess(() => consumer.forEach(({ value }) => done(value)));
}

function listening(
  { kafka, name, stopped }: Application,
  options: object,
  handler: (value: string, context: { attempt: number; signal: AbortSignal }) => unknown,
) {
  const listeners = new KafkaListeners(kafka);
  const listener = listeners.listen(name, { groupId: name, ...options }, handler);
  const start = untilSuccess(() => listeners.start());
  return async () => {
    await start();
    const { status, error } = listener.state();
    if (status !== "running") stopped(error);
  };
}

function copying(app: Application, processingGuarantee: "at_least_once" | "exactly_once_v2") {
  const text = { key: serdes.string, value: serdes.string };
  const builder = new StreamsBuilder();
  builder.stream(topic(app.name, text)).to(topic(OUTPUT, text));

  const streams = new KafkaStreams(app.kafka, builder, {
    applicationId: app.name,
    processingGuarantee,
  });
  const failed = (error: unknown) => streams.state() === "ERROR" && app.stopped(error);
  streams.ended.catch(failed);
  return untilSuccess(() => streams.start().catch(failed));
}

function kafkaJs({ options: { bootstrapServers, runtime } }: Application): KafkaJS {
  const config = {
    brokers: [String(bootstrapServers)],
    runtime: runtime!,
    logLevel: logLevel.NOTHING,
  };
  return new KafkaJS({
    ...config,
    clientId: CLIENT_ID,
    sasl: { mechanism: "scram-sha-512", ...USER },
  });
}
