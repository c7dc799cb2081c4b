import assert from "node:assert/strict";
import { test } from "node:test";
import { StaleBroker, THREE_BROKERS } from "@naru/harness/simulation/stale-broker";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { startCluster } from "@naru/testing";
import { topic } from "@naru/client";
import { exactlyOnce, input, output, text } from "./test-cluster.ts";

/** Runs a test in which broker 1 leads only `stateTopic`, and returns the committed output. */
async function outputOf(
  stateTopic: string,
  define: (builder: StreamsBuilder) => void,
  program: (stale: StaleBroker, runInstance: (name: string) => Promise<void>) => Promise<void>,
): Promise<string[]> {
  await using cluster = await startCluster(THREE_BROKERS);
  const stale = new StaleBroker(cluster);

  const runInstance = async (name: string): Promise<void> => {
    const builder = new StreamsBuilder();
    define(builder);
    await using kafka = stale.connect(name);
    const options = { applicationId: "app", stateDir: `/${name}`, ...exactlyOnce };
    const streams = new KafkaStreams(kafka, builder, options);
    await streams.start();
    await stale.wait(5_000);
    await streams.close();
  };

  await cluster.run(async () => {
    await stale.placeCoordinators(2);
    await stale.createTopic(stateTopic, 1, { "cleanup.policy": "compact" });
    for (const { name } of [input, output]) await stale.createTopic(name, 2);
    await program(stale, runInstance);
  });

  assert.deepEqual(stale.warnings, []);
  await cluster.heal();
  return await cluster.values(output.name);
}

test("a store is restored to the end of the current leader's changelog", async () => {
  const counts = await outputOf(
    "app-counts-changelog",
    (builder) =>
      builder
        .stream(input)
        .groupByKey()
        .count({ store: "counts" })
        .toStream()
        .mapValues(String)
        .to(output),
    async (stale, runInstance) => {
      for (const name of ["first", "second", "third"]) {
        await stale.send(input.name, "a");
        await runInstance(name);
        if (name === "first") await stale.isolate();
      }
    },
  );

  assert.deepEqual(counts, ["1", "2", "3"]);
});

test("a global table has the records of the current leader before the first join", async () => {
  const joined = await outputOf(
    "prices",
    (builder) =>
      builder
        .stream(input)
        .join(
          builder.globalTable(topic("prices", text)),
          (key) => key,
          (_, price) => price,
        )
        .to(output),
    async (stale, runInstance) => {
      await stale.send("prices", "a");
      await stale.isolate();
      await stale.send("prices", "b");
      await stale.send(input.name, "ab");
      await runInstance("first");
    },
  );

  assert.deepEqual(joined, ["a", "b"]);
});
