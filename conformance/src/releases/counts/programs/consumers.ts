import { DEFAULT_BATCHES, JAVA_BATCHES, type Program } from "../program.ts";
import { INPUT } from "../records.ts";
import type { Testbed } from "../testbed.ts";

const OPTIONS = {
  groupId: "readers",
  topics: [INPUT],
  autoOffsetReset: "earliest",
  enableAutoCommit: true,
} as const;

/** Programs that iterate over a consumer. */
export const consumers: readonly Program[] = [
  {
    name: "consumer-backlog-40ms",
    partitionCount: 24,
    recordCount: 12_000,
    backlog: JAVA_BATCHES,
    link: { roundTripMs: 40 },
    run: (testbed) => Promise.race([readBatches(testbed), testbed.untilHandled()]),
  },
  {
    name: "consumer-moderate-link",
    partitionCount: 3,
    recordCount: 2_000,
    backlog: DEFAULT_BATCHES,
    link: { bytesPerSecond: 100_000, roundTripMs: 40 },
    run: (testbed) => Promise.race([readRecords(testbed), testbed.untilHandled()]),
  },
  {
    name: "consumer-steady-broker-restart",
    partitionCount: 6,
    recordCount: 400,
    async run(testbed) {
      await Promise.all([
        Promise.race([readRecords(testbed), testbed.untilHandled()]),
        testbed.sendSteadily(testbed.unmetered, INPUT, 50),
        testbed.untilHandled(0.3).then(() => testbed.restartBroker()),
      ]);
    },
  },
];

async function readRecords(testbed: Testbed): Promise<void> {
  for await (const { value } of testbed.kafka().consumer(OPTIONS)) await testbed.handle([value], 1);
}

async function readBatches(testbed: Testbed): Promise<void> {
  for await (const { records } of testbed.kafka().consumer(OPTIONS).batches()) {
    const values = records.map(({ value }) => value);
    await testbed.handle(values, 20);
  }
}
