import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { numbers, shareBrokerSettings, ShareQueue, take } from "@naru/harness/share-queue";
import { sample, slow } from "@naru/harness/test-size";
import { silentLogger } from "@naru/runtime";
import { startCluster, type Cluster, type ClusterOptions } from "@naru/testing";
import {
  createQueue,
  createsTopic,
  deadLetters,
  deadLetterScenarios,
  DLQ_ENABLE_KEY,
  deadLetterLine,
  reject,
  DLQ_TOPIC_KEY,
} from "./dead-letter-scenarios.ts";

interface World {
  readonly queue: ShareQueue;
  readonly cluster: Cluster;
  readonly logged: string[];
}

async function inCluster(options: ClusterOptions, run: (world: World) => Promise<void>) {
  const logged: string[] = [];
  const log = (line: string): void => void logged.push(line);
  await using cluster = await startCluster({
    brokers: 1,
    seed: 1,
    time: "virtual",
    logger: { ...silentLogger, warn: log, error: log },
    ...options,
    config: { ...shareBrokerSettings, "offsets.topic.num.partitions": 1, ...options.config },
  });
  await cluster.run(async () => {
    const runtime = cluster.runtime("client");
    const kafka = new Kafka({ ...cluster.clientOptions(), runtime, logger: silentLogger });
    await using queue = new ShareQueue("jobs", kafka);
    await setLevel(queue, 2, "upgrade");
    await run({ queue, cluster, logged });
  });
}

function setLevel({ kafka }: ShareQueue, level: number, type: "upgrade" | "safe-downgrade") {
  return kafka.admin().updateFeatures([{ name: "share.version", level, type }]);
}

/** Creates the queue on all three brokers, and its dead-letter topic on one of the followers. */
async function withRemoteTopic({ queue, cluster }: World, values: readonly string[]) {
  await createQueue(queue, values, { topic: { name: "dlq.unused" } });
  const source = await cluster.leader("jobs", 0);
  const target = cluster.brokers.find((each) => each !== source)!;
  const admin = queue.kafka.admin();
  const configs = { [DLQ_ENABLE_KEY]: "true" };
  await admin.createTopic({ name: "dlq.jobs", replicasAssignments: [[target.id]], configs });
  const set = { [DLQ_TOPIC_KEY]: "dlq.jobs" };
  await admin.incrementalAlterConfigs([{ type: "group", name: "jobs", set }]);
  return { source, target };
}

const threeBrokers = { brokers: 3, config: { "default.replication.factor": 3 } };

for (const [name, run] of Object.entries(deadLetterScenarios)) {
  test(name, () => inCluster({}, ({ queue }) => run(queue)));
}

test("the topic is created if the brokers allow it", () =>
  inCluster({}, ({ queue }) => createsTopic(queue)));

test("below share.version 2, no dead letter is written, and dead-letter configs are listed only if set", () =>
  inCluster({}, async ({ queue, logged }) => {
    await setLevel(queue, 1, "safe-downgrade");
    await createQueue(queue, ["a"]);
    await reject(queue, 1);
    await queue.untilDrained();
    assert.deepEqual(await deadLetters(queue), []);
    assert.match(logged.join("\n"), /naru feature upgrade share\.version=2/);
    const described = await queue.kafka
      .admin()
      .describeConfigs(["jobs", "dlq.jobs"].map((name) => ({ type: "topic", name })));
    assert.deepEqual(
      described.map(({ entries }) => entries.has(DLQ_ENABLE_KEY)),
      [false, true],
    );
  }));

test(
  "a misconfigured dead-letter topic is logged with the affected offsets and the fix",
  slow,
  () =>
    inCluster({}, async ({ queue, logged }) => {
      await createQueue(queue, ["a", "b"], { topic: { configs: {} } });
      await reject(queue, 2);
      await queue.untilDrained();
      assert.match(
        logged.join("\n"),
        /without a dead letter in jobs-0, offsets 0-1.*group.enable=/,
      );
    }),
);

test("a compacted dead-letter topic receives only the records that have a key", () =>
  inCluster({}, async ({ queue }) => {
    const configs = { [DLQ_ENABLE_KEY]: "true", "cleanup.policy": "compact" };
    await createQueue(queue, [], { topic: { configs } });
    await using producer = queue.kafka.producer();
    await producer.send(["a", null, "c"].map((key) => ({ topic: "jobs", key, value: "v" })));
    await reject(queue, 3);
    await queue.untilDrained();
    assert.deepEqual(await deadLetters(queue), [
      deadLetterLine(queue, "0 a=v"),
      deadLetterLine(queue, "0 c=v", { offset: 2 }),
    ]);
  }));

test("dead letters reach another broker with authentication and ACLs enabled", slow, () =>
  inCluster({ ...threeBrokers, security: { users: { app: "secret" } } }, async (world) => {
    await withRemoteTopic(world, ["a"]);
    await reject(world.queue, 1);
    await world.queue.untilDrained();
    assert.deepEqual(await deadLetters(world.queue), [deadLetterLine(world.queue, "0 null=a")]);
  }),
);

test(
  "dead letters are written once their topic's leader restarts, even after the last member has left",
  slow,
  () =>
    inCluster(threeBrokers, async (world) => {
      const { queue } = world;
      const { target } = await withRemoteTopic(world, ["a"]);
      const consumer = queue.explicitConsumer();
      const records = await take(consumer, 1);
      await target.stop();
      await consumer.reject(records);
      await consumer.close();
      await queue.sleep(60_000);
      await target.start();
      await queue.untilDrained();
      assert.deepEqual(await deadLetters(queue), [deadLetterLine(queue, "0 null=a")]);
    }),
);

for (const how of ["stop", "kill"] as const) {
  test(
    `after a ${how}, the next leader writes pending dead letters despite a downgrade to share.version 1`,
    slow,
    () =>
      inCluster(threeBrokers, async (world) => {
        const { queue, cluster } = world;
        const { source } = await withRemoteTopic(world, ["a"]);
        const fault = cluster.failNext({
          api: "Produce",
          topic: "dlq.jobs",
          error: "NOT_ENOUGH_REPLICAS",
          times: Infinity,
        });
        await reject(queue, 1);
        await queue.until(() => fault.count > 0);
        await setLevel(queue, 1, "safe-downgrade");
        await source[how]();
        fault.clear();
        assert.deepEqual(await deadLetters(queue), []);
        const redelivered = queue.consumer().poll({ timeoutMs: 60_000 });
        assert.deepEqual(await redelivered, []);
        await queue.untilDrained();
        assert.deepEqual(await deadLetters(queue), [deadLetterLine(queue, "0 null=a")]);
      }),
  );
}

// The delays cover the points before, during and after the write of the dead letters.
test("a power loss after a confirmed reject loses no dead letter", async () => {
  for (const delayMs of sample([0, 1, 2, 3, 4, 6, 9])) {
    await inCluster({ seed: delayMs }, async ({ queue, cluster }) => {
      await createQueue(queue, numbers(3));
      const [broker] = cluster.brokers;
      broker!.disk.slow(2);
      const consumer = queue.explicitConsumer({ shareAcquireMode: "batch_optimized" });
      await consumer.reject(await take(consumer, 3));
      await queue.sleep(delayMs);
      await broker!.losePower();
      await broker!.start();
      assert.deepEqual(await consumer.poll({ timeoutMs: 20_000 }), []);
      await queue.untilDrained();
      assert.equal(new Set(await deadLetters(queue)).size, 3, `after ${delayMs} ms`);
    });
  }
});
