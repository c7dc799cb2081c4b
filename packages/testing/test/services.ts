import { Kafka, type ConsumerOptions, type ShareConsumerOptions } from "@naru/client";
import { clusterBehind, ShareConsumer } from "@naru/client/parts";
import * as dropIn from "@naru/kafkajs";
import { KafkaListeners } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import * as platformatic from "@platformatic/kafka";
import kafkajs from "kafkajs";

/** An application that copies records from one topic to another, with default client settings. */
export interface ServiceOptions {
  readonly bootstrapServers: string;
  readonly groupId: string;
  readonly from: string;
  readonly to: string;
  /** Wraps the processing of each record. */
  readonly handle: (forward: () => Promise<unknown>) => Promise<void>;
}

type StartService = (options: ServiceOptions) => Promise<AsyncDisposable>;

const withKafkaJs =
  (library: Pick<typeof kafkajs, "Kafka">): StartService =>
  async ({ bootstrapServers, groupId, from, to, handle }) => {
    const kafka = new library.Kafka({ brokers: bootstrapServers.split(","), logLevel: 0 });
    const [producer, consumer] = [kafka.producer(), kafka.consumer({ groupId })];
    await Promise.all([producer.connect(), consumer.connect()]);
    await consumer.subscribe({ topic: from });
    void consumer.run({
      eachMessage: ({ message: { key, value } }) =>
        handle(() => producer.send({ topic: to, messages: [{ key, value }] })),
    });
    return toDisposable(
      () => consumer.disconnect(),
      () => producer.disconnect(),
    );
  };

const withPlatformatic: StartService = async ({ bootstrapServers, groupId, from, to, handle }) => {
  const options = { clientId: "shop", bootstrapBrokers: bootstrapServers.split(",") };
  const producer = new platformatic.Producer(options);
  const consumer = new platformatic.Consumer({ ...options, groupId });
  // Its automatic commits precede processing.
  const stream = await consumer.consume({ topics: [from], autocommit: false });
  const loop = (async () => {
    for await (const message of stream) {
      const { key, value } = message;
      await handle(() => producer.send({ messages: [{ topic: to, key, value }] }));
      await message.commit();
    }
  })();
  return toDisposable(
    () => stream.close(),
    () => loop,
    () => consumer.close(),
    () => producer.close(),
  );
};

/** Like the other clients, so that a test must wait for the group. */
const fromEnd = { autoOffsetReset: "latest" } as const;

const withConsumer =
  (
    options: ConsumerOptions | ((kafka: Kafka, group: ShareConsumerOptions) => ShareConsumer),
  ): StartService =>
  async ({ bootstrapServers, groupId, from, to, handle }) => {
    const kafka = new Kafka({ bootstrapServers, logger: silentLogger });
    const producer = kafka.producer();
    const group = { groupId, topics: [from] };
    const consumer =
      typeof options === "function"
        ? options(kafka, group)
        : kafka.consumer({ ...options, ...group, ...fromEnd });
    const loop = consumer.forEach(({ key, value }) =>
      handle(() => producer.send({ topic: to, key, value })),
    );
    return toDisposable(
      () => kafka.close(),
      () => loop,
    );
  };

const withListener =
  (options: { readonly groupType?: "share" }): StartService =>
  async ({ bootstrapServers, groupId, from, to, handle }) => {
    const kafka = new Kafka({ bootstrapServers, logger: silentLogger });
    const producer = kafka.producer();
    const listeners = new KafkaListeners(kafka);
    listeners.listen(from, { groupId, ...options, consumer: fromEnd }, (value, { key }) =>
      handle(() => producer.send({ topic: to, key, value })),
    );
    const started = listeners.start();
    return toDisposable(
      () => started,
      () => listeners.close(),
      () => kafka.close(),
    );
  };

/** Like Java's share consumer, it leaves the start offsets of its group to the broker. */
export const unpreparedShareConsumer = withConsumer((kafka, group) => {
  const cluster = clusterBehind(kafka);
  const consumer = new ShareConsumer(cluster, group);
  cluster.clients.add(consumer);
  return consumer;
});

/** The same service with each of Naru's clients. None waits until it has joined its group. */
export const naruServices = {
  "the drop-in": withKafkaJs(dropIn),
  "Naru's consumer": withConsumer({ groupProtocol: "classic" }),
  "Naru's consumer with the consumer protocol": withConsumer({ groupProtocol: "consumer" }),
  "Naru's share consumer": withConsumer((kafka, group) =>
    kafka.shareConsumer({ ...group, ...fromEnd }),
  ),
  "Naru's listener": withListener({}),
  "Naru's share listener": withListener({ groupType: "share" }),
};

/** The same service with each client. */
export const services = {
  KafkaJS: withKafkaJs(kafkajs),
  Platformatic: withPlatformatic,
  ...naruServices,
};

/** The options of a service that copies orders to invoices. */
export function billingOptions({
  bootstrapServers,
}: {
  readonly bootstrapServers: string;
}): ServiceOptions {
  return {
    bootstrapServers,
    groupId: "billing",
    from: "orders",
    to: "invoices",
    handle: async (forward) => void (await forward()),
  };
}

function toDisposable(...steps: readonly (() => unknown)[]): AsyncDisposable {
  return {
    async [Symbol.asyncDispose]() {
      for (const step of steps) await step();
    },
  };
}
