// What clients do while broker 1 is fenced, and has the only replica of __consumer_offsets.
import assert from "node:assert/strict";
import { test } from "node:test";
import { clusterBehind } from "@naru/client/tools";
import { StaleBroker, THREE_BROKERS } from "@naru/harness/simulation/stale-broker";
import { slow } from "@naru/harness/test-size";
import { startCluster } from "@naru/testing";
import { valuesOf } from "./stale-cluster.ts";

const partition = { topic: "t", partition: 0 };

/** Runs a test in which broker 2 leads the replicated topic t. */
async function withSoleCoordinator(
  program: (stale: StaleBroker, fence: () => void) => Promise<void>,
): Promise<void> {
  await using cluster = await startCluster(THREE_BROKERS);
  const stale = new StaleBroker(cluster);

  await cluster.run(async () => {
    const sole = { replicasAssignments: [[1]], configs: { "cleanup.policy": "compact" } };
    await cluster.createTopic("__consumer_offsets", sole);
    await stale.createTopic("t", 2);
    await program(stale, () => cluster.disconnect([1], ["controller"]));
  });
}

for (const groupProtocol of ["classic", "consumer"] as const) {
  const member = { groupId: "g", topics: ["t"], groupProtocol };

  test(`a ${groupProtocol} group keeps a fenced coordinator that has no successor`, () =>
    withSoleCoordinator(async (stale, fence) => {
      const kafka = stale.connect("app");
      const consumer = kafka.consumer(member);
      await valuesOf(consumer);

      fence();
      for (const value of "ab") {
        await valuesOf(consumer, 40_000);
        await stale.send("t", value);
        assert.equal(await valuesOf(consumer), value);
        await consumer.commit();
      }

      // The client forgets its coordinator after any failed request.
      clusterBehind(kafka).coordinators.forget({ type: "group", id: "g" });
      await stale.send("t", "c");
      assert.equal(await valuesOf(consumer), "c");
      await consumer.commit();

      assert.equal((await consumer.committed([partition]))[0]!.offset, 3);
      assert.deepEqual(stale.warnings, []);
    }));
}

test("a group outlasts a long rebalance on a fenced coordinator", slow, () =>
  withSoleCoordinator(async (stale, fence) => {
    const member = { groupId: "g", topics: ["t"], autoOffsetReset: "earliest" } as const;
    const consumer = stale.connect("app").consumer(member);
    // A static member does not leave on close, so the coordinator holds the next JoinGroup.
    const closed = stale.connect("other").consumer({ ...member, groupInstanceId: "static" });
    await Promise.all([valuesOf(consumer), valuesOf(closed)]);

    fence();
    await Promise.all([valuesOf(consumer, 30_000), valuesOf(closed, 30_000)]);
    await closed.close();
    consumer.enforceRebalance();
    await valuesOf(consumer, 60_000);
    await stale.send("t", "a");

    assert.equal(await valuesOf(consumer), "a");
    await consumer.commit();
  }),
);

test("a client that is no member commits to a fenced coordinator, but reads no offsets from it", () =>
  withSoleCoordinator(async (stale, fence) => {
    const kafka = stale.connect("app");
    const consumer = kafka.consumer({ groupId: "g", defaultApiTimeoutMs: 1_000 });
    await consumer.assign([partition]);
    await valuesOf(consumer);

    fence();
    await valuesOf(consumer, 30_000);
    await consumer.commit([{ ...partition, offset: 0 }]);

    const outdated = /committed offsets may be outdated/;
    await assert.rejects(consumer.committed([partition]), outdated);
    await assert.rejects(
      kafka.admin().listConsumerGroupOffsets("g", { timeoutMs: 1_000 }),
      outdated,
    );
    await assert.rejects(kafka.admin().listShareGroupOffsets("g", { timeoutMs: 1_000 }), outdated);
  }));
