import assert from "node:assert/strict";
import { test } from "node:test";
import type { Disk } from "@naru/runtime";
import { offsetFileName } from "../src/log/file-names.ts";
import { orders } from "./crash-workload.ts";
import { killAndRestart, fillSegments, withSimulatedBroker } from "./world.ts";

const segment = (offset: number): string => `/data/orders-0/${offsetFileName(offset, ".log")}`;

/** Leaves the zeros that a real file has after a truncation and a positioned write. */
function punchHole(disk: Disk, path: string, share = 1): void {
  const file = disk.open(path, { mode: "existing" });
  file.writeAt(new Uint8Array(Math.round(file.bytes * share)), 0);
}

function copyDirectory(disk: Disk, { from, to }: { from: string; to: string }): void {
  disk.makeFolder(to);
  for (const { name, kind, bytes } of disk.list(from)) {
    const paths = { from: `${from}/${name}`, to: `${to}/${name}` };
    if (kind === "folder") copyDirectory(disk, paths);
    else disk.open(paths.to, { mode: "new" }).append([disk.readWhole(paths.from, bytes)]);
  }
}

function replaceDirectory(disk: Disk): void {
  disk.rename("/data", "/aside");
  copyDirectory(disk, { from: "/aside", to: "/data" });
}

for (const [verb, change] of [
  ["truncated", (disk: Disk) => punchHole(disk, segment(0))],
  ["replaced", replaceDirectory],
] as const) {
  for (const waitMs of [0, 1_000]) {
    test(`a ${verb} segment is reported ${waitMs > 0 ? "within a second" : "at shutdown"}`, () =>
      withSimulatedBroker(async ({ client, send, machine, sim, broker, lines }) => {
        await client.createTopic(orders.topic);
        await send(orders, "before");
        change(machine.disk);
        await send(orders, "after");
        await (waitMs > 0 ? sim.clock.after(waitMs) : assert.rejects(broker.close()));

        assert.match(lines.join(), new RegExp(`Stopping the broker: .* was ${verb} while`));
        assert.doesNotMatch(lines.join(), /records are kept/);
        await assert.rejects(broker.closed);
        assert.equal(machine.disk.stat("/data/.kafka_cleanshutdown"), undefined);
      }));
  }
}

test("a truncated segment of an idle partition is detected within a minute", () =>
  withSimulatedBroker(async (world) => {
    await fillSegments(world, orders);
    world.machine.disk.open(segment(6), { mode: "existing" }).truncate(10);
    await world.sim.clock.after(60_000);

    assert.match(world.lines.join(), /Stopping the broker: .* was truncated/);
  }));

test("a file system that reports stale sizes does not stop the broker", () =>
  withSimulatedBroker(async (world) => {
    const { disk } = world.machine;
    const stat = disk.stat.bind(disk);
    disk.stat = (path) => {
      const entry = stat(path);
      return entry && path.endsWith(".log") ? { ...entry, bytes: 0 } : entry;
    };
    await fillSegments(world, orders);
    await world.broker.close();

    assert.doesNotMatch(world.lines.join(), /Stopping the broker/);
  }));

for (const baseOffset of [3, 6]) {
  test(`a fetch of a hole in segment ${baseOffset} fails, and is logged once`, () =>
    withSimulatedBroker(async (world) => {
      await fillSegments(world, orders);
      await world.broker.close();
      const again = await killAndRestart(world, (disk) =>
        punchHole(disk, segment(baseOffset), 2 / 3),
      );

      const errors: string[] = [];
      for (const offset of [baseOffset, baseOffset + 1, baseOffset + 2]) {
        errors.push((await again.client.fetch(orders, offset)).error);
      }

      assert.deepEqual(errors, ["CORRUPT_MESSAGE", "CORRUPT_MESSAGE", "NONE"]);
      assert.equal(again.lines.filter((line) => line.includes("cannot be read")).length, 1);
    }));
}

test("recovery saves the valid batches after a hole", () =>
  withSimulatedBroker(async (world) => {
    await fillSegments(world, orders);
    await world.broker.close();
    const bytes = world.machine.disk.readWhole(segment(6), 1_000);
    const again = await killAndRestart(world, async (disk) => {
      punchHole(disk, segment(6), 1 / 3);
      await disk.unlink("/data/recovery-point-offset-checkpoint");
      await disk.unlink("/data/.kafka_cleanshutdown");
    });

    const { disk } = again.machine;
    const saved = disk.list("/data").find(({ name }) => /^0+7\..*\.detached\.log$/.test(name));
    assert.deepEqual(
      disk.readWhole(`/data/${saved?.name}`, 1_000),
      bytes.subarray(bytes.length / 3),
    );
    // The last offset is the marker that ends the lost range.
    const { records } = await again.client.fetchAll(orders);
    assert.deepEqual([...records.keys()], [0, 1, 2, 3, 4, 5, 8]);
  }));
