import assert from "node:assert/strict";
import { test } from "node:test";
import { replaceFile } from "../src/log/checkpoint-file.ts";
import { segmentsIn } from "../src/log/segment-files.ts";
import { orders } from "./crash-workload.ts";
import { killAndRestart, fillSegments, withSimulatedBroker, valuesOf } from "./world.ts";

const METADATA = "/data/__cluster_metadata-0";
const config = { "metadata.log.max.snapshot.interval.ms": 60_000 };

for (const end of ["a clean shutdown", "a kill"]) {
  test(`after ${end}, a node without its metadata log starts only once the log is back`, () =>
    withSimulatedBroker(async (world) => {
      await fillSegments(world, orders);
      if (end === "a clean shutdown") await world.broker.close();
      const { disk } = world.machine.kill();
      const { path } = segmentsIn(disk, METADATA)[0]!;
      disk.rename(path, "/data/moved");
      const before = [disk.list("/data"), disk.list(METADATA)];

      await assert.rejects(world.restart(disk), /metadata log is missing or empty.*orders-0/);
      assert.deepEqual([disk.list("/data"), disk.list(METADATA)], before);

      disk.rename("/data/moved", path);
      assert.equal((await valuesOf(await world.restart(disk), orders)).join(""), "012345678");
    }));
}

for (const [lost, from] of [
  ["any segment", 0],
  ["its later segment", -1],
] as const) {
  test(`a snapshot without ${lost} is used only on request`, () =>
    withSimulatedBroker(
      async (world) => {
        await fillSegments(world, orders);
        await world.sim.clock.after(61_000);
        await world.client.createTopic("earlier");
        await world.sim.clock.after(1_000);
        await world.client.createTopic("later");
        await world.broker.close();
        const { disk } = world.machine;
        const removed = segmentsIn(disk, METADATA).slice(from);
        for (const { path } of removed) await disk.unlink(path);

        if (lost === "any segment") {
          const { path } = removed.at(-1)!;
          await assert.rejects(world.restart(), new RegExp(`create the empty file ${path}`));
          await replaceFile(disk, path, new Uint8Array());
        }
        await assert.rejects(world.restart(), /delete \/data\/.kafka_cleanshutdown/);

        await disk.unlink("/data/.kafka_cleanshutdown");
        assert.equal((await valuesOf(await world.restart(), orders)).join(""), "012345678");
      },
      { config },
    ));
}

test("a stray directory of a current partition is reported, and can be attached", () =>
  withSimulatedBroker(async (world) => {
    const stray = `/data/orders-0.${"0".repeat(32)}-stray`;
    await fillSegments(world, orders);
    await world.broker.close();

    const second = await killAndRestart(world, (disk) => disk.rename("/data/orders-0", stray));
    assert.match(second.lines.join(), /-stray has the topic ID of orders-0/);
    await second.broker.close();

    const third = await killAndRestart(second, async (disk) => {
      await disk.removeFolder("/data/orders-0");
      disk.rename(stray, "/data/orders-0");
      await disk.unlink("/data/.kafka_cleanshutdown");
    });
    assert.equal((await valuesOf(third, orders)).join(""), "012345678");
  }));

for (const [location, extraBytes] of [
  ["between batches", 0],
  ["inside a batch", 30],
] as const) {
  test(`a cleanly closed metadata log that was truncated ${location} is rejected unchanged`, () =>
    withSimulatedBroker(async (world) => {
      const { disk } = world.machine;
      await fillSegments(world, orders);
      const { path, bytes } = segmentsIn(disk, METADATA)[0]!;
      await world.client.createTopic("later");
      await world.broker.close();
      disk.open(path, { mode: "existing" }).truncate(bytes + extraBytes);
      const before = [disk.list("/data"), disk.list(METADATA)];

      await assert.rejects(world.restart(), /ends at offset \d+, but ended at offset \d+/);
      assert.deepEqual([disk.list("/data"), disk.list(METADATA)], before);
    }));
}
