// Deleted records stay deleted, and deletion frees space on a full disk.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { SimulatedDisk } from "@naru/runtime/simulated";
import { segmentsIn } from "../src/log/segment-files.ts";
import { orders } from "./crash-workload.ts";
import {
  killAndRestart,
  fillSegments,
  withSimulatedBroker,
  matchesSegmentCall,
  valuesOf,
  type BrokerFixture,
} from "./world.ts";

const config = { "log.retention.check.interval.ms": 1_000, "log.segment.delete.delay.ms": 0 };

/**
 * Simulates a full disk. All appends fail, except those to the metadata log, whose last block still
 * has free space.
 */
function fill(disk: SimulatedDisk) {
  return disk.failAt(
    ({ kind, path }) => kind === "append" && !path.includes("__cluster_metadata"),
    "ENOSPC",
  );
}

function assertNoDamage({ lines }: BrokerFixture) {
  assert.deepEqual(
    lines.filter((line) => line.includes("records are lost")),
    [],
  );
}

const baseOffsets = ({ machine }: BrokerFixture) =>
  segmentsIn(machine.disk, "/data/orders-0").map(({ baseOffset }) => baseOffset);

for (const isFull of [false, true]) {
  test(`DeleteRecords survives two power losses${isFull ? " on a full disk" : ""}`, () =>
    withSimulatedBroker(async (first) => {
      await fillSegments(first, orders);
      if (isFull) fill(first.machine.disk);
      for (const offset of [1, 4])
        assert.equal(await first.client.deleteRecords(orders, offset), "NONE");
      const second = await first.restart(first.machine.crash().disk);
      const third = await second.restart(second.machine.crash().disk);
      assert.equal((await valuesOf(third, orders)).join(""), "45678");
    }));
}

const deletions = [
  ["DeleteRecords", 6, ({ client }: BrokerFixture) => client.deleteRecords(orders, 6)],
  [
    "DeleteRecords of all records",
    9,
    ({ client }: BrokerFixture) => client.deleteRecords(orders, 9),
  ],
  [
    "retention of all records",
    9,
    ({ client }: BrokerFixture) => client.setTopicConfig("orders", "retention.ms", "1"),
  ],
] as const;

for (const [name, startOffset, run] of deletions) {
  test(`${name} frees space on a full disk, and is not reported as data loss`, () =>
    withSimulatedBroker(
      async (world) => {
        await fillSegments(world, orders);
        fill(world.machine.disk);
        const { usedBytes } = world.machine.disk;
        assert.equal(await run(world), "NONE");
        await world.sim.clock.after(3_000);
        assert.deepEqual(baseOffsets(world), [startOffset]);
        assert.ok(world.machine.disk.usedBytes < usedBytes);
        const again = await killAndRestart(world);
        assertNoDamage(again);
        assert.equal((await again.send(orders, "new")).baseOffset, 9);
      },
      { config },
    ));
}

test("DeleteRecords fails but frees space if not even an empty file can be created", () =>
  withSimulatedBroker(
    async (world) => {
      await fillSegments(world, orders);
      world.machine.disk.failAt(
        ({ kind, path }) => kind === "open" && path.includes("log-start"),
        "ENOSPC",
      );
      assert.equal(await world.client.deleteRecords(orders, 6), "KAFKA_STORAGE_ERROR");
      await world.sim.clock.after(3_000);
      assert.deepEqual(baseOffsets(world), [6]);
    },
    { config },
  ));

for (const isKilledWhileFull of [false, true]) {
  test(`a recreated topic does not inherit checkpointed offsets${isKilledWhileFull ? ", even after a kill" : ""}`, () =>
    withSimulatedBroker(
      async (first) => {
        await fillSegments(first, orders);
        await first.client.deleteRecords(orders, 8);
        await first.sim.clock.after(61_000);
        const { disk } = first.machine;
        const freeSpace = fill(disk);
        await first.client.deleteTopic("orders");
        await first.sim.clock.after(100);
        assert.deepEqual(
          disk.list("/data").filter(({ name }) => name.startsWith("orders")),
          [],
        );
        if (!isKilledWhileFull) freeSpace();
        await first.client.createTopic("orders");
        const second = isKilledWhileFull ? await killAndRestart(first) : first;
        assert.deepEqual(await second.send(orders, "new"), { error: "NONE", baseOffset: 0 });
        const third = await killAndRestart(second);
        assert.deepEqual(await valuesOf(third, orders), ["new"]);
        for (const each of [second, third]) assertNoDamage(each);
      },
      { config },
    ));
}

test("a topic whose log could not be recovered on a full disk can be deleted and recreated", () =>
  withSimulatedBroker(async (world) => {
    await fillSegments(world, orders);
    const again = await killAndRestart(world, (disk) =>
      disk.failAt(matchesSegmentCall("orders-0", "writeAt"), "ENOSPC"),
    );
    assert.equal((await again.send(orders, "offline")).error, "NOT_LEADER_OR_FOLLOWER");
    await again.client.deleteTopic("orders");
    await again.sim.clock.after(100);
    assert.equal(again.machine.disk.stat("/data/orders-0"), undefined);
    await again.client.createTopic("orders");
    assert.deepEqual(await again.send(orders, "new"), { error: "NONE", baseOffset: 0 });
  }));
