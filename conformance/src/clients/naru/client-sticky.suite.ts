import assert from "node:assert/strict";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { olderKafkaVersion } from "@naru/harness/apache-kafka/installation";
import { olderApacheKafka } from "@naru/harness/prerequisites";
import { WireConnection } from "@naru/harness/wire/connection";
import {
  batchesOf,
  NEVER,
  RECORD_COUNT,
  sendWithJava,
  sendWithNaru,
  type SendPlan,
  type SentBatch,
} from "./partition-distribution.ts";
import type { Suite } from "../../runner/suite.ts";

const PARTITION_COUNT = 3;
/** Relative tolerance for the records per partition and the batch count, which are both random. */
const TOLERANCE = 0.1;

const sendPlans: Readonly<Record<string, SendPlan>> = {
  "sticky, without keys": { partitioner: "sticky", flushEvery: NEVER, keyEvery: NEVER },
  "sticky, with some keys": { partitioner: "sticky", flushEvery: 5, keyEvery: 3 },
  "uniformSticky, batches fill up": {
    partitioner: "uniformSticky",
    flushEvery: NEVER,
    keyEvery: 3,
  },
  "uniformSticky, batches are flushed": {
    partitioner: "uniformSticky",
    flushEvery: 5,
    keyEvery: 3,
  },
};

/**
 * Compares `sticky` and `uniformSticky` with the Java partitioners that Apache Kafka 4.0 removed.
 */
export const clientSticky: Suite = {
  name: "client-sticky",
  about: `sticky and uniformSticky fill batches and partitions as in Apache Kafka ${olderKafkaVersion}`,
  targets: ["naru"],
  needs: [olderApacheKafka],
  async run({ check }) {
    // In-memory storage avoids disk waits on thousands of flushes. Retention is disabled because
    // the records have 1970 timestamps and would be deleted by the first retention check, after 30
    // s.
    await using broker = await startBroker({ memory: true, config: { "log.retention.ms": -1 } });
    const server = broker.bootstrapServers;
    const { hostname: host, port } = new URL(`kafka://${server}`);
    await using kafka = new Kafka({ bootstrapServers: server });
    for (const [index, [name, plan]] of Object.entries(sendPlans).entries()) {
      await check(name, async () => {
        const names = [`java-${index}`, `ours-${index}`] as const;
        const topics = names.map((topic) => ({ name: topic, numPartitions: PARTITION_COUNT }));
        await kafka.admin().createTopics(topics);
        await sendWithJava(server, names[0], plan);
        await sendWithNaru(kafka, names[1], plan);
        using connection = await WireConnection.open({ host, port: Number(port) });
        const expected = await batchesOf(connection, names[0], PARTITION_COUNT);
        const actual = await batchesOf(connection, names[1], PARTITION_COUNT);
        const comparesPartitions = plan.partitioner === "sticky" && plan.keyEvery !== NEVER;
        for (const batches of [expected, actual]) {
          assertEvenDistribution(batches);
          if (!comparesPartitions) assertConsecutiveBatches(batches);
        }
        assertNear(actual.length, expected.length);
      });
    }
  },
};

/** Asserts that each batch holds consecutive records, and that the next uses another partition. */
function assertConsecutiveBatches(batches: readonly SentBatch[]): void {
  for (const [index, { partition, firstValue, recordCount }] of batches.slice(0, -1).entries()) {
    const next = batches[index + 1]!;
    assert.equal(next.firstValue, firstValue + recordCount);
    assert.notEqual(next.partition, partition);
  }
}

/** Asserts that no record is missing and that the partitions have similar record counts. */
function assertEvenDistribution(batches: readonly SentBatch[]): void {
  const counts = Array.from({ length: PARTITION_COUNT }, () => 0);
  for (const { partition, recordCount } of batches) counts[partition]! += recordCount;
  assert.equal(
    counts.reduce((sum, count) => sum + count),
    RECORD_COUNT,
  );
  for (const count of counts) assertNear(count, RECORD_COUNT / PARTITION_COUNT);
}

function assertNear(found: number, expected: number): void {
  const text = `found ${found}, expected ${expected} within ${TOLERANCE * 100} %`;
  assert.ok(Math.abs(found - expected) <= expected * TOLERANCE, text);
}
