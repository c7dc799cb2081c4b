import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { startCluster, type Cluster } from "./index.ts";

async function withShop(
  run: (cluster: Cluster, order: (value: string) => Promise<number>) => Promise<void>,
): Promise<void> {
  const cluster = await startCluster({ time: "virtual", seed: 3 });
  await cluster.createTopic("orders", { numPartitions: 1 });
  const runtime = cluster.runtime("shop");
  const { bootstrapServers } = cluster;
  const kafka = new Kafka({ bootstrapServers, runtime, logger: silentLogger });
  const producer = kafka.producer();
  await run(cluster, async (value) => {
    const fromMs = runtime.clock.monotonicMs();
    await cluster.run(producer.send({ topic: "orders", value }));
    return runtime.clock.monotonicMs() - fromMs;
  });
  await cluster.run(kafka.close());
  await cluster.close();
}

test("acks=all waits for a slow disk, until the cluster is healed", () =>
  withShop(async (cluster, order) => {
    await order("a pen");
    const leader = await cluster.leader("orders", 0);
    leader.disk.slow(2_000);
    assert.ok((await order("a book")) >= 2_000);
    await cluster.heal();
    assert.ok((await order("a lamp")) < 500);
  }));

test("writes continue while a follower's disk is full, and the follower rejoins the ISR after heal", () =>
  withShop(async (cluster, order) => {
    const leader = await cluster.leader("orders", 0);
    const follower = cluster.brokers.find((each) => each !== leader)!;
    follower.disk.fill();
    await order("a pen");
    assert.deepEqual(await cluster.values("orders"), ["a pen"]);
    await cluster.heal();
    await cluster.until((state) => state.topic("orders").isInSync, { timeoutMs: 60_000 });
  }));
