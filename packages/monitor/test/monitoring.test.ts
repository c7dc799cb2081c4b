import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import { startMonitor } from "@naru/monitor";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "@naru/monitor/words";
import { silentLogger } from "@naru/runtime";
import { startCluster } from "@naru/testing";
import { lagScenarios } from "./lag-scenarios.ts";
import { LagFixture } from "./lag-fixture.ts";
import { withSimulatedFixture } from "./simulated-fixture.ts";

for (const [name, scenario] of Object.entries(lagScenarios))
  test(name, () => withSimulatedFixture(scenario));

test("a monitor does not create topics or groups", () =>
  withSimulatedFixture(async ({ kafka, admin }) => {
    await using monitor = await startMonitor(kafka);
    await monitor.nextLook();
    assert.deepEqual(
      [
        monitor.status.isUp,
        await admin.listTopics({ listInternal: true }),
        await admin.listGroups(),
      ],
      [true, [], []],
    );
  }));

test("on the first poll, record age determines whether an empty group is down or abandoned", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.write(1, { ageMs: 4 * DAY_MS });
    await fixture.write(1, { ageMs: HOUR_MS });
    await fixture.commit(0);
    await fixture.commit(1, { groupId: "recent" });
    await clock.after(11 * MINUTE_MS);
    await fixture.watch();
    assert.deepEqual(
      fixture.monitor.groups().map(({ health }) => health),
      ["down", "abandoned"],
    );
  }));

test("a backlog that no member is assigned is down, and abandoned after three days", slow, () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.write(5, { ageMs: 3 * DAY_MS - 13 * MINUTE_MS });
    await fixture.commit(1);
    await clock.after(11 * MINUTE_MS);
    await fixture.admin.createTopic({ name: "others" });
    await fixture.admin.alterConsumerGroupOffsets("orders", [
      { topic: "others", partition: 0, offset: 0 },
    ]);
    await fixture.join({}, "others");
    const { health, cause, unread } = await fixture.watch();
    assert.deepEqual([health, cause.kind, unread], ["down", "unassigned", 4]);

    const group = await fixture.until(({ partitions }) => partitions[0]!.health === "abandoned");
    assert.deepEqual([group.health, group.lag, group.unread, group.waitingMs], ["ok", 4, 0, 0]);
  }),
);

test(
  "if one poll cannot fetch every partition, the rest report a minimum record age until a later poll",
  slow,
  () =>
    withSimulatedFixture(async (fixture) => {
      await fixture.create(70);
      await Promise.all(
        Array.from({ length: 70 }, async (_, partition) => {
          await fixture.write(1, { partition, ageMs: 30 * MINUTE_MS, bytes: 2_000 });
          await fixture.commit(0, { partition });
        }),
      );
      const bounds = (await fixture.watch()).partitions.filter(
        ({ isWaitingLonger }) => isWaitingLonger,
      );
      assert.deepEqual(
        new Set(bounds.map(({ waitingMs }) => Math.floor(waitingMs! / MINUTE_MS))),
        new Set([10]),
      );
      await fixture.until(({ isWaitingLonger }) => !isWaitingLonger);
    }),
);

test(
  "a hung broker's partitions have unknown lag, and the last results are kept when all brokers are down",
  slow,
  async () => {
    await using cluster = await startCluster({ time: "virtual", seed: 3 });
    await cluster.createTopic("orders", { replicasAssignments: [[1], [2]] });
    const kafka = new Kafka({
      bootstrapServers: cluster.bootstrapServers,
      runtime: cluster.runtime("monitor"),
      logger: silentLogger,
    });
    await cluster.run(async () => {
      await using fixture = new LagFixture(kafka, "orders", { intervalMs: 2_000 });
      for (const partition of [0, 1]) await fixture.commit(0, { partition });
      await fixture.write(4, { partition: 1 });
      await fixture.watch();
      cluster.brokers[0]!.pause();
      const group = await fixture.until(({ cause }) => cause.kind === "noLeader");
      assert.deepEqual(
        [group.health, ...group.partitions.map(({ lag }) => lag)],
        ["unknown", null, 4],
      );
      for (const broker of cluster.brokers) await broker.kill();
      assert.equal((await fixture.until(() => !fixture.monitor.status.isUp)).lag, 4);
      assert.equal((await fixture.request("/burrow/admin/ready")).status, 503);
    });
  },
);

test("offsets that compaction removed count as lag, but not as unread", slow, () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create(1, { "cleanup.policy": "compact", "max.compaction.lag.ms": "1000" });
    for (const value of ["old", "new"])
      await fixture.kafka.producer().send({ topic: "orders", key: "k", value });
    await fixture.commit(0);
    assert.equal((await fixture.watch()).unread, 2);
    await clock.after(MINUTE_MS);
    // Roll the segment, because only closed segments are compacted.
    await fixture.kafka.producer().send({ topic: "orders", key: "other", value: "b" });
    await fixture.until(({ lag, unread }) => lag === 3 && unread === 2);
  }),
);

test("a new topic is found within a minute, even with a long polling interval", () =>
  withSimulatedFixture(async (fixture) => {
    await using monitor = await startMonitor(fixture.kafka, { intervalMs: MINUTE_MS });
    await fixture.create();
    await monitor.nextLook();
    assert.notEqual(monitor.view().topic("orders"), undefined);
  }));

test("a caught-up group on an idle topic stays ok, and its deleted offsets are dropped", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.write(3);
    await fixture.commit(3);
    await fixture.watch();
    await clock.after(5 * MINUTE_MS);
    const { health, waitingMs } = fixture.monitor.group("orders")!;
    assert.deepEqual([health, waitingMs, await fixture.burrowStatus()], ["ok", 0, "OK"]);
    await fixture.admin.deleteConsumerGroupOffsets("orders", [{ topic: "orders", partition: 0 }]);
    await fixture.until(({ partitions }) => partitions.length === 0);
  }));
