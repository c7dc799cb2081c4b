import assert from "node:assert/strict";
import kafkaJs from "kafkajs";
import { startKafka } from "@naru/harness/apache-kafka/server";
import { startNaru } from "@naru/harness/brokers/naru";
import type { RunningBroker, StartOptions } from "@naru/harness/brokers/target";
import { apacheKafka } from "@naru/harness/prerequisites";
import { until } from "@naru/harness/waiting";
import { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, createTopic, produce, textRecord } from "@naru/harness/wire/topic";
import type { Suite } from "../runner/suite.ts";

const TOPIC = "orders";
const GROUP = "swapped";
const ROUND_RECORDS = 10;
const WAIT_MS = 40_000;
const settings = { "group.initial.rebalance.delay.ms": "300" };

type Start = (options: StartOptions) => Promise<RunningBroker>;

/** Checks that a group resumes as its data directory moves from Naru to Apache Kafka and back. */
export const groupSwap: Suite = {
  name: "group-swap",
  about: "a group resumes when its data directory moves from Naru to Apache Kafka and back",
  targets: ["naru"],
  needs: [apacheKafka],
  checkLimitMs: 90_000,
  async run({ check, directory }) {
    const dataDir = `${directory}/data`;
    const starts: readonly (readonly [string, Start])[] = [
      ["Naru", startNaru],
      ["Apache Kafka on its folder", startKafka],
      ["Naru on what that leaves", startNaru],
    ];
    for (const [index, [name, start]] of starts.entries()) {
      await check(`${name}: reads the new records once, and commits`, async () => {
        await using broker = await start({ directory: dataDir, settings });
        using connection = await WireConnection.open(broker);
        if (index === 0) await createTopic(connection, TOPIC);
        const values = Array.from({ length: ROUND_RECORDS }, (_, i) => `${index}:${i}`);
        const records = values.map((value) => textRecord(null, value));
        await until("the records are taken", WAIT_MS, async () => {
          const topicPartition = { topic: TOPIC, partition: 0 };
          const appendResult = await produce(connection, topicPartition, batchOf(records));
          // A broker that has just started may not be the partition leader yet.
          return appendResult?.error === "NONE" ? true : undefined;
        });
        const kafka = new kafkaJs.Kafka({
          brokers: [broker.bootstrap],
          logLevel: kafkaJs.logLevel.NOTHING,
          retry: { initialRetryTime: 100, retries: 30 },
        });
        const admin = kafka.admin();
        await admin.connect();
        const [committed] = await until("the group's offsets", WAIT_MS, () =>
          admin.fetchOffsets({ groupId: GROUP, topics: [TOPIC] }),
        );
        const expected = index === 0 ? -1 : index * ROUND_RECORDS;
        assert.equal(Number(committed!.partitions[0]!.offset), expected);
        await admin.disconnect();
        const seen: string[] = [];
        const consumer = kafka.consumer({ groupId: GROUP, maxWaitTimeInMs: 300 });
        await consumer.connect();
        await consumer.subscribe({ topic: TOPIC, fromBeginning: true });
        await consumer.run({
          autoCommitThreshold: 1,
          eachMessage: async ({ message }) => {
            seen.push(String(message.value));
          },
        });
        await until("the new records", WAIT_MS, () =>
          seen.length >= ROUND_RECORDS ? true : undefined,
        );
        await consumer.disconnect();
        assert.deepEqual(seen, values);
        await broker.stop();
      });
    }
  },
};
