// Runs in virtual time. The conformance suite "client-share" runs the scenarios on Apache Kafka.
import assert from "node:assert/strict";
import { test } from "node:test";
import { onShareCluster } from "./share-cluster.ts";
import { formatDeliveries, numbers, take } from "@naru/harness/share-queue";
import { sample, slow } from "@naru/harness/test-size";
import { shareScenarios } from "./share-scenarios.ts";

for (const [name, run] of Object.entries(shareScenarios)) test(name, () => onShareCluster(1, run));

test("slow members share one producer batch evenly", slow, () =>
  onShareCluster(1, async (queue) => {
    await queue.create([]);
    const consumers = numbers(20).map(() => queue.consumer());
    const loops = consumers.map(async (consumer) => {
      for await (const _ of consumer) await queue.sleep(500);
    });
    await queue.until(() => consumers.every((each) => each.assignment().length === 1));
    await queue.send(numbers(100));
    await queue.untilDrained();
    await Promise.all([...consumers.map((each) => each.close()), ...loops]);
    for (const each of consumers) assert.equal(each.metrics()["records-consumed-total"], 5);
  }),
);

// Covers the scenario of KAFKA-18016.
test("an acknowledgement that is made during a fetch is sent after it", () =>
  onShareCluster(1, async (queue) => {
    await queue.create(["a", "b"]);
    const consumer = queue.explicitConsumer();
    const [a, b] = await take(consumer, 2);
    const first = [consumer.accept(a!), consumer.poll()];
    await queue.sleep(20);
    await Promise.all([...first, consumer.accept(b!)]);
    await queue.untilDrained();
  }));

// Covers the scenarios of KAFKA-18164, KAFKA-19485 and KAFKA-20330.
test("a broker restart fails the acknowledgements of the old session, and consumption resumes", () =>
  onShareCluster(1, async (queue, cluster) => {
    await queue.create(["a", "b"]);
    const consumer = queue.explicitConsumer({ shareAcquireMode: "batch_optimized" });
    const old = await take(consumer, 1);
    await cluster.brokers[0]!.kill();
    await cluster.brokers[0]!.start();
    const again = await take(consumer, 2);
    assert.deepEqual(
      again.map(({ offset }) => offset),
      [0, 1],
    );
    await assert.rejects(consumer.accept(old), { code: "CONNECTION_FAILED" });
    await consumer.accept(again);
    await queue.untilDrained();
  }));

// Covers the scenario of KAFKA-18769.
test("a new leader redelivers the records that were locked at the old one", () =>
  onShareCluster(3, async (queue, cluster) => {
    await queue.create(["a", "b"]);
    const consumer = queue.explicitConsumer();
    const [a, b] = await take(consumer, 2);
    await consumer.accept(a!);
    const { id } = await cluster.leader("jobs", 0);
    const replicas = cluster.brokers.map((each) => each.id).filter((each) => each !== id);
    await queue.kafka
      .admin()
      .alterPartitionReassignments([{ topic: "jobs", partition: 0, targetReplicas: replicas }]);
    await queue.until(async () => (await cluster.leader("jobs", 0)).id !== id);
    await assert.rejects(consumer.accept(b!), { code: "NOT_LEADER_OR_FOLLOWER" });
    assert.equal(formatDeliveries(await take(consumer, 1)), "b#1");
  }));

test("a member rejoins after an outage that outlasts its session", () =>
  onShareCluster(1, async (queue, cluster) => {
    await queue.create(["a"]);
    const consumer = queue.explicitConsumer();
    const records = await take(consumer, 1);
    cluster.disconnect(["clients"], [cluster.brokers[0]!.id]);
    await assert.rejects(consumer.accept(records));
    await queue.sleep(60_000);
    await cluster.heal();
    await queue.send(["b"]);
    await consumer.accept(await take(consumer, 1));
    await queue.until(async () => {
      const [group] = await queue.kafka.admin().describeShareGroups(["jobs"]);
      return group?.members.length === 1;
    });
  }));

test("close returns within its timeout when the broker does not respond", () =>
  onShareCluster(1, async (queue, cluster) => {
    await queue.create(["a"]);
    const consumer = queue.consumer();
    const records = await take(consumer, 1);
    cluster.brokers[0]!.pause();
    const accepted = consumer.accept(records);
    const closed = consumer.close({ timeoutMs: 1_000 }).then(() => "closed");
    assert.equal(await Promise.race([closed, queue.sleep(1_010)]), "closed");
    await assert.rejects(accepted, { code: "CLOSED" });
    await cluster.heal();
  }));

test("a topic that is deleted and recreated is consumed from its new start", () =>
  onShareCluster(1, async (queue) => {
    await queue.create(["old"]);
    const consumer = queue.explicitConsumer({ allowAutoCreateTopics: false });
    const old = await take(consumer, 1);
    await queue.kafka.admin().deleteTopics(["jobs"]);
    await queue.create(["new"]);
    assert.equal(formatDeliveries(await take(consumer, 1)), "new#1");
    await assert.rejects(consumer.accept(old));
  }));

for (const seed of sample([1, 2])) {
  test(`no record is lost, or redelivered after a confirmed accept, while each broker crashes, seed ${seed}`, () =>
    onShareCluster(
      3,
      async (queue, cluster) => {
        await queue.create([]);
        await queue.kafka.admin().createPartitions([{ name: "jobs", totalCount: 3 }]);
        await cluster.until((state) => state.topic("jobs").partitions.length === 3);
        await queue.kafka
          .producer()
          .send(numbers(150).map((value, at) => ({ topic: "jobs", partition: at % 3, value })));
        const [seen, confirmed] = [new Set<string>(), new Set<string>()];
        const consumers = [queue.consumer(), queue.consumer()];
        const loops = consumers.map(async (consumer) => {
          for await (const record of consumer) {
            const value = String(record.value);
            assert.ok(!confirmed.has(value), value);
            seen.add(value);
            await queue.sleep(1_000);
            consumer.accept(record).then(
              () => confirmed.add(value),
              () => {},
            );
          }
        });
        for (const broker of cluster.brokers) {
          await queue.sleep(5_000);
          await broker.kill();
          await queue.sleep(12_000);
          await broker.start();
        }
        await queue.until(() => seen.size === 150);
        await queue.untilDrained();
        await Promise.all([...consumers.map((each) => each.close()), ...loops]);
        assert.ok(consumers.some((each) => each.metrics()["locks-lost-total"] > 0));
      },
      seed,
    ));
}
