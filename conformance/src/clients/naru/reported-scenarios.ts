// Reproductions of bugs that were reported against other clients, named by repository and number.
import assert from "node:assert/strict";
import { Kafka, type Consumer } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { until } from "@naru/harness/waiting";
import type { ClientScenario } from "./scenario.ts";

const LIMIT_MS = 30_000;

export const reportedScenarios: readonly ClientScenario[] = [
  {
    // tulios/kafkajs 1599, confluentinc/librdkafka 1753
    name: "a partition that is paused before its first record misses none when it is resumed",
    async run(bootstrapServers) {
      await using kafka = new Kafka({ bootstrapServers });
      const topicPartition = { topic: "paused-early", partition: 0 };
      await kafka.admin().createTopic({ name: topicPartition.topic, numPartitions: 1 });
      const consumer = kafka.consumer({ groupId: topicPartition.topic });
      await consumer.assign([topicPartition]);
      consumer.pause(topicPartition);
      await consumer.startingPositions([topicPartition]);
      await kafka.producer().send({ ...topicPartition, value: "a" });
      consumer.resume(topicPartition);
      assert.deepEqual(await nextValues(consumer), ["a"]);
    },
  },
  {
    // Blizzard/node-rdkafka 1013, oleksiyk/kafka 195
    name: "a group reads partitions that are added while it runs",
    async run(bootstrapServers) {
      await using kafka = new Kafka({ bootstrapServers, metadataMaxAgeMs: 200 });
      const [topic, producer] = ["grown", kafka.producer()];
      await kafka.admin().createTopic({ name: topic, numPartitions: 1 });
      await producer.send({ topic, value: "a" });
      const consumer = kafka.consumer({
        groupId: topic,
        topics: [topic],
        autoOffsetReset: "earliest",
      });
      assert.deepEqual(await nextValues(consumer), ["a"]);
      await kafka.admin().createPartitions([{ name: topic, totalCount: 2 }]);
      await until("partition 1", LIMIT_MS, async () => (await producer.partitionsFor(topic))[1]);
      await producer.send({ topic, partition: 1, value: "b" });
      assert.deepEqual(await nextValues(consumer), ["b"]);
    },
  },
  {
    name: "a deleted and recreated topic is read from its first record",
    async run(bootstrapServers) {
      await using kafka = new Kafka({ bootstrapServers });
      await using reader = new Kafka({ bootstrapServers, logger: silentLogger });
      const topic = "made-anew";
      const fill = async (values: readonly string[]): Promise<void> => {
        await kafka.admin().createTopic({ name: topic, numPartitions: 1 });
        await kafka.producer().send(values.map((value) => ({ topic, value })));
      };
      await fill(["a", "b"]);
      const consumer = reader.consumer({ autoOffsetReset: "earliest" });
      await consumer.assign([{ topic, partition: 0 }]);
      assert.deepEqual(await nextValues(consumer), ["a", "b"]);
      await kafka.admin().deleteTopic(topic);
      await until("the end of the topic", LIMIT_MS, async () => {
        const topics = await kafka.admin().listTopics();
        return topics.every(({ name }) => name !== topic) || undefined;
      });
      await fill(["x", "y", "z"]);
      assert.deepEqual(await nextValues(consumer), ["x", "y", "z"]);
    },
  },
];

async function nextValues(consumer: Consumer): Promise<string[]> {
  return (await consumer.poll({ timeoutMs: LIMIT_MS })).map(({ value }) => String(value));
}
