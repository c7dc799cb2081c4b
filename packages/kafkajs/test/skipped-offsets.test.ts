// Goal: a running consumer that skips records by starting at the latest offset logs their offsets.
import assert from "node:assert/strict";
import { test } from "node:test";
import { logLevel, type Consumer, type ConsumerRunConfig } from "@naru/kafkajs";
import { groupId, collectInto, withTestCluster, topic, type TestCluster } from "./test-cluster.ts";

async function start(
  world: TestCluster,
  run: ConsumerRunConfig,
  { fromBeginning = false } = {},
): Promise<{ consumer: Consumer; skips: string[] }> {
  const skips: string[] = [];
  const kafka = world.newKafka({
    logLevel: logLevel.WARN,
    logCreator: () => (entry) => {
      const found = /^(\S+): .*offsets (\d+ to \d+).*fromBeginning/.exec(entry.log.message);
      if (found !== null) skips.push(`${found[1]} ${found[2]}`);
    },
  });

  const consumer = kafka.consumer({ groupId, retry: { retries: 0 }, metadataMaxAge: 15_000 });
  await consumer.subscribe({ topic, fromBeginning });
  await consumer.run(run);
  return { consumer, skips };
}

for (const remedy of ["no remedy", "autoCommit", "fromBeginning", "a commit", "a seek"]) {
  test(`a restart with ${remedy} warns only if it skips records`, () =>
    withTestCluster(async (world) => {
      let count = 0;
      const eachMessage = async (): Promise<void> => {
        if ((count += 1) === 2) throw new Error("the database is down");
      };
      const { consumer, skips } = await start(
        world,
        { eachMessage, autoCommit: remedy === "autoCommit" },
        { fromBeginning: remedy === "fromBeginning" },
      );
      const first = { topic, partition: 0, offset: "0" };
      if (remedy === "a commit") await consumer.commitOffsets([first]);
      if (remedy === "a seek") consumer.on(consumer.events.GROUP_JOIN, () => consumer.seek(first));

      await world.send("abcd");
      await world.clock.after(60_000);

      assert.deepEqual(skips, remedy === "no remedy" ? ["orders-0 1 to 3"] : []);
      assert.equal(count === 2, remedy === "no remedy");
    }));
}

test("a rebalance without commits warns of skipped records in kept and in moved partitions", () =>
  withTestCluster(async (world) => {
    const { skips } = await start(world, {
      autoCommit: false,
      eachBatchAutoResolve: false,
      eachBatch: async (payload) => void payload.pause(),
    });
    for (const partition of [0, 1, 2]) await world.send("ab", partition);
    await world.clock.after(20_000);

    await start(world, { ...collectInto([]), autoCommit: false });
    await world.clock.after(20_000);

    assert.deepEqual(skips.toSorted(), ["orders-0 0 to 1", "orders-1 0 to 1", "orders-2 0 to 1"]);
  }));

test("a new group logs once that it skips existing records, even if it restarts", () =>
  withTestCluster(async (world) => {
    await world.send("ab");
    const lines: string[] = [];
    const kafka = world.newKafka({
      logLevel: logLevel.INFO,
      logCreator: () => (entry) => void lines.push(`${entry.label} ${entry.log.message}`),
    });
    const consumer = kafka.consumer({ groupId });
    await consumer.subscribe({ topic });

    for (let runCount = 0; runCount < 2; runCount += 1) {
      await consumer.run({ ...collectInto([]), autoCommit: false });
      await world.clock.after(2_000);
      await consumer.stop();
    }

    const hints = lines.filter((line) => line.includes("reset-offsets"));
    assert.equal(hints.length, 1);
    assert.match(hints[0]!, /^INFO Group billing .* orders-0, so .* --topic orders --to earliest/);
  }));
