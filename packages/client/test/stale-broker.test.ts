// What clients do while broker 1 is stale or has vanished, and during healthy changes.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Consumer, Kafka } from "@naru/client";
import { StaleBroker, THREE_BROKERS } from "@naru/harness/simulation/stale-broker";
import { sample, slow } from "@naru/harness/test-size";
import { startCluster, type Cluster, type ClusterOptions } from "@naru/testing";

const partition = { topic: "t", partition: 0 };

/** Runs a test on a cluster in which broker 1 leads a topic with the records a, b and c. */
async function withTopic(
  program: (stale: StaleBroker, cluster: Cluster) => Promise<void>,
  { coordinatorId = 2, ...options }: ClusterOptions & { coordinatorId?: 1 | 2 } = {},
): Promise<void> {
  await using cluster = await startCluster({ ...THREE_BROKERS, ...options });
  const stale = new StaleBroker(cluster);
  await cluster.run(async () => {
    await stale.placeCoordinators(coordinatorId);
    await stale.createTopic("t", 1);
    await stale.send("t", "abc");
    await program(stale, cluster);
  });
}

async function commit(stale: StaleBroker, offset: number, leaderEpoch?: number): Promise<void> {
  await using kafka = stale.connectToOthers();
  await kafka.admin().alterConsumerGroupOffsets("g", [{ ...partition, offset, leaderEpoch }]);
}

async function valuesOf(consumer: Consumer, timeoutMs = 10_000): Promise<string> {
  return (await consumer.poll({ timeoutMs })).map(({ value }) => String(value)).join("");
}

async function readToEnd(kafka: Kafka): Promise<string> {
  const consumer = kafka.consumer({ topics: ["t"], autoOffsetReset: "earliest" });
  let values = "";
  for await (const { value } of consumer.records({ until: "end" })) values += String(value);
  return values;
}

for (const leaderEpoch of [1, undefined]) {
  test(`a group resumes at an offset that the stale leader rejects, with epoch ${leaderEpoch}`, () =>
    withTopic(async (stale) => {
      await stale.isolate();
      await stale.send("t", "def");
      await commit(stale, 4, leaderEpoch);

      const consumer = stale.connect("app").consumer({ groupId: "g", topics: ["t"] });

      assert.deepEqual([await valuesOf(consumer), stale.warnings], ["ef", []]);
    }));
}

test("an offset that the current leader rejects is still reset", () =>
  withTopic(async (stale) => {
    await stale.isolate();
    await commit(stale, 9);

    const options = { groupId: "g", topics: ["t"], autoOffsetReset: "earliest" } as const;

    assert.equal(await valuesOf(stale.connect("app").consumer(options)), "abc");
    assert.match(stale.warnings.join("\n"), /^.*offset 9 is out of range.*$/);
  }));

test("a committed epoch that the partition never had is dropped, and the offset is kept", () =>
  withTopic(async (stale) => {
    await commit(stale, 1, 7);

    const consumer = stale.connect("app").consumer({ groupId: "g", topics: ["t"] });

    assert.equal(await valuesOf(consumer), "bc");
    assert.match(stale.warnings.join("\n"), /^.*offset 1 has leader epoch 7.*only 0.*$/);
  }));

test("lookups return the offsets of the current leader, unless the cross-check is off", () =>
  withTopic(async (stale) => {
    await stale.isolate();
    await stale.send("t", "def");

    const [listed] = await stale.connect("admin").admin().listOffsets([partition]);
    const unchecked = stale.connect("unchecked", { metadataCrossCheck: false });

    assert.equal(listed!.offset, 6);
    assert.equal(await readToEnd(stale.connect("app")), "abcdef");
    assert.equal(await readToEnd(unchecked), "abc");
  }));

test("lookups are confirmed with authentication too", () =>
  withTopic(
    async (stale) => {
      await stale.isolate();
      await stale.send("t", "def");

      assert.deepEqual([await readToEnd(stale.connect("app")), stale.warnings], ["abcdef", []]);
    },
    { security: {} },
  ));

test("committed offsets come from the current coordinator", () =>
  withTopic(
    async (stale) => {
      await commit(stale, 1);
      await stale.isolate();
      await commit(stale, 2);

      const [listed] = await stale.connect("admin").admin().listConsumerGroupOffsets("g");
      const consumer = stale.connect("app").consumer({ groupId: "g" });
      await consumer.assign([partition]);

      assert.deepEqual([listed!.offset, await valuesOf(consumer)], [2, "c"]);
    },
    { coordinatorId: 1 },
  ));

test("an idle consumer leaves a stale leader within 20 s of the election", () =>
  withTopic(async (stale) => {
    const consumer = stale.connect("app").consumer({ topics: ["t"], autoOffsetReset: "earliest" });
    assert.equal(await valuesOf(consumer), "abc");

    await stale.isolate();
    await stale.send("t", "d");

    assert.deepEqual([await valuesOf(consumer, 17_000), stale.warnings], ["d", []]);
  }));

