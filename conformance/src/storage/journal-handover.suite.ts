import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { Kafka } from "@naru/client";
import { startKafka } from "@naru/harness/apache-kafka/server";
import { startNaru } from "@naru/harness/brokers/naru";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { apacheKafka } from "@naru/harness/prerequisites";
import type { Suite } from "../runner/suite.ts";

const TOPIC = "keyed";
const PARTITIONS = Array.from({ length: 12 }, (_, partition) => partition);
const ROUND_COUNT = 40;

export const journalHandover: Suite = {
  name: "journal-handover",
  about: "Apache Kafka starts beside Naru's journal, and Naru then recognizes it as stale",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 180_000,
  async run({ check, directory }) {
    const data = path.join(directory, "data");
    const values: string[] = [];
    const journalFiles = (): string[] =>
      fs
        .readdirSync(data, { recursive: true, encoding: "utf8" })
        .filter((name) => name.includes("naru-journal"));

    await check("Naru restores lost segment data from its journal", async () => {
      await using first = await startNaru({ directory: data });
      await produce(first, values);
      await first.kill();
      for (const partition of PARTITIONS) {
        const segment = path.join(data, `${TOPIC}-${partition}`, `${"0".repeat(20)}.log`);
        fs.truncateSync(segment, fs.statSync(segment).size - 100);
      }
      await using second = await startNaru({ directory: data });
      assert.deepEqual(await consume(second), values.toSorted());
      await produce(second, values);
      await second.kill();
      assert.equal(journalFiles().length, PARTITIONS.length + 1);
    });
    await check("after a kill, Kafka has all records and removes Naru's marker files", async () => {
      await using kafka = await startKafka({ directory: data });
      assert.deepEqual(await consume(kafka), values.toSorted());
      assert.deepEqual(journalFiles(), ["naru-journal"]);
      await produce(kafka, values);
      await kafka.kill();
    });
    await check("Naru renames its outdated journal to .stale, and has every record", async () => {
      await using naru = await startNaru({ directory: data });
      assert.deepEqual(await consume(naru), values.toSorted());
      await produce(naru, values);
      await naru.stop();
      assert.match(journalFiles().join(), /^naru-journal\.\d+\.stale$/);
    });
  },
};

async function produce({ bootstrap }: RunningBroker, values: string[]): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers: bootstrap });
  if (values.length === 0) {
    await kafka.admin().createTopic({ name: TOPIC, numPartitions: PARTITIONS.length });
  }
  const producer = kafka.producer();
  for (let round = 0; round < ROUND_COUNT; round += 1) {
    const records = PARTITIONS.map((partition) => {
      return { topic: TOPIC, partition, value: `record ${values.length + partition}` };
    });
    await producer.send(records);
    values.push(...records.map(({ value }) => value));
  }
}

async function consume({ bootstrap }: RunningBroker): Promise<string[]> {
  await using kafka = new Kafka({ bootstrapServers: bootstrap });
  const values: string[] = [];
  const consumer = kafka.consumer({ topics: [TOPIC], autoOffsetReset: "earliest" });
  for await (const { value } of consumer.records({ until: "end" }))
    values.push(Buffer.from(value!).toString());
  return values.toSorted();
}
