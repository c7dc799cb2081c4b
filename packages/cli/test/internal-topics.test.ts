// These tests are here because this package depends on every package that creates topics.
import assert from "node:assert/strict";
import { test } from "node:test";
import { serdes, topic, type Kafka } from "@naru/client";
import {
  mskServerless,
  SERVERLESS_MESSAGE_BYTES_MAX,
} from "@naru/harness/simulation/imitated-brokers";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListeners } from "@naru/listener";
import { KafkaStreams, StreamsBuilder, type StreamsOptions } from "@naru/streams";

const LIMIT = String(SERVERLESS_MESSAGE_BYTES_MAX);
const large = { name: "large", configs: { "max.message.bytes": LIMIT } };

async function runStreams(kafka: Kafka, options: Partial<StreamsOptions> = {}): Promise<void> {
  await kafka.admin().createTopic(large);
  const builder = new StreamsBuilder();
  builder
    .stream(topic("large", { key: serdes.string, value: serdes.string }))
    .groupBy((_, value) => value)
    .count({ store: "counts" });

  await using streams = new KafkaStreams(kafka, builder, { applicationId: "app", ...options });
  await streams.start();
}

/** Returns the value that a topic overrides a key with. */
async function overrideOf(kafka: Kafka, name: string, key: string): Promise<string | null> {
  const [config] = await kafka.admin().describeConfigs([{ type: "topic", name }]);
  const { source, value } = config!.entries.get(key)!;
  return source === "topicConfig" ? value : null;
}

for (const [cluster, imitation, segmentBytes, messageBytes] of [
  ["an ordinary cluster", undefined, "52428800", "8519680"],
  ["MSK Serverless (INVALID_CONFIG)", mskServerless("INVALID_CONFIG"), null, LIMIT],
  ["MSK Serverless (POLICY_VIOLATION)", mskServerless("POLICY_VIOLATION"), null, LIMIT],
] as const) {
  test(`streams and listeners create their topics on ${cluster}`, () =>
    withSimulatedBroker(
      1,
      async (_, kafka) => {
        await runStreams(kafka, { errorsDeadLetterQueueTopicName: "failed" });
        await using listeners = new KafkaListeners(kafka);
        listeners.listen("large", { groupId: "g", retryableTopic: { attempts: 2 } }, () => {});
        await listeners.start();

        for (const [name, key, value] of [
          ["app-counts-repartition", "segment.bytes", segmentBytes],
          ["app-counts-repartition", "retention.ms", "-1"],
          ["app-counts-changelog", "cleanup.policy", "compact"],
          ["failed", "max.message.bytes", messageBytes],
          ["large-dlt", "max.message.bytes", messageBytes],
        ] as const) {
          assert.equal(await overrideOf(kafka, name, key), value, `${name}: ${key}`);
        }
      },
      { imitation },
    ));
}

test("a topic configuration that the application sets is never dropped", () =>
  withSimulatedBroker(
    1,
    async (_, kafka) => {
      const options = { topic: { "segment.bytes": "52428800" } };
      await assert.rejects(runStreams(kafka, options), { code: "INVALID_CONFIG" });
      assert.deepEqual(
        (await kafka.admin().listTopics()).map(({ name }) => name),
        ["large", "t"],
      );
    },
    { imitation: mskServerless("INVALID_CONFIG") },
  ));
