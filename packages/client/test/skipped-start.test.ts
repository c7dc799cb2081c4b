// Goal: a new group that skips existing records logs one line, and no other consumer does.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Consumer, ConsumerOptions, Kafka } from "@naru/client";
import { clientOn, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { silentLogger } from "@naru/runtime";

interface Scenario {
  readonly options?: ConsumerOptions;
  /** Runs after partitions 0 and 1 have received two records each. */
  readonly prepare?: (kafka: Kafka) => Promise<unknown>;
  readonly onAssigned?: (consumer: Consumer) => Promise<unknown>;
  readonly runMs?: number;
}

/** Runs a consumer of three partitions, and returns its lines about skipped records. */
async function hintsOf({ options, prepare, onAssigned, runMs }: Scenario): Promise<string[]> {
  const lines: string[] = [];

  await withSimulatedBroker(3, async (sim, kafka) => {
    const records = [0, 0, 1, 1].map((partition) => ({ topic: "t", partition, value: "x" }));
    await kafka.producer().send(records);
    await prepare?.(kafka);

    const logger = { ...silentLogger, info: (line: string) => void lines.push(line) };
    await using app = clientOn(sim.node("app"), logger);
    const consumer = app.consumer({ groupId: "g", topics: ["t"], ...options });
    while (consumer.assignment().length === 0) await consumer.poll({ timeoutMs: 50 });

    await consumer.poll({ timeoutMs: 100 });
    await onAssigned?.(consumer);
    await consumer.poll({ timeoutMs: 100 });
    await sim.clock.after(runMs ?? 5_000);
  });

  return lines.filter((line) => line.includes("reset-offsets"));
}

test("a new group logs one line for all partitions, with the command that resets it", async () => {
  const hints = await hintsOf({ options: { groupId: "Bob's app" } });

  assert.equal(hints.length, 1);
  assert.match(hints[0]!, /^Group Bob's app has no committed offset for partition t-0 and 1 more,/);
  assert.match(
    hints[0]!,
    /naru group reset-offsets 'Bob'\\''s app' --topic t --to earliest --bootstrap-server \S+$/,
  );
});

test("a consumer that closes right after its start still logs the line", async () => {
  assert.equal((await hintsOf({ runMs: 0 })).length, 1);
});

const both = (offset: number): { topic: string; partition: number; offset: number }[] =>
  [0, 1].map((partition) => ({ topic: "t", partition, offset }));

const silentScenarios: Record<string, Scenario> = {
  "has no group": { options: { groupId: null } },
  "starts at the earliest offset": { options: { autoOffsetReset: "earliest" } },
  "starts by duration": { options: { autoOffsetReset: "by_duration:PT0S" } },
  "has committed offsets": {
    prepare: (kafka) => kafka.admin().alterConsumerGroupOffsets("g", both(2)),
  },
  "finds that all records were deleted": {
    prepare: (kafka) =>
      kafka.admin().deleteRecords(both(2).map((each) => ({ ...each, beforeOffset: 2 }))),
  },
  "seeks to its stored offsets at the end": {
    onAssigned: async (consumer) => both(2).map((each) => consumer.seek(each)),
  },
  "seeks back": { onAssigned: async (consumer) => both(0).map((each) => consumer.seek(each)) },
};

for (const [name, scenario] of Object.entries(silentScenarios)) {
  test(`a consumer that ${name} logs no skipped records`, async () => {
    assert.deepEqual(await hintsOf(scenario), []);
  });
}
