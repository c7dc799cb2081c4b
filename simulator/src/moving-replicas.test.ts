import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import type { Clock } from "@naru/runtime";
import { startCluster, type Cluster } from "@naru/testing";

const ORDERS = { topic: "orders", partition: 0 };
const RATE = 20_000;
/** Makes a batch of about 10,000 bytes, including its header. */
const VALUE = "x".repeat(9_930);

interface Scene {
  readonly cluster: Cluster;
  readonly kafka: Kafka;
  readonly clock: Clock;
}

/**
 * Runs a test on three brokers with min.insync.replicas=2. The replicas start with ten seconds'
 * worth of data at RATE.
 */
async function withOrders(
  replicas: readonly number[],
  play: (scene: Scene) => Promise<void>,
): Promise<void> {
  await using cluster = await startCluster({ time: "virtual", seed: 3 });
  await cluster.createTopic("orders", { replicasAssignments: [replicas] });
  const runtime = cluster.runtime("shop");
  await cluster.run(async () => {
    await using kafka = new Kafka({ bootstrapServers: cluster.bootstrapServers, runtime });
    await write(kafka, 20);
    await play({ cluster, kafka, clock: runtime.clock });
  });
}

async function write(kafka: Kafka, count: number): Promise<void> {
  await using producer = kafka.producer();
  for (let sent = 0; sent < count; sent += 1) await producer.send({ ...ORDERS, value: VALUE });
}

async function throttle(
  { kafka }: Scene,
  side: string,
  rate: number,
  replicas = "*",
): Promise<void> {
  await kafka.admin().incrementalAlterConfigs([
    { type: "broker", name: "", set: { [`${side}.replication.throttled.rate`]: String(rate) } },
    {
      type: "topic",
      name: "orders",
      set: { [`${side}.replication.throttled.replicas`]: replicas },
    },
  ]);
}

function move({ kafka }: Scene, targetReplicas: readonly number[] | null): Promise<void> {
  return kafka.admin().alterPartitionReassignments([{ ...ORDERS, targetReplicas }]);
}

/** Returns the virtual seconds until no reassignment is in progress, at most 60. */
async function secondsOfMove({ kafka, clock }: Scene): Promise<number> {
  let seconds = 0;
  for (
    ;
    seconds < 60 && (await kafka.admin().listPartitionReassignments()).length > 0;
    seconds += 1
  ) {
    await clock.after(1_000);
  }
  return seconds;
}

for (const [side, listed] of [
  ["leader", "0:1"],
  ["follower", "0:2"],
] as const) {
  test(`the ${side} throttle limits the rate of only the listed replicas`, slow, () =>
    withOrders([1], async (scene) => {
      await throttle(scene, side, RATE, listed);
      await move(scene, [2]);
      const seconds = await secondsOfMove(scene);
      assert.ok(seconds >= 9 && seconds <= 11, `${seconds} s`);
      await move(scene, [3]);
      assert.ok((await secondsOfMove(scene)) <= 2);
      assert.equal((await scene.cluster.values("orders")).length, 20);
    }),
  );

  test(
    `the ${side} throttle does not affect in-sync replicas, and can be raised during a reassignment`,
    slow,
    () =>
      withOrders([1, 2], async (scene) => {
        await throttle(scene, side, 1);
        await move(scene, [1, 2, 3]);
        await write(scene.kafka, 20);
        assert.deepEqual(
          (await scene.kafka.admin().describeTopic("orders")).partitions[0]?.isr,
          [1, 2],
        );
        await throttle(scene, side, 100 * RATE);
        assert.ok((await secondsOfMove(scene)) <= 2);
      }),
  );
}

test("a single replica accepts acks=all during a reassignment, and cancelling deletes the new logs", () =>
  withOrders([1], async (scene) => {
    await throttle(scene, "leader", 1);
    await move(scene, [1, 2, 3]);
    await write(scene.kafka, 1);
    await move(scene, null);
    await scene.clock.after(1_000);
    const brokers = await scene.kafka.admin().describeLogDirs([1, 2, 3]);
    assert.deepEqual(
      brokers.map(({ logDirs }) => logDirs[0]?.replicas.length),
      [1, 0, 0],
    );
  }));

test("deleted records do not reappear on a new leader or a new replica", () =>
  withOrders([1, 2], async (scene) => {
    // The new log start offset is inside this batch (KAFKA-6975).
    await scene.kafka.producer().send(["a", "b"].map((value) => ({ ...ORDERS, value })));
    await scene.kafka.admin().deleteRecords([{ ...ORDERS, beforeOffset: 21 }]);
    await scene.cluster.brokers[0]!.kill();
    await move(scene, [3]);
    assert.ok((await secondsOfMove(scene)) <= 2);
    assert.deepEqual(await scene.cluster.values("orders"), ["b"]);
  }));
