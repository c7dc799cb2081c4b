import * as net from "node:net";
import type * as KafkaJs from "@naru/kafkajs";
import { until, within } from "@naru/harness/waiting";

export type Side = "kafkajs" | "ours";
/** The observations of one program, keyed by name. */
export type Observations = Record<string, unknown>;
/** Test programs, keyed by title. Each runs once with each package. */
export type Programs = Record<string, (fixture: ProgramFixture) => Promise<Observations>>;

const LIMIT_MS = 90_000;
/** Wait for an event that a KafkaJS bug prevents. A slow machine cannot change the result. */
const KAFKAJS_BUG_WAIT_MS = 2_000;
export const quickRetry = { initialRetryTime: 20, maxRetryTime: 200, retries: 2 };

/** Fixture for one program and package. Its two-partition topic and its group are called `name`. */
export class ProgramFixture {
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

  /** Returns a `Kafka` whose sockets discard incoming data while `dropsResponse` returns true. */
  lossyKafka(
    dropsResponse: (socket: net.Socket) => boolean,
    config: Partial<KafkaJs.KafkaConfig> = {},
  ): KafkaJs.Kafka {
    return this.newKafka({
      ...config,
      socketFactory(target) {
        const socket = socketFactory(target);
        const push = socket.push.bind(socket);
        socket.push = (bytes: unknown) => dropsResponse(socket) || push(bytes);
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

  /** Returns a connected consumer that is subscribed from the beginning of the topic. */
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

  /** Reads at least `count` messages from the topic with a new consumer. */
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

  /** Returns the group's committed offsets, in partition order. */
  async committed(): Promise<string[]> {
    const [list] = await this.admin.fetchOffsets({ groupId: this.name, topics: [this.name] });
    return list!.partitions
      .toSorted((a, b) => a.partition - b.partition)
      .map(({ offset }) => offset);
  }

  async until(condition: () => unknown): Promise<void> {
    await until(String(condition), LIMIT_MS, async () => (await condition()) || undefined);
  }

  /**
   * Returns whether a condition becomes true in time. Waits only briefly with KafkaJS, where it
   * never does.
   */
  becomesTrue(condition: () => unknown): Promise<boolean> {
    return until(
      "it",
      this.#side === "ours" ? LIMIT_MS : KAFKAJS_BUG_WAIT_MS,
      () => Boolean(condition()) || undefined,
    ).catch(() => false);
  }

  async close(): Promise<void> {
    const all = [this.admin, this.producer, ...this.#consumers].map((client) =>
      client.disconnect(),
    );
    if (this.#side === "ours") await within("disconnect", LIMIT_MS, Promise.all(all));
  }
}

/**
 * Destroys sockets on `end`, because KafkaJS attributes a late end event to its next connection.
 */
export function socketFactory({ host, port, onConnect }: KafkaJs.ISocketFactoryArgs): net.Socket {
  const socket = net.connect({ host, port }, onConnect);
  socket.end = () => socket.destroy();
  return socket;
}

/** Returns the type of each field, for comparing objects whose values vary between runs. */
export function fieldTypes(object: object | undefined): Record<string, string> {
  return Object.fromEntries(Object.entries(object!).map(([name, value]) => [name, typeof value]));
}

export function letters(messages: readonly KafkaJs.KafkaMessage[]): string {
  return messages.map(({ value }) => String(value)).join("");
}
