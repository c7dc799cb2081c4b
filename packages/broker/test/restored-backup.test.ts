import assert from "node:assert/strict";
import { test } from "node:test";
import { replaceFile, writeOffsetCheckpoint } from "../src/log/checkpoint-file.ts";
import { markerName } from "../src/log/journal/journal-marker.ts";
import { backUp, extract } from "./backup.fixture.ts";
import { orders } from "./crash-workload.ts";
import { killAndRestart, fillSegments, withSimulatedBroker, valuesOf } from "./world.ts";

for (const history of ["newer segments", "a recreated topic", "a crashed broker"]) {
  test(`a backup that was extracted over ${history} is rejected`, () =>
    withSimulatedBroker(async (world) => {
      await fillSegments(world, orders);
      await world.broker.close();
      const backup = backUp(world.machine.disk, "/data");

      const second = await world.restart();
      if (history === "a recreated topic") {
        await second.client.deleteTopic(orders.topic);
        await fillSegments(second, orders);
      }
      await second.send(orders, "newer");
      if (history !== "a crashed broker") await second.broker.close();
      const { disk } = second.machine.kill();

      await extract(disk, backup);
      const mixed = backUp(disk, "/data");
      await assert.rejects(second.restart(disk), /09.log is not part of the log/);
      assert.deepEqual(backUp(disk, "/data"), mixed);

      await disk.removeFolder("/data");
      await extract(disk, backup);
      assert.equal((await valuesOf(await second.restart(disk), orders)).join(""), "012345678");
    }));
}

test("a journal marker in a cleanly closed log is rejected", () =>
  withSimulatedBroker(async (world) => {
    await fillSegments(world, orders);
    await world.broker.close();

    const path = `/data/orders-0/${markerName({ journalId: 1, key: 1, generation: 1 })}`;
    await replaceFile(world.machine.disk, path, new Uint8Array());
    await assert.rejects(world.restart(), /naru-journal.* is not part of the log/);
  }));

test("a lowered recovery point is not mistaken for a restore over newer data", () =>
  withSimulatedBroker(async (world) => {
    await fillSegments(world, orders);
    await world.broker.close();

    const second = await killAndRestart(world, (disk) =>
      writeOffsetCheckpoint(disk, "/data/recovery-point-offset-checkpoint", [
        { ...orders, offset: 3 },
      ]),
    );
    assert.equal((await valuesOf(second, orders)).join(""), "012345678");
  }));
