import * as net from "node:net";
import type * as KafkaJs from "@naru/kafkajs";
import { until, within } from "@naru/harness/waiting";

export type Side = "kafkajs" | "ours";
/** The observations of one program, by their names. */
export type Notes = Record<string, unknown>;
/** Programs by their titles. Each runs once with each package. */
export type Programs = Record<string, (stage: Stage) => Promise<Notes>>;

const LIMIT_MS = 90_000;
/** For a fault of KafkaJS, by which something never happens. A slow machine changes nothing. */
const NEVER_MS = 2_000;
export const quickRetry = { initialRetryTime: 20, maxRetryTime: 200, retries: 2 };

/** One program's package, with a topic of two partitions and a group, both called `name`. */
export class Stage {
  readonly kafkajs: typeof KafkaJs;
  readonly name: string;
  readonly bootstrap: string;
  readonly kafka: KafkaJs.Kafka;
  readonly admin: KafkaJs.Admin;
  readonly producer: KafkaJs.Producer;
  readonly #side: Side;
  readonly #consumers: KafkaJs.Consumer[] = [];

  constructor(
    kafkajs: typeof KafkaJs,
    { side, name, bootstrap }: { side: Side; name: string; bootstrap: string },
  ) {
    this.kafkajs = kafkajs;
    this.#side = side;
    this.name = name;
    this.bootstrap = bootstrap;
    this.kafka = this.newKafka();
    this.admin = this.kafka.admin();
    this.producer = this.kafka.producer();
  }

  newKafka(config: Partial<KafkaJs.KafkaConfig> = {}): KafkaJs.Kafka {
    const { Kafka, logLevel } = this.kafkajs;
    return new Kafka({
      brokers: [this.bootstrap],
      connectionTimeout: 30_000,
      logLevel: logLevel.NOTHING,
      ...(this.#side === "kafkajs" && { socketFactory }),
      ...config,
    });
  }

  /** A `Kafka` whose sockets lose what they receive while `loses` says so. */
  lossyKafka(
    loses: (socket: net.Socket) => boolean,
    config: Partial<KafkaJs.KafkaConfig> = {},
  ): KafkaJs.Kafka {
    return this.newKafka({
      ...config,
      socketFactory(target) {
        const socket = socketFactory(target);
        const push = socket.push.bind(socket);
        socket.push = (bytes: unknown) => loses(socket) || push(bytes);
        return socket;
      },
    });
  }

  /** Sends one batch, with a record for each letter. */
  send(letters: string, partition = 0): Promise<KafkaJs.RecordMetadata[]> {
    return this.producer.send({
      topic: this.name,
      messages: letters.split("").map((value) => ({ value, partition })),
    });
  }

  /** Connected, and subscribed from the beginning. */
  async consumer(config: Partial<KafkaJs.ConsumerConfig> = {}): Promise<KafkaJs.Consumer> {
    const consumer = this.kafka.consumer({
      groupId: this.name,
      heartbeatInterval: 100,
      maxWaitTimeInMs: 100,
      ...config,
    });
    this.#consumers.push(consumer);
    await consumer.connect();
    await consumer.subscribe({ topics: [this.name], fromBeginning: true });
    return consumer;
  }

  /** The first messages of the topic, as a new consumer gets them. */
  async read(
    count: number,
    config: Partial<KafkaJs.ConsumerConfig> = {},
  ): Promise<KafkaJs.KafkaMessage[]> {
    const messages: KafkaJs.KafkaMessage[] = [];
    const consumer = await this.consumer(config);
    await consumer.run({ eachMessage: async ({ message }) => void messages.push(message) });
    await this.until(() => messages.length >= count);
    await consumer.disconnect();
    return messages;
  }

  /** The group's offsets, by partition. */
  async committed(): Promise<string[]> {
    const [list] = await this.admin.fetchOffsets({ groupId: this.name, topics: [this.name] });
    return list!.partitions
      .toSorted((a, b) => a.partition - b.partition)
      .map(({ offset }) => offset);
  }

  async until(isSo: () => unknown): Promise<void> {
    await until(String(isSo), LIMIT_MS, async () => (await isSo()) || undefined);
  }

  /** Whether something happens that never does with KafkaJS. */
  happens(isSo: () => unknown): Promise<boolean> {
    return until(
      "it",
      this.#side === "ours" ? LIMIT_MS : NEVER_MS,
      () => Boolean(isSo()) || undefined,
    ).catch(() => false);
  }

  async close(): Promise<void> {
    const all = [this.admin, this.producer, ...this.#consumers].map((client) =>
      client.disconnect(),
    );
    if (this.#side === "ours") await within("disconnect", LIMIT_MS, Promise.all(all));
  }
}

/** KafkaJS takes the late end of a socket that it has closed for the end of the next one. */
export function socketFactory({ host, port, onConnect }: KafkaJs.ISocketFactoryArgs): net.Socket {
  const socket = net.connect({ host, port }, onConnect);
  socket.end = () => socket.destroy();
  return socket;
}

/** The fields of an object with their types, for values that differ from run to run. */
export function shape(object: object | undefined): Record<string, string> {
  return Object.fromEntries(Object.entries(object!).map(([name, value]) => [name, typeof value]));
}

export function letters(messages: readonly KafkaJs.KafkaMessage[]): string {
  return messages.map(({ value }) => String(value)).join("");
}
