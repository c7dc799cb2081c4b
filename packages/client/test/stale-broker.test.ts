// What clients do while broker 1 is stale or has vanished, and during healthy changes.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Kafka } from "@naru/client";
import type { StaleBroker } from "@naru/harness/simulation/stale-broker";
import { sample, slow } from "@naru/harness/test-size";
import type { Cluster } from "@naru/testing";
import { valuesOf, withTopic } from "./stale-cluster.ts";

const partition = { topic: "t", partition: 0 };

async function commit(stale: StaleBroker, offset: number, leaderEpoch?: number): Promise<void> {
  await using kafka = stale.connectToOthers();
  await kafka.admin().alterConsumerGroupOffsets("g", [{ ...partition, offset, leaderEpoch }]);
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

test("a member that reaches no broker abandons its leave request after 5 s", () =>
  withTopic(async (stale, cluster) => {
    const { clock } = cluster.runtime("app");
    const consumer = members.classic(stale.connect("app"));
    await valuesOf(consumer);
    await consumer.commit();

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
