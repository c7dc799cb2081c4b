// After a failed sync, the bytes stay readable in the page cache but never reach the disk. A
// restart without a reboot must not treat them as durable.
import assert from "node:assert/strict";
import { test } from "node:test";
import { orders } from "./crash-workload.ts";
import { JournalRig } from "./journal.fixture.ts";
import { killAndRestart, withSimulatedBroker, matchesSegmentCall, valuesOf } from "./world.ts";

test("after a failed sync, journal replay rewrites entries even if they are readable in their segment", async () => {
  const rig = new JournalRig();
  await rig.sim.run(async () => {
    await rig.startJournaling();
    await rig.rounds(3);
    rig.disk.failAt(matchesSegmentCall("t-0", "sync"), "EIO");
    await assert.rejects(rig.log(0).syncSegments());
    rig.disk = rig.disk.kill();
    await rig.start();
    rig.losePower();
    await rig.start();
    await rig.check();
  });
});

test("recovery rewrites the records above the recovery point", () =>
  withSimulatedBroker(async (world) => {
    await world.client.createTopic("orders");
    await world.send(orders, "before");
    world.machine.disk.failAt(matchesSegmentCall("orders-0", "sync"), "EIO");
    await assert.rejects(world.send(orders, "only cached"));
    const second = await killAndRestart(world);
    await second.send(orders, "after");
    const third = await second.restart(second.machine.crash().disk);
    assert.deepEqual(await valuesOf(third, orders), ["before", "only cached", "after"]);
  }));

test("recovery does not rewrite the records below the recovery point", () =>
  withSimulatedBroker(async (world) => {
    await world.client.createTopic("orders");
    await world.send(orders, "checkpointed");
    await world.sim.clock.after(61_000);
    const again = await killAndRestart(world, (disk) =>
      disk.failAt(matchesSegmentCall("orders-0", "writeAt"), "EIO"),
    );
    assert.deepEqual(await valuesOf(again, orders), ["checkpointed"]);
  }));

test("recovery rewrites the end of the metadata log", () =>
  withSimulatedBroker(async (world) => {
    world.machine.disk.failAt(matchesSegmentCall("__cluster_metadata-0", "sync"), "EIO");
    await assert.rejects(world.client.createTopic("orders"));
    const second = await killAndRestart(world);
    await second.send(orders, "kept");
    const third = await second.restart(second.machine.crash().disk);
    assert.deepEqual(await valuesOf(third, orders), ["kept"]);
  }));

test("a shutdown is not marked clean while a log still awaits its recovery", () =>
  withSimulatedBroker(async (world) => {
    await world.client.createTopic("orders");
    world.machine.disk.failAt(matchesSegmentCall("orders-0", "sync"), "EIO");
    await assert.rejects(world.send(orders, "only cached"));
    const second = await killAndRestart(world, (disk) =>
      disk.failAt(matchesSegmentCall("orders-0", "writeAt"), "ENOSPC"),
    );
    await second.broker.close();
    const third = await killAndRestart(second);
    await third.send(orders, "after");
    const fourth = await third.restart(third.machine.crash().disk);
    assert.deepEqual(await valuesOf(fourth, orders), ["only cached", "after"]);
  }));
