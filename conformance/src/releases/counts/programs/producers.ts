import type { Program } from "../program.ts";
import { OUTPUT } from "../records.ts";
import type { Testbed } from "../testbed.ts";

/** Programs that only write. */
export const producers: readonly Program[] = [
  {
    name: "producer-burst",
    partitionCount: 12,
    recordCount: 5_000,
    hasOutput: true,
    run: sendBurst,
  },
  {
    name: "producer-slow-link",
    partitionCount: 1,
    recordCount: 500,
    hasOutput: true,
    link: { bytesPerSecond: 8_000 },
    run: sendBurst,
  },
  {
    name: "producer-slow-link-6-partitions",
    partitionCount: 6,
    recordCount: 2_000,
    hasOutput: true,
    link: { bytesPerSecond: 25_000 },
    run: sendBurst,
  },
  {
    name: "producer-moderate-link",
    partitionCount: 6,
    recordCount: 5_000,
    hasOutput: true,
    link: { bytesPerSecond: 100_000, roundTripMs: 40 },
    allowances: {
      requests: {
        max: 70,
        reason: "Five requests in flight must cross the link well within request.timeout.ms.",
      },
    },
    run: sendBurst,
  },
  {
    name: "producer-bulk-40ms",
    partitionCount: 1,
    recordCount: 20_000,
    hasOutput: true,
    link: { roundTripMs: 40 },
    async run(testbed) {
      await testbed.kafka().producer().sendAll(testbed.records(OUTPUT));
    },
  },
  {
    name: "producer-awaited-bulk-40ms",
    partitionCount: 1,
    recordCount: 10_000,
    hasOutput: true,
    allowances: {
      requests: {
        max: 70,
        reason: "A backlog starts with small batches, which also cross a slow link in time.",
      },
    },
    link: { roundTripMs: 40 },
    async run(testbed) {
      const producer = testbed.kafka().producer();
      const records = testbed.records(OUTPUT);
      while (records.length > 0) await producer.send(records.splice(0, 500));
    },
  },
  {
    name: "producer-one-by-one",
    partitionCount: 3,
    recordCount: 200,
    hasOutput: true,
    async run(testbed) {
      const producer = testbed.kafka().producer();
      for (const record of testbed.records(OUTPUT)) await producer.send(record);
    },
  },
  {
    name: "producer-steady-broker-restart",
    partitionCount: 6,
    recordCount: 600,
    hasOutput: true,
    async run(testbed) {
      const restart = testbed.sleep(5_000).then(() => testbed.restartBroker());
      await Promise.all([testbed.sendSteadily(testbed.kafka(), OUTPUT, 25), restart]);
    },
  },
  {
    name: "producer-transactional",
    partitionCount: 3,
    recordCount: 1_000,
    hasOutput: true,
    link: { roundTripMs: 10 },
    async run(testbed) {
      const producer = testbed.kafka().producer({ transactionalId: "billing" });
      const records = testbed.records(OUTPUT);
      while (records.length > 0) await producer.transaction((tx) => tx.send(records.splice(0, 20)));
    },
  },
];

async function sendBurst(testbed: Testbed): Promise<void> {
  const producer = testbed.kafka().producer();
  await Promise.all(testbed.records(OUTPUT).map((record) => producer.send(record)));
}
