// Records with old timestamps stay for the retention time after their write, and no longer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { batch, LogRig } from "../src/log/log.fixture.ts";
import { orders } from "./crash-workload.ts";
import { JournalRig } from "./journal.fixture.ts";
import { batchOf } from "./test-client.ts";
import { killAndRestart, valuesOf, withSimulatedBroker, type BrokerFixture } from "./world.ts";

const DAY_MS = 86_400_000;
const SEGMENT = `/data/orders-0/${"0".repeat(20)}.log`;
const config = { "log.retention.check.interval.ms": 1_000, "log.cleaner.backoff.ms": 1_000 };

async function backfill({ client }: BrokerFixture): Promise<void> {
  await client.createTopic("orders");
  await client.produce(orders, batchOf(["old"], { timestamp: 1 }));
}

async function valuesAfter(days: number, world: BrokerFixture): Promise<string[]> {
  world.sim.clock.jumpWall(days * DAY_MS);
  await world.sim.clock.after(5_000);
  return await valuesOf(world, orders);
}

for (const end of ["a clean shutdown", "a kill"]) {
  test(`a backfill is kept for the retention time, which ${end} does not renew`, () =>
    withSimulatedBroker(
      async (world) => {
        await backfill(world);
        assert.deepEqual(await valuesAfter(6, world), ["old"]);

        if (end === "a clean shutdown") await world.broker.close();
        const restarted = await killAndRestart(world);
        assert.deepEqual(await valuesAfter(0.9, restarted), ["old"]);
        assert.deepEqual(await valuesAfter(0.2, restarted), []);
      },
      { config },
    ));
}

test("compaction does not renew the retention time of a backfill", () =>
  withSimulatedBroker(
    async (world) => {
      const configs = { "segment.ms": "1000" };
      await world.client.createTopic("orders", { configs });
      const { broker, sim } = world;
      const kafka = new Kafka({ ...broker.clientOptions(), runtime: sim, logger: silentLogger });
      const producer = kafka.producer();
      for (const [index, key] of ["a", "a", "b", "c"].entries())
        await producer.send({ ...orders, key, value: key, timestamp: index * 2_000 });

      assert.deepEqual(await valuesAfter(6, world), ["a", "a", "b", "c"]);
      await world.client.setTopicConfig("orders", "cleanup.policy", "compact,delete");
      await sim.clock.after(30_000);
      assert.deepEqual(await valuesAfter(0.9, world), ["a", "b", "c"]);
      assert.deepEqual(await valuesAfter(0.2, world), []);
    },
    { config },
  ));

test("a write under a clock that was far ahead does not stop retention", () =>
  withSimulatedBroker(
    async (world) => {
      await backfill(world);
      const file = world.machine.disk.open(SEGMENT, { mode: "existing" });
      file.setModifiedTime(world.sim.clock.nowMs() + 1_000 * DAY_MS);
      assert.deepEqual(await valuesAfter(0, world), []);
    },
    { config },
  ));

test("a truncation does not renew the retention time", async () => {
  const rig = await LogRig.open({ config: { retentionMs: 7 * DAY_MS } });
  for (let count = 0; count < 2; count += 1) await rig.append(batch({ timestamp: 1 }));
  rig.log.updateHighWatermark(1);
  const writtenMs = rig.clock.nowMs() - 30 * DAY_MS;
  rig.disk.open(SEGMENT, { mode: "existing" }).setModifiedTime(writtenMs);

  await rig.log.truncateTo(1);
  assert.equal(await rig.log.applyRetention(writtenMs + 6.9 * DAY_MS), 0);
  assert.equal(await rig.log.applyRetention(writtenMs + 7.1 * DAY_MS), 1);
});

test("a replay of the journal does not renew the modification time of a segment", async () => {
  const rig = new JournalRig();
  await rig.sim.run(async () => {
    await rig.startJournaling();
    await rig.rounds(3);
    const crashMs = rig.sim.clock.nowMs();
    rig.losePower();
    rig.sim.clock.jumpWall(DAY_MS);
    await rig.start();

    const segments = rig.disk
      .list("/data")
      .flatMap(({ name, kind }) => (kind === "folder" ? rig.disk.list(`/data/${name}`) : []))
      .filter(({ name, bytes }) => name.endsWith(".log") && bytes > 0);
    assert.ok(segments.length > 0);
    for (const { modifiedMs } of segments) assert.ok(modifiedMs <= crashMs);
  });
});

test("records whose timestamps stand still expire while more arrive", () =>
  withSimulatedBroker(
    async (world) => {
      await backfill(world);
      for (const value of ["a", "b", "c", "d"]) {
        await valuesAfter(4, world);
        await world.client.produce(orders, batchOf([value], { timestamp: 1 }));
      }
      assert.deepEqual(await valuesAfter(0, world), ["b", "c", "d"]);
    },
    { config },
  ));
