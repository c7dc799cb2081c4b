// What clients do with a partition whose only replica is on broker 1, while that broker is fenced.
import assert from "node:assert/strict";
import { test } from "node:test";
import { valuesOf, withTopic } from "./stale-cluster.ts";

test("a request for a sole replica is not abandoned while its broker is paused", () =>
  withTopic(async (stale, cluster) => {
    const [broker] = cluster.brokers;
    await cluster.createTopic("sole", { replicasAssignments: [[1]] });
    const producer = stale.connect("app").producer({ enableIdempotence: false, retries: 0 });
    await producer.send({ topic: "sole", value: "a" });

    broker!.pause();
    const sent = producer.send({ topic: "sole", value: "b" });
    await stale.wait(20_000);
    broker!.resume();

    assert.equal((await sent).offset, 1);
  }));

test("a write to a sole replica is not abandoned behind a cross-check's request", () =>
  withTopic(async (stale, cluster) => {
    const [broker] = cluster.brokers;
    await cluster.createTopic("sole", { replicasAssignments: [[1]] });
    const options = { acks: 1, enableIdempotence: false, retries: 0 } as const;
    const producer = stale.connect("app").producer(options);
    await producer.send({ topic: "sole", value: "a" });

    // The first cross-check borrows the producer's idle connection during the second wait.
    await stale.wait(1_000);
    broker!.pause();
    await stale.wait(1_500);
    const sent = producer.send({ topic: "sole", value: "b" });
    await stale.wait(18_000);
    broker!.resume();

    assert.equal((await sent).offset, 1);
  }));

test("a share consumer keeps its locks on a sole replica while the broker is paused", () =>
  withTopic(async (stale, cluster) => {
    const [broker] = cluster.brokers;
    await cluster.createTopic("sole", { replicasAssignments: [[1]] });
    const kafka = stale.connect("app");
    const options = { groupId: "s", topics: ["sole"] };
    const consumer = kafka.shareConsumer({ ...options, shareAcknowledgementMode: "explicit" });
    await consumer.poll({ timeoutMs: 10_000 });
    await stale.send("sole", "a");
    const records = await consumer.poll({ timeoutMs: 10_000 });
    assert.equal(records.length, 1);

    broker!.pause();
    const accepted = consumer.accept(records);
    await stale.wait(20_000);
    broker!.resume();

    await assert.doesNotReject(accepted);
  }));

for (const [name, options] of Object.entries({
  "a long poll": { topics: ["sole"], fetchMaxWaitMs: 15_000 },
  "an abandoned JoinGroup": { topics: ["t"], groupId: "g" },
})) {
  test(`${name} does not make the sole replica of a fenced broker unavailable`, () =>
    withTopic(
      async (stale, cluster) => {
        await cluster.createTopic("sole", { replicasAssignments: [[1]] });
        const kafka = stale.connect("app");
        const producer = kafka.producer({ deliveryTimeoutMs: 40_000 });
        await producer.send({ topic: "sole", value: "a" });

        // A static member does not leave on close, so the coordinator holds the next JoinGroup.
        const member = { topics: ["t"], groupId: "g", groupInstanceId: "static" };
        const closed = stale.connectToOthers().consumer(member);
        await valuesOf(closed);
        await closed.close();

        const consumer = kafka.consumer(options);
        const polled = valuesOf(consumer, 60_000);
        await stale.wait(1_000);
        cluster.disconnect([1], [2, 3, "controller"]);

        for (let offset = 1; offset <= 3; offset++) {
          await stale.wait(25_000);
          assert.equal((await producer.send({ topic: "sole", value: "b" })).offset, offset);
        }
        await polled;
      },
      { coordinatorId: 1 },
    ));
}

test("a consumer leaves a vanished broker although that also has a sole replica", () =>
  withTopic(async (stale, cluster) => {
    await cluster.createTopic("sole", { replicasAssignments: [[1]] });
    const consumer = stale.connect("app").consumer({ topics: ["t", "sole"] });
    await valuesOf(consumer);

    await cluster.brokers[0]!.losePower();
    await stale.wait(10_000);
    await stale.send("t", "d");

    assert.equal(await valuesOf(consumer, 5_000), "d");
  }));

