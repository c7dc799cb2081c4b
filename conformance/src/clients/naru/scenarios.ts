import assert from "node:assert/strict";
import { Kafka, type ConsumerRecord, type ProducerOptions } from "@naru/client";
import { adminScenarios } from "./admin-scenarios.ts";
import { produceAndConsume } from "./documented-usage.ts";
import { reportedScenarios } from "./reported-scenarios.ts";
import type { ClientScenario } from "./scenario.ts";
import { transactionScenarios } from "./transaction-scenarios.ts";

const codecs = ["none", "gzip", "snappy", "lz4", "zstd"] as const;

export const clientScenarios: readonly ClientScenario[] = [
  {
    name: "the basic producer and consumer example works",
    async run(bootstrapServers) {
      const seen = await produceAndConsume(bootstrapServers);
      const expected = [
        "order-status true 0",
        "sent 4, 3",
        "a",
        "b",
        "c",
        "d",
        "100 12",
        "invoice 100 12",
      ];
      assert.deepEqual(seen.toSorted(), expected.toSorted());
    },
  },
  ...codecs.map((compressionType) => ({
    name: `bytes, tombstones and headers survive a round trip with ${compressionType}`,
    run: (bootstrapServers: string) => roundTrip(bootstrapServers, { compressionType }),
  })),
  {
    name: "a record is redelivered after a break out of the loop",
    async run(bootstrapServers) {
      await using kafka = new Kafka({ bootstrapServers });
      const values = ["a", "b", "c"];
      await kafka.producer().send(values.map((value) => ({ topic: "left", value })));
      await using consumer = kafka.consumer({ topics: ["left"], autoOffsetReset: "earliest" });
      for await (const record of consumer) if (String(record.value) === "b") break;
      const redelivered: string[] = [];
      for await (const record of consumer.records({ until: "end" }))
        redelivered.push(String(record.value));
      assert.deepEqual(redelivered, ["b", "c"]);
    },
  },
  {
    name: "a polled consumer can be closed, and uncommitted records are redelivered",
    async run(bootstrapServers) {
      await using kafka = new Kafka({ bootstrapServers });
      await kafka.producer().send(["a", "b"].map((value) => ({ topic: "polled", value })));
      const pollOnce = async (commits: boolean): Promise<string> => {
        const options = { groupId: "polled", autoOffsetReset: "earliest" } as const;
        const consumer = kafka.consumer({ ...options, topics: ["polled"] });
        const records = await consumer.poll({ timeoutMs: 30_000 });
        if (commits) await consumer.commit(records[0]);
        // The timeout exceeds the check's limit, so the check fails if `close` waits for a poll.
        await consumer.close({ timeoutMs: 120_000 });
        return records.map(({ value }) => String(value)).join("");
      };
      assert.deepEqual(
        [await pollOnce(false), await pollOnce(true), await pollOnce(false)],
        ["ab", "ab", "b"],
      );
    },
  },
  {
    name: "the valid records of an array are written although others are rejected",
    async run(bootstrapServers) {
      await using kafka = new Kafka({ bootstrapServers });
      await kafka.admin().createTopic({ name: "partly", numPartitions: 1 });
      const records = [0, 7, 0].map((partition) => ({ topic: "partly", partition, value: "x" }));
      await assert.rejects(kafka.producer().send(records), (error: Error) => {
        const { failures } = error as Error & { failures: ReadonlyMap<number, Error> };
        assert.deepEqual([...failures.keys()], [1]);
        return true;
      });
      assert.equal((await readAll(kafka, "partly")).length, 2);
    },
  },
  ...([2, 1, 0] as const).flatMap(transactionScenarios),
  ...reportedScenarios,
  ...adminScenarios,
];

async function roundTrip(bootstrapServers: string, options: ProducerOptions): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers });
  const topic = `round-${options.compressionType}`;
  const bytes = Uint8Array.from({ length: 256 }, (_, index) => index);
  // An auto-created topic may have several partitions.
  const topicPartition = { topic, partition: 0 };
  const sent = await kafka.producer(options).send([
    { ...topicPartition, key: bytes, value: bytes, timestamp: 1_700_000_000_123 },
    {
      ...topicPartition,
      key: "주문-1",
      value: null,
      headers: [
        ["a", "1"],
        ["a", bytes],
        ["none", null],
      ],
    },
    { ...topicPartition, value: "x".repeat(100_000) },
  ]);
  assert.equal(sent.length, 3);
  const [first, second, third] = await readAll(kafka, topic);
  assert.deepEqual(first?.key, Buffer.from(bytes));
  assert.deepEqual(first?.value, Buffer.from(bytes));
  assert.equal(first?.timestamp, 1_700_000_000_123);
  assert.equal(second?.key?.toString(), "주문-1");
  assert.equal(second?.value, null);
  const headers = second?.headers.map(([name, value]) => [name, value?.toString("hex") ?? null]);
  assert.deepEqual(headers, [
    ["a", "31"],
    ["a", Buffer.from(bytes).toString("hex")],
    ["none", null],
  ]);
  assert.equal(third?.value?.length, 100_000);
}

async function readAll(kafka: Kafka, topic: string): Promise<ConsumerRecord[]> {
  await using consumer = kafka.consumer({ topics: [topic], autoOffsetReset: "earliest" });
  const records: ConsumerRecord[] = [];
  for await (const record of consumer.records({ until: "end" })) records.push(record);
  return records;
}
