import { Kafka } from "naru";
import kafkaJs from "kafkajs";
import type { FlightRecord } from "./flight-file.ts";

type Chunks = AsyncIterable<readonly FlightRecord[]>;

const { CompressionTypes, logLevel, Partitioners } = kafkaJs;
const KAFKAJS_BATCH_RECORDS = 5_000;

/** Produces with Naru's client. Resolves when every record is acknowledged. */
export async function produceWithNaru(
  bootstrapServers: string,
  topic: string,
  chunks: Chunks,
): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers });
  const producer = kafka.producer({ compressionType: "lz4" });
  for await (const chunk of chunks) {
    await producer.send(chunk.map(({ key, value }) => ({ topic, key, value })));
  }
}

/** Produces with unmodified KafkaJS. */
export async function produceWithKafkaJs(
  bootstrapServers: string,
  topic: string,
  chunks: Chunks,
): Promise<void> {
  const kafka = new kafkaJs.Kafka({
    clientId: "flights",
    brokers: bootstrapServers.split(","),
    logLevel: logLevel.ERROR,
  });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  for await (const chunk of chunks) {
    for (let from = 0; from < chunk.length; from += KAFKAJS_BATCH_RECORDS) {
      const messages = chunk.slice(from, from + KAFKAJS_BATCH_RECORDS);
      await producer.send({ topic, acks: -1, compression: CompressionTypes.GZIP, messages });
    }
  }
  await producer.disconnect();
}

/** Creates the topics, each with the given number of partitions. */
export async function createTopics(
  bootstrapServers: string,
  names: readonly string[],
  partitions: number,
): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers });
  await kafka.admin().createTopics(names.map((name) => ({ name, numPartitions: partitions })));
}

/** Returns a function that maps a key to its partition, using the default KafkaJS partitioner. */
export function partitionerOf(topic: string, partitions: number): (key: string) => number {
  const choose = Partitioners.DefaultPartitioner();
  const partitionMetadata = Array.from({ length: partitions }, (_, partitionId) => ({
    partitionId,
    partitionErrorCode: 0,
    leader: 1,
    replicas: [1],
    isr: [1],
  }));
  const known = new Map<string, number>();
  return (key) => {
    const partition =
      known.get(key) ?? choose({ topic, partitionMetadata, message: { key, value: null } });
    known.set(key, partition);
    return partition;
  };
}