test("a fenced broker keeps serving its sole replicas, and clients leave its other partitions", () =>
  withTopic(async (stale, cluster) => {
    await cluster.createTopic("sole", { replicasAssignments: [[1]] });
    const kafka = stale.connect("app");
    const producer = kafka.producer();
    const consumer = kafka.consumer({ topics: ["t", "sole"], autoOffsetReset: "latest" });
    await producer.send({ topic: "sole", value: "x" });
    await valuesOf(consumer);

    await stale.isolate();
    await stale.send("t", "d");
    assert.equal(await valuesOf(consumer, 17_000), "d");
    await producer.send({ topic: "sole", value: "e" });

    assert.deepEqual([await valuesOf(consumer), stale.warnings], ["e", []]);
  }));

test("an idle producer avoids the sole replica of a vanished broker after its next refresh", () =>
  withTopic(async (stale, cluster) => {
    await cluster.createTopic("sole", { replicasAssignments: [[1], [2]] });
    const producer = stale.connect("app", { metadataMaxAgeMs: 60_000 }).producer();
    await producer.send({ topic: "sole", partition: 0, value: "a" });

    await cluster.brokers[0]!.losePower();
    await stale.wait(100_000);

    const records = Array.from({ length: 20 }, () => ({
      topic: "sole",
      value: "x".repeat(20_000),
    }));
    const sent = await Promise.all(records.map((record) => producer.send(record)));
    assert.deepEqual(new Set(sent.map((each) => each.partition)), new Set([1]));
  }));

test("an idle producer keeps the sole replica of an isolated broker through a refresh", () =>
  withTopic(async (stale, cluster) => {
    await cluster.createTopic("sole", { replicasAssignments: [[1]] });
    const kafka = stale.connect("app", { metadataMaxAgeMs: 60_000 });
    const producer = kafka.producer();
    await producer.send({ topic: "sole", value: "a" });
    await stale.isolate();

    for (let offset = 1; offset <= 3; offset++) {
      await stale.wait(70_000);
      assert.equal((await producer.send({ topic: "sole", value: "b" })).offset, offset);
      await stale.wait(3_000);
    }
  }));

test("an abandoned Fetch does not make the sole replica of an isolated broker unavailable", () =>
  withTopic(async (stale, cluster) => {
    const [broker] = cluster.brokers;
    await cluster.createTopic("sole", { replicasAssignments: [[1]] });
    const kafka = stale.connect("app");
    const producer = kafka.producer();
    const consumer = kafka.consumer({ topics: ["sole"] });
    await producer.send({ topic: "sole", value: "a" });
    await valuesOf(consumer);
    await stale.isolate();
    await valuesOf(consumer, 20_000);

    broker!.pause();
    const sent = producer.send({ topic: "sole", value: "b" });
    await valuesOf(consumer);
    broker!.resume();
    await sent;
    await producer.send({ topic: "sole", value: "c" });

    assert.match(await valuesOf(consumer), /^bc?$/);
  }));

test("an idle connection does not hide that the broker of a sole replica has vanished", () =>
  withTopic(async (stale, cluster) => {
    await cluster.createTopic("sole", { replicasAssignments: [[1]] });
    const kafka = stale.connect("app");
    const consumer = kafka.consumer({ topics: ["sole"] });
    await kafka.producer().send({ topic: "sole", value: "a" });
    await valuesOf(consumer);

    await cluster.brokers[0]!.losePower();
    await valuesOf(consumer, 120_000);

    assert.match(stale.warnings.at(-1)!, /sole-0: no leader is known/);
  }));

test("records without a key avoid the sole replica of a fenced broker", () =>
  withTopic(async (stale, cluster) => {
    await cluster.createTopic("sole", { replicasAssignments: [[1], [2]] });
    const producer = stale.connect("app").producer();
    await producer.send({ topic: "sole", partition: 0, value: "a" });
    await stale.isolate();
    for (let second = 0; second < 20; second++) {
      await producer.send({ topic: "sole", partition: 0, value: "b" });
      await stale.wait(1_000);
    }

    const record = { topic: "sole", value: "x".repeat(20_000) };
    const sent = await Promise.all(Array.from({ length: 20 }, () => producer.send(record)));

    assert.deepEqual(new Set(sent.map((each) => each.partition)), new Set([1]));
  }));
