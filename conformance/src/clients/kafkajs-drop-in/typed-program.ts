// Typical uses of KafkaJS's types. This file is compiled against both packages, and is never run.
import kafkajs, {
  CompressionCodecs,
  CompressionTypes,
  Kafka,
  KafkaJSNonRetriableError,
  KafkaJSProtocolError,
  logLevel,
} from "kafkajs";
import type {
  Consumer,
  ConsumerCrashEvent,
  ConsumerEvents,
  EachMessagePayload,
  InstrumentationEvent,
  Producer,
  SASLMechanism,
  SASLOptions,
} from "kafkajs";

const labels: Record<logLevel, string> = {
  [logLevel.NOTHING]: "",
  [logLevel.ERROR]: "e",
  [logLevel.WARN]: "w",
  [logLevel.INFO]: "i",
  [logLevel.DEBUG]: "d",
};

export class OwnKafka extends kafkajs.Kafka {
  constructor(
    mechanism: Extract<SASLMechanism, `scram${string}`>,
    level: number | keyof typeof logLevel,
  ) {
    const sasl: SASLOptions = { mechanism, username: "u", password: "p" };
    super({
      brokers: async () => ["b:1"],
      ssl: { ca: [Buffer.of()] },
      sasl,
      logLevel: typeof level === "number" ? level : logLevel[level],
      logCreator: () => (entry) => console.log(labels[entry.level], entry.log["stack"].length),
    });
  }
}

export class Hopeless extends KafkaJSNonRetriableError {}

export interface NamedProducer extends Producer {
  readonly codec: CompressionTypes.GZIP;
}

export function watch(
  consumer: Consumer,
  name: ConsumerEvents[keyof ConsumerEvents],
): (() => void)[] {
  return [
    consumer.on("consumer.group_join", ({ payload }) => payload.memberAssignment["t"]?.length),
    consumer.on(
      consumer.events.CRASH,
      ({ payload: { error } }: ConsumerCrashEvent) =>
        error instanceof KafkaJSProtocolError && error.code.toFixed(),
    ),
    consumer.on(consumer.events.REQUEST, ({ payload }) => payload.duration.toFixed()),
    // @ts-expect-error: a heartbeat has no duration.
    consumer.on(consumer.events.HEARTBEAT, ({ payload }) => payload.duration),
    consumer.on(name, ({ payload }) => payload.anything),
    consumer.on(consumer.events.STOP, (event: InstrumentationEvent<{ own: 1 }>) => event.id.length),
  ];
}

export async function copy(kafka: Kafka): Promise<void> {
  CompressionCodecs[CompressionTypes.Snappy] = () => ({});
  const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.LegacyPartitioner });
  const eachMessage = async ({ topic, partition, message }: EachMessagePayload): Promise<void> => {
    const transaction = await producer.transaction();
    await transaction.send({
      topic,
      compression: CompressionTypes.GZIP,
      messages: [message, { value: message.headers?.["id"]?.toString() ?? null }],
    });
    await transaction.sendOffsets({
      consumerGroupId: "g",
      topics: [{ topic, partitions: [{ partition, offset: message.offset }] }],
    });
  };
  await kafka
    .consumer({ groupId: "g", retry: { restartOnFailure: async ({ name }) => name === "" } })
    .run({ eachMessage });
}
