import type { ConsumerRunConfig, Kafka } from "@naru/kafkajs";
import { DEFAULT_BATCHES, JAVA_BATCHES, type Program } from "../program.ts";
import { INPUT, OUTPUT } from "../records.ts";
import { BOOTSTRAP_SERVERS, type Testbed } from "../testbed.ts";

/** Programs that use the KafkaJS drop-in. */
export const kafkajs: readonly Program[] = [
  {
    name: "kafkajs-producer",
    partitionCount: 6,
    recordCount: 4_000,
    hasOutput: true,
    link: { roundTripMs: 20 },
    async run(testbed) {
      const producer = clientOf(testbed).producer();
      await producer.connect();

      const messages = testbed.records(OUTPUT);
      while (messages.length > 0) {
        await producer.send({ topic: OUTPUT, messages: messages.splice(0, 200) });
      }
    },
  },
  {
    name: "kafkajs-each-message",
    partitionCount: 6,
    recordCount: 3_000,
    backlog: DEFAULT_BATCHES,
    run: (testbed) =>
      consume(testbed, { eachMessage: ({ message }) => testbed.handle([message.value], 5) }),
  },
  {
    name: "kafkajs-each-batch-48-partitions",
    partitionCount: 48,
    recordCount: 12_000,
    backlog: JAVA_BATCHES,
    run: (testbed) =>
      consume(testbed, {
        eachBatch({ batch }) {
          const values = batch.messages.map(({ value }) => value);
          return testbed.handle(values, 500);
        },
      }),
  },
];

function clientOf(testbed: Testbed): Kafka {
  const dropIn = testbed.naru.kafkajs;
  const logLevel = dropIn.logLevel.NOTHING;
  return new dropIn.Kafka({ brokers: [BOOTSTRAP_SERVERS], runtime: testbed.runtime(), logLevel });
}

async function consume(testbed: Testbed, config: ConsumerRunConfig): Promise<void> {
  const consumer = clientOf(testbed).consumer({ groupId: "readers" });
  await consumer.connect();
  await consumer.subscribe({ topics: [INPUT], fromBeginning: true });

  await consumer.run(config);
  await testbed.untilHandled();
}
