import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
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
  withSimulatedFixture(async (stage, { clock }) => {
    await stage.create();
    await stage.write(1, { ageMs: 4 * DAY_MS });
    await stage.write(1, { ageMs: HOUR_MS });
    await stage.commit(0);
    await stage.commit(1, { groupId: "recent" });
    await clock.after(11 * MINUTE_MS);
    await stage.watch();
    assert.deepEqual(
      stage.monitor.groups().map(({ health }) => health),
      ["down", "abandoned"],
    );
  }));

test("a topic that the members no longer consume is abandoned", () =>
  withSimulatedFixture(async (stage) => {
    await stage.create();
    await stage.write(5);
    await stage.commit(1);
    await stage.admin.createTopic({ name: "others" });
    await stage.admin.alterConsumerGroupOffsets("orders", [
      { topic: "others", partition: 0, offset: 0 },
    ]);
    await stage.join({}, "others");
    await stage.watch();
    const group = await stage.until(({ partitions }) => partitions[0]!.health === "abandoned");
    assert.deepEqual([group.health, group.lag, group.unread, group.waitingMs], ["ok", 4, 0, 0]);
  }));

test("partitions beyond one poll's fetch limit report a lower bound first, and their exact age later", () =>
  withSimulatedFixture(async (stage) => {
    await stage.create(70);
    await Promise.all(
      Array.from({ length: 70 }, async (_, partition) => {
        await stage.write(1, { partition, ageMs: 30 * MINUTE_MS, bytes: 2_000 });
        await stage.commit(0, { partition });
      }),
    );
    const bounds = (await stage.watch()).partitions.filter(
      ({ isWaitingLonger }) => isWaitingLonger,
    );
    assert.deepEqual(
      new Set(bounds.map(({ waitingMs }) => Math.floor(waitingMs! / MINUTE_MS))),
      new Set([10]),
    );
    await stage.until(({ isWaitingLonger }) => !isWaitingLonger);
  }));

test("a hung broker's partitions are unknown, and the last results remain when all brokers are down", async () => {
  await using cluster = await startCluster({ time: "virtual", seed: 3 });
  await cluster.createTopic("orders", { replicasAssignments: [[1], [2]] });
  const kafka = new Kafka({
    bootstrapServers: cluster.bootstrapServers,
    runtime: cluster.runtime("monitor"),
    logger: silentLogger,
  });
  await cluster.run(async () => {
    await using stage = new LagFixture(kafka, "orders", { intervalMs: 2_000 });
    for (const partition of [0, 1]) await stage.commit(0, { partition });
    await stage.write(4, { partition: 1 });
    await stage.watch();
    cluster.brokers[0]!.pause();
    const group = await stage.until(({ cause }) => cause.kind === "noLeader");
    assert.deepEqual(
      [group.health, ...group.partitions.map(({ lag }) => lag)],
      ["unknown", null, 4],
    );
    for (const broker of cluster.brokers) await broker.kill();
    assert.equal((await stage.until(() => !stage.monitor.status.isUp)).lag, 4);
    assert.equal((await stage.request("/burrow/admin/ready")).status, 503);
  });
});

test("offsets that compaction removed count as lag, but not as unread", () =>
  withSimulatedFixture(async (stage, { clock }) => {
    await stage.create(1, { "cleanup.policy": "compact", "max.compaction.lag.ms": "1000" });
    for (const value of ["old", "new"])
      await stage.kafka.producer().send({ topic: "orders", key: "k", value });
    await stage.commit(0);
    assert.equal((await stage.watch()).unread, 2);
    await clock.after(MINUTE_MS);
    // Roll the segment, because only closed segments are compacted.
    await stage.kafka.producer().send({ topic: "orders", key: "other", value: "b" });
    await stage.until(({ lag, unread }) => lag === 3 && unread === 2);
  }));

test("a new topic is found within a minute, even with a long polling interval", () =>
  withSimulatedFixture(async (stage) => {
    await using monitor = await startMonitor(stage.kafka, { intervalMs: MINUTE_MS });
    await stage.create();
    await monitor.nextLook();
    assert.notEqual(monitor.view().topic("orders"), undefined);
  }));

test("a caught-up group on an idle topic stays ok, and its deleted offsets are dropped", () =>
  withSimulatedFixture(async (stage, { clock }) => {
    await stage.create();
    await stage.write(3);
    await stage.commit(3);
    await stage.watch();
    await clock.after(5 * MINUTE_MS);
    const { health, waitingMs } = stage.monitor.group("orders")!;
    assert.deepEqual([health, waitingMs, await stage.burrowStatus()], ["ok", 0, "OK"]);
    await stage.admin.deleteConsumerGroupOffsets("orders", [{ topic: "orders", partition: 0 }]);
    await stage.until(({ partitions }) => partitions.length === 0);
  }));
