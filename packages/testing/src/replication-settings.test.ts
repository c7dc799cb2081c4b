import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { withShop, type Shop } from "./shop.fixture.ts";

const ORDERS = { topic: "orders", partition: 0 };

test("default.replication.factor applies to auto-created topics", () =>
  withShop({ config: { "default.replication.factor": 2 } }, async ({ kafka }) => {
    await kafka.producer().send({ topic: "new", value: "first" });
    const { partitions } = await kafka.admin().describeTopic("new");
    assert.equal(new Set(partitions[0]!.replicas).size, 2);
    await assert.rejects(
      kafka.admin().createTopic({ name: "wide", replicationFactor: 4 }),
      /The target replication factor of 4 cannot be reached because only 3 broker/,
    );
  }));

/** Leaves broker 3, which lacks an acknowledged record, as the only running broker. */
async function onlyStaleReplica({ cluster, order, untilLedBy }: Shop): Promise<void> {
  await order("on all");
  await cluster.brokers[2]!.kill();
  await order("on two");
  for (const broker of cluster.brokers.slice(0, 2)) await broker.kill();
  await cluster.brokers[2]!.start();
  await cluster.advance(20_000);
  await untilLedBy(undefined);
}

test("without unclean leader election, a partition waits for a replica with all records", () =>
  withShop({}, async (shop) => {
    await onlyStaleReplica(shop);
    await shop.cluster.brokers[1]!.start();
    assert.deepEqual(await shop.cluster.values("orders"), ["on all", "on two"]);
  }));

test("enabling unclean leader election after the failure elects the stale replica and loses records", () =>
  withShop({ config: { "unclean.leader.election.interval.ms": 1_000 } }, async (shop) => {
    await onlyStaleReplica(shop);
    const set = { "unclean.leader.election.enable": "true" };
    await shop.kafka.admin().incrementalAlterConfigs([{ type: "topic", name: "orders", set }]);
    await shop.untilLedBy(3);
    await shop.cluster.heal();
    await shop.untilInSync(3);
    assert.deepEqual(await shop.cluster.values("orders"), ["on all"]);
  }));

for (const [flush, leader] of [
  ["disk", 2],
  ["page-cache", undefined],
] as const) {
  test(`with naru.acks.all.flush=${flush} a killed broker ${leader === undefined ? "is no longer" : "stays"} eligible to lead`, () =>
    withShop({ config: { "naru.acks.all.flush": flush } }, async ({ cluster, untilLedBy }) => {
      for (const broker of cluster.brokers.toReversed()) {
        await broker.kill();
        await cluster.advance(1_000);
      }
      await cluster.brokers[1]!.start();
      await cluster.advance(1_000);
      await untilLedBy(leader);
    }));
}

test("a broker that started on a full disk stays eligible after space has been freed", () =>
  withShop({}, async ({ cluster, untilInSync, untilLedBy }) => {
    const second = cluster.brokers[1]!;
    await second.stop();
    second.disk.fill();
    await second.start();
    await cluster.heal();
    await untilInSync(3);
    for (const broker of cluster.brokers.toReversed()) {
      await broker.kill();
      await cluster.advance(2_000);
    }
    await second.start();
    await untilLedBy(2);
  }));

test("no record is lost when one of three racks loses power under load", slow, () =>
  withShop({ brokers: 6, racks: ["a", "b", "c"] }, async ({ cluster, kafka }) => {
    await cluster.createTopic("flights", { numPartitions: 12 });
    const { partitions } = await kafka.admin().describeTopic("flights");
    for (const { replicas } of partitions)
      assert.equal(new Set(replicas.map((id) => id % 3)).size, 3);
    const producer = kafka.producer();
    const sends = [];
    for (let number = 0; number < 120; number += 1) {
      sends.push(producer.send({ topic: "flights", partition: number % 12, value: `${number}` }));
      if (number === 60) for (const index of [0, 3]) await cluster.brokers[index]!.losePower();
      await cluster.advance(5);
    }
    await Promise.all(sends);
    const numbers = (await cluster.values("flights")).map(Number).toSorted((a, b) => a - b);
    assert.deepEqual(numbers, [...sends.keys()]);
  }),
);

test("a new leader acknowledges without waiting for its followers' long polls", () =>
  withShop(
    { config: { "replica.fetch.wait.max.ms": 20_000, "replica.fetch.backoff.ms": 20_000 } },
    async ({ cluster, order }) => {
      await cluster.createTopic("idle", { replicasAssignments: [[2, 3, 1]] });
      await order("pen");
      await cluster.advance(1_000);
      await cluster.brokers[0]!.kill();
      assert.notEqual(await Promise.race([order("book"), cluster.advance(1_000)]), undefined);
    },
  ));

test("a new leader never reports an end offset below that of its predecessor", () =>
  withShop({}, async ({ cluster, kafka, order, untilLedBy }) => {
    cluster.disconnect([2], [3]);
    await order("book");
    await cluster.brokers[0]!.kill();
    await untilLedBy(2);
    const asking = kafka.admin().listOffsets([ORDERS]);
    await cluster.advance(3_000);
    await cluster.heal();
    assert.equal((await asking)[0]?.offset, 1);
  }));

test("with ELR, min.insync.replicas cannot be set per broker", () =>
  withShop({}, async ({ kafka }) => {
    const alteration = { type: "broker", name: "1", set: { "min.insync.replicas": "1" } } as const;
    await assert.rejects(
      kafka.admin().incrementalAlterConfigs([alteration]),
      /while ELR is enabled/,
    );
  }));
