import assert from "node:assert/strict";
import { test } from "node:test";
import { SimulatedDisk, simulatedRuntime } from "@naru/runtime/simulated";
import { trimStoppedLog } from "../src/log/trim-stopped-log.ts";
import { StoppedLogs } from "../src/server/data-directory/stopped-logs.ts";
import { connect, machineOf, orders, startBrokerOn } from "./crash-workload.ts";
import { JournalRig } from "./journal.fixture.ts";
import { loggerInto } from "./crash-guarantees.ts";
import { batchOf } from "./test-client.ts";
import { fillSegments, withSimulatedBroker, valuesOf } from "./world.ts";

for (const [bytes, left] of [
  [1, [1, 2, 3]],
  [Infinity, [3]],
] as const) {
  test(`a node starts on a full disk after at least ${bytes} bytes were deleted`, async () => {
    const sim = simulatedRuntime({ seed: 1 });
    const batch = () => batchOf(["x".repeat(10_000)], { timestamp: sim.clock.nowMs() });
    await sim.run(async () => {
      const disk = new SimulatedDisk({ clock: sim.clock, capacityBytes: 100_000 });
      const first = machineOf(sim, disk, "first");
      const client = await connect(sim, await startBrokerOn(first));
      await client.createTopic("orders", { configs: { "segment.ms": "1000" } });
      for (let count = 0; count < 3; count += 1) {
        await client.produce(orders, batch());
        await sim.clock.after(1_500);
      }
      disk.open("/other", { mode: "new" }).append([new Uint8Array(disk.space("/").usableBytes)]);
      const second = first.kill();
      await assert.rejects(startBrokerOn(second), /run: naru free-space --data-dir \/data/);

      const logs = new StoppedLogs(second, "/data");
      for (const deletion of await logs.plan("orders", bytes)) await logs.delete(deletion);
      const lines: string[] = [];
      const again = await connect(sim, await startBrokerOn(second.crash(), loggerInto(lines)));
      await again.produce(orders, batchOf(["new"], { timestamp: sim.clock.nowMs() }));
      assert.deepEqual([...(await again.fetchAll(orders)).records.keys()], left);
      assert.doesNotMatch(lines.join(), /missing/);
    });
  });
}

test("emptying a stopped log does not reuse journaled offsets, and keeps other logs' journal entries", async () => {
  const rig = new JournalRig();
  await rig.sim.run(async () => {
    await rig.startJournaling();
    await rig.rounds(3);
    const { logEndOffset } = rig.log(0);
    rig.losePower();
    await rig.removing(
      0,
      () => true,
      () => trimStoppedLog(rig.disk, "/data/t-0", undefined),
    );
    await rig.start();
    await rig.check();
    assert.equal(rig.log(0).logStartOffset, logEndOffset);
  });
});

test("removeDeleted frees the files of deleted topics and segments, and returns their size", () =>
  withSimulatedBroker(async (world) => {
    await fillSegments(world, orders);
    await fillSegments(world, { topic: "bills", partition: 0 });
    await world.client.deleteTopic("bills");
    await world.client.deleteRecords(orders, 3);
    // The first retention check has run by then, and file.delete.delay.ms has not passed.
    await world.sim.clock.after(30_000);

    const stopped = world.machine.kill();
    const { disk } = stopped;
    const sizeOf = (prefix: string): number =>
      disk
        .list("/data")
        .filter(({ name }) => name.startsWith(prefix))
        .flatMap(({ name }) => disk.list(`/data/${name}`))
        .reduce((sum, { bytes }) => sum + bytes, 0);
    const before = { bills: sizeOf("bills"), orders: sizeOf("orders") };

    const logs = new StoppedLogs(stopped, "/data");
    const freedBytes = await logs.removeDeleted();
    logs.release();

    assert.ok(before.bills > 0 && sizeOf("orders") < before.orders);
    assert.equal(freedBytes, before.bills + before.orders - sizeOf("orders"));
    assert.equal((await valuesOf(await world.restart(disk), orders)).join(), "3,4,5,6,7,8");
  }));
