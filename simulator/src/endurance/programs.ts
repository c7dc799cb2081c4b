import {
  Kafka,
  serdes,
  topic,
  type Consumer,
  type KafkaOptions,
  type ShareConsumer,
} from "@naru/client";
import { Kafka as KafkaJS, logLevel } from "@naru/kafkajs";
import { KafkaListeners } from "@naru/listener";
import type { Runtime } from "@naru/runtime";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";

/** The environment of a program, which sends values to its topic and consumes them. */
export interface ProgramContext {
  /** The name of its topic and its group. */
  readonly name: string;
  readonly client: KafkaOptions & { readonly bootstrapServers: string; readonly runtime: Runtime };
  readonly fetch: { readonly fetchMaxWaitMs?: number };
  readonly session: { readonly heartbeatIntervalMs?: number; readonly sessionTimeoutMs?: number };
  readonly onValue: (value: unknown) => void;
  readonly onError: (error: unknown) => void;
}

/** Starts a program, and returns the function that sends a value. */
export type Program = (context: ProgramContext) => Promise<Send>;
type Send = (value: string) => Promise<unknown>;

/** More than twice the default `connections.max.idle.ms`. */
export const LONG_JOB_MS = 20 * 60_000;

/** One program for each kind of client. */
export const programs: Readonly<Record<string, Program>> = {
  async classic(context) {
    const { name, client, fetch, session } = context;
    const kafka = new Kafka(client);
    consume(context, kafka.consumer({ groupId: name, topics: [name], ...fetch, ...session }));
    return sender(kafka, name);
  },

  /** Also uses the consumer protocol (KIP-848). */
  async transactional(context) {
    const { name, client, fetch } = context;
    const kafka = new Kafka(client);
    const options = { groupProtocol: "consumer", isolationLevel: "read_committed" } as const;
    consume(context, kafka.consumer({ groupId: name, topics: [name], ...options, ...fetch }));

    const producer = kafka.producer({ transactionalId: name });
    return (value) => producer.transaction((tx) => tx.send({ topic: name, value }));
  },

  /** Has no group, and also uses an admin client. */
  async standalone(context) {
    const { name, client, fetch } = context;
    const kafka = new Kafka(client);
    consume(context, kafka.consumer({ topics: [name], ...fetch }));

    const send = sender(kafka, name);
    return (value) => Promise.all([send(value), kafka.admin().describeTopics([name])]);
  },

  async listener({ name, client, fetch, session, onValue }) {
    const kafka = new Kafka(client);
    const listeners = new KafkaListeners(kafka);
    const consumer = { ...fetch, ...session };
    listeners.listen(name, { groupId: name, consumer }, (value) => onValue(value));
    await listeners.start();
    return sender(kafka, name);
  },

  async "share-consumer"(context) {
    const { name, client, fetch } = context;
    const kafka = new Kafka(client);
    consume(context, kafka.shareConsumer({ groupId: name, topics: [name], ...fetch }));
    return sender(kafka, name);
  },

  /** Every fiftieth job is long. */
  async "share-listener"({ name, client, fetch, onValue, onError }) {
    const kafka = new Kafka(client);
    const listeners = new KafkaListeners(kafka);
    const options = {
      groupId: name,
      groupType: "share",
      consumer: fetch,
      stuckAfterMs: 2 * LONG_JOB_MS,
      retryableTopic: { attempts: 1 },
    } as const;
    listeners.listen(name, options, async (value, { signal }) => {
      onValue(value);
      if (Number(value) % 50 === 1) await kafka.runtime.clock.after(LONG_JOB_MS);
      if (signal.aborted) onError(`lost the lock of record ${value}`);
    });
    await listeners.start();
    return sender(kafka, name);
  },

  /** Counts the records exactly once. Their values count from 0, so each count implies a value. */
  async streams({ name, client, fetch, session, onValue, onError }) {
    const builder = new StreamsBuilder();
    builder
      .stream(topic(name, { key: serdes.string, value: serdes.string }))
      .groupByKey()
      .count({ store: { name: "counts", type: "memory" } })
      .toStream()
      .foreach((_, count) => onValue(Number(count) - 1));

    const kafka = new Kafka(client);
    const streams = new KafkaStreams(kafka, builder, {
      applicationId: name,
      processingGuarantee: "exactly_once_v2",
      statestoreCacheMaxBytes: 0,
      consumer: { ...fetch, ...session },
    });
    streams.ended.catch(onError);
    await streams.start();
    return sender(kafka, name);
  },

  async kafkajs({ name, client, fetch, session, onValue, onError }) {
    const { bootstrapServers, runtime, requestTimeoutMs: requestTimeout = 30_000 } = client;
    const config = { brokers: [bootstrapServers], runtime, requestTimeout };
    const kafka = new KafkaJS({
      ...config,
      logLevel: logLevel.WARN,
      logCreator: () => (entry) => client.logger?.warn(entry.log.message),
    });

    const consumer = kafka.consumer({
      groupId: name,
      maxWaitTimeInMs: fetch.fetchMaxWaitMs ?? 5_000,
      heartbeatInterval: session.heartbeatIntervalMs ?? 3_000,
      sessionTimeout: session.sessionTimeoutMs ?? 30_000,
    });
    consumer.on(consumer.events.CRASH, ({ payload }) => onError(payload.error));
    await consumer.connect();
    await consumer.subscribe({ topic: name });
    await consumer.run({ eachMessage: async ({ message }) => onValue(message.value) });

    const producer = kafka.producer();
    await producer.connect();
    return (value) => producer.send({ topic: name, messages: [{ value }] });
  },
};

function sender(kafka: Kafka, name: string): Send {
  const producer = kafka.producer();
  return (value) => producer.send({ topic: name, key: "key", value });
}

function consume(context: ProgramContext, consumer: Consumer | ShareConsumer): void {
  const loop = async (): Promise<never> => {
    await consumer.forEach(({ value }) => context.onValue(value));
    throw new Error("the consumer's loop ended");
  };
  loop().catch(context.onError);
}