test("an isolated leader loses acks=1 writes for at most 30 s", () =>
  withTopic(async (stale, cluster) => {
    const producer = stale.connect("app").producer({ acks: 1, enableIdempotence: false });
    for (let second = 0; second < 60; second += 1) {
      if (second === 5) cluster.disconnect([1], [2, 3, "controller"]);
      await producer.send({ topic: "t", value: "x" });
      await stale.wait(1_000);
    }

    const lostCount = 63 - (await readToEnd(stale.connect("reader"))).length;
    assert.ok(lostCount > 0 && lostCount <= 30, `${lostCount} records were lost`);
  }));

for (const [fault, coordinatorId] of sample([
  ["losePower", 1],
  ["pause", 1],
  ["losePower", 2],
] as const)) {
  test(`clients resume within 5 s of the election after ${fault}, with coordinator ${coordinatorId}`, () =>
    withTopic(
      async (stale, cluster) => {
        const { clock } = cluster.runtime("app");
        const kafka = stale.connect("app");
        const producer = kafka.producer();
        await producer.send({ topic: "t", value: "d" });
        const consumer = kafka.consumer({ groupId: "g", topics: ["t"] });
        await valuesOf(consumer);

        await cluster.brokers[0]![fault]();
        const faultMs = clock.monotonicMs();
        await producer.send({ topic: "t", value: "e" });
        assert.equal(await valuesOf(consumer, 60_000), "e");
        await consumer.commit();

        const waitMs = clock.monotonicMs() - faultMs;
        assert.ok(waitMs < 9_000 + 5_000, `resumed after ${waitMs} ms`);
      },
      { coordinatorId },
    ));
}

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
    const consumer = kafka.consumer({ topics: ["t", "sole"] });
    await producer.send({ topic: "sole", value: "x" });
    await valuesOf(consumer);

    await stale.isolate();
    await stale.send("t", "d");
    assert.equal(await valuesOf(consumer, 17_000), "d");
    await producer.send({ topic: "sole", value: "e" });

    assert.deepEqual([await valuesOf(consumer), stale.warnings], ["e", []]);
  }));

const members = {
  classic: (kafka: Kafka) => kafka.consumer({ groupId: "g", topics: ["t"] }),
  consumer: (kafka: Kafka) =>
    kafka.consumer({ groupId: "g", topics: ["t"], groupProtocol: "consumer" }),
};

for (const [protocol, join] of Object.entries(members)) {
  for (const fault of sample(["isolated", "vanished"])) {
    test(`a ${protocol} member leaves its group while its coordinator is ${fault}`, () =>
      withTopic(
        async (stale, cluster) => {
          const consumer = join(stale.connect("app"));
          await valuesOf(consumer);

          if (fault === "vanished") await cluster.brokers[0]!.losePower();
          else cluster.disconnect([1], [2, 3, "controller"]);
          await consumer.close();
          await stale.wait(10_000);

          const [group] = await stale.connectToOthers().admin().describeConsumerGroups(["g"]);
          assert.deepEqual(group!.members, []);
        },
        { coordinatorId: 1 },
      ));
  }
}

test("a member leaves although its vanished coordinator also has a sole replica", () =>
  withTopic(
    async (stale, cluster) => {
      await cluster.createTopic("sole", { replicasAssignments: [[1]] });
      const consumer = stale.connect("app").consumer({ groupId: "g", topics: ["sole"] });
      await valuesOf(consumer);

      await cluster.brokers[0]!.losePower();
      await consumer.close();

      const [group] = await stale.connectToOthers().admin().describeConsumerGroups(["g"]);
      assert.deepEqual(group!.members, []);
    },
    { coordinatorId: 1 },
  ));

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

test("a member that reaches no broker abandons its leave request after 5 s", () =>
  withTopic(async (stale, cluster) => {
    const { clock } = cluster.runtime("app");
    const consumer = members.classic(stale.connect("app"));
    await valuesOf(consumer);

    cluster.disconnect(["clients"], [1, 2, 3]);
    const startMs = clock.monotonicMs();
    await consumer.close();

    assert.equal(Math.floor((clock.monotonicMs() - startMs) / 1_000), 5);
  }));

const healthyChanges: Record<string, (stale: StaleBroker, cluster: Cluster) => Promise<void>> = {
  async "a rolling restart"(stale, cluster) {
    for (const broker of cluster.brokers) {
      await broker.stop();
      await stale.wait(3_000);
      await broker.start();
      await stale.wait(20_000);
    }
  },
  async "a controller outage"(stale, { controller }) {
    await controller.kill();
    await stale.wait(60_000);
    await controller.start();
    await stale.wait(20_000);
  },
};

for (const [name, change] of Object.entries(healthyChanges)) {
  test(`${name} causes no warning, and delays no lookup by more than 2 s`, slow, () =>
    withTopic(async (stale, cluster) => {
      const { clock } = cluster.runtime("app");
      const kafka = stale.connect("app");
      const producer = kafka.producer();
      const progress = { isDone: false };
      const changed = change(stale, cluster).finally(() => (progress.isDone = true));

      for (let end = 4; !progress.isDone; end += 1) {
        await producer.send({ topic: "t", value: "x" });
        const startMs = clock.monotonicMs();
        const [listed] = await kafka.admin().listOffsets([partition]);
        assert.equal(listed!.offset, end);
        assert.ok(clock.monotonicMs() - startMs <= 2_000);
        await stale.wait(500);
      }

      await changed;
      assert.deepEqual(stale.warnings, []);
    }),
  );
}
