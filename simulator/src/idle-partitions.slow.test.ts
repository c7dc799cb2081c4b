// Counts how often the leader's fetch sessions and the follower's fetcher visit partitions.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { startCluster } from "@naru/testing";
import { Partition } from "../../packages/broker/src/partition/partition.ts";
import { plant } from "./plant.fixture.ts";

const RECORDS = 20;
const HOUR_MS = 3_600_000;
/** Postpones the periodic tasks that visit every partition. */
const config = {
  "replica.high.watermark.checkpoint.interval.ms": HOUR_MS,
  "replica.lag.time.max.ms": HOUR_MS,
};

/** Sends records to partition 0, while a consumer and a follower fetch every partition. */
async function visitsWith(partitionCount: number, visits: Map<string, number>) {
  await using cluster = await startCluster({ time: "virtual", seed: 1, brokers: 2, config });
  const replicasAssignments = Array.from({ length: partitionCount }, () => [1, 2]);
  await cluster.createTopic("orders", { replicasAssignments });

  return await cluster.run(async () => {
    const runtime = cluster.runtime("shop");
    const { bootstrapServers } = cluster;
    await using kafka = new Kafka({ bootstrapServers, runtime, logger: silentLogger });
    const producer = kafka.producer();
    const consumer = kafka.consumer({ autoOffsetReset: "earliest" });
    await consumer.assign(
      replicasAssignments.map((_, partition) => ({ topic: "orders", partition })),
    );
    const records = consumer.records()[Symbol.asyncIterator]();
    const sendRecords = async () => {
      for (let count = 0; count < RECORDS; count += 1) {
        await Promise.all([
          producer.send({ topic: "orders", partition: 0, value: "x" }),
          records.next(),
        ]);
        await runtime.clock.after(200);
      }
    };

    await sendRecords();
    visits.clear();
    await sendRecords();
    return Object.fromEntries(visits);
  });
}

test("a fetch does the same work with 2,000 partitions as with 20", async (t) => {
  const visits = new Map<string, number>();
  for (const name of [
    "read",
    "addWaiter",
    "onFollowerFetch",
    "meetsFlushPolicy",
    "isFollowerInSync",
  ] as const) {
    plant(t, [Partition.prototype, name], (_partition, original) => {
      visits.set(name, (visits.get(name) ?? 0) + 1);
      return original;
    });
  }

  const few = await visitsWith(20, visits);
  const many = await visitsWith(2_000, visits);

  assert.equal(Object.keys(few).length, 5);
  assert.deepEqual(many, few);
});
