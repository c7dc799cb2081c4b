// The broker on a simulated disk with the rules of Windows and macOS.
import assert from "node:assert/strict";
import { test } from "node:test";

import { RecordBatchBuilder } from "@naru/protocol";
import type { Clock, DiskEntry } from "@naru/runtime";
import { SimulatedDisk, simulatedRuntime } from "@naru/runtime/simulated";

import { readOffsetCheckpoint } from "../src/log/checkpoint-file.ts";
import { DATA_DIR, Guarantees, runWorkload, machineOf } from "./crash-workload.ts";
import { withSimulatedBroker, type BrokerFixture } from "./world.ts";

const ORDERS = { topic: "orders", partition: 0 };

function windowsDisk(clock: Clock, scanMsMax = 0): SimulatedDisk {
  return new SimulatedDisk({ clock, latencyMsMax: 5, openFileRules: { scanMsMax } });
}

/** Runs `script` against a broker on Windows that has the topic `orders`. */
function onWindows(script: (world: BrokerFixture) => Promise<void>): Promise<void> {
  return withSimulatedBroker(async (first) => {
    await first.broker.close();
    const world = await first.restart(windowsDisk(first.sim.clock));
    await world.client.createTopic("orders");
    await world.send(ORDERS, "first");

    await script(world);
    await world.broker.close();
  });
}

/** Resolves file names case-insensitively, as Windows and macOS do by default. */
class CaseInsensitiveDisk extends SimulatedDisk {
  override stat(path: string): DiskEntry | undefined {
    return super.stat(path) ?? super.stat(path.toLowerCase());
  }
}

test("retention, topic deletion and a restart obey the rules of Windows for open files", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const disk = windowsDisk(sim.clock, 500);
  await sim.run(runWorkload(sim, machineOf(sim, disk, "life 0"), new Guarantees()));
  assert.notEqual(disk.stat(`${DATA_DIR}/orders-0`), undefined);
  assert.equal(disk.openFileCount, 0);
});

test("compaction obeys the rules of Windows for open files", () =>
  withSimulatedBroker(
    async (first) => {
      await first.broker.close();
      const disk = windowsDisk(first.sim.clock, 500);
      const { client, sim, broker } = await first.restart(disk);
      const topicPartition = { topic: "balances", partition: 0 };
      const configs = { "cleanup.policy": "compact", "internal.segment.bytes": "1000" };
      await client.createTopic(topicPartition.topic, { configs });
      for (let count = 0; count < 200; count += 1) {
        const builder = new RecordBatchBuilder().begin();
        builder.append({
          timestamp: sim.clock.nowMs(),
          key: Buffer.from("k"),
          value: Buffer.from("v"),
        });
        await client.produce(topicPartition, builder.build());
        await sim.clock.after(50);
      }
      assert.ok((await client.fetchAll(topicPartition)).records.size < 100);
      await broker.close();
      assert.equal(disk.openFileCount, 0);
    },
    { config: { "log.cleaner.backoff.ms": "1000" } },
  ));

test("deleting a topic waits for a sync that keeps its segment open", () =>
  onWindows(async ({ client, sim, machine: { disk } }) => {
    const segment = disk.open(`${DATA_DIR}/orders-0/${"0".repeat(20)}.log`, { mode: "existing" });
    const speedUp = disk.slowBy(1_000);
    void segment.sync();
    speedUp();
    segment.close();

    assert.equal(await client.deleteTopic("orders"), "NONE");
    await sim.clock.after(2_000);
    assert.equal(disk.stat(`${DATA_DIR}/orders-0`), undefined);
  }));

for (const { heldMs, warningCount } of [
  { heldMs: 10_000, warningCount: 0 },
  { heldMs: 45_000, warningCount: 1 },
]) {
  test(`a checkpoint that another program holds for ${heldMs} ms is written afterwards`, () =>
    onWindows(async ({ send, sim, lines, machine: { disk } }) => {
      const path = `${DATA_DIR}/replication-offset-checkpoint`;
      const held = disk.open(path, { mode: "any" });
      await sim.clock.after(heldMs);
      assert.equal((await send(ORDERS, "second")).error, "NONE");

      held.close();
      await sim.clock.after(6_000);
      assert.deepEqual(readOffsetCheckpoint(disk, path).offsets, [{ ...ORDERS, offset: 2 }]);
      assert.equal(lines.filter((line) => line.includes("in use")).length, warningCount);
    }));
}

test("topics that would share a directory on a case-insensitive disk are rejected", () =>
  withSimulatedBroker(async (first) => {
    assert.equal(await first.client.createTopic("orders"), "NONE");
    assert.equal(await first.client.createTopic("Orders"), "NONE");
    await first.broker.close();

    const disk = new CaseInsensitiveDisk({ clock: first.sim.clock });
    const { client, broker } = await first.restart(disk);
    assert.equal(await client.createTopic("orders"), "NONE");
    assert.equal(await client.createTopic("Orders"), "INVALID_TOPIC_EXCEPTION");
    assert.equal(disk.stat(`${DATA_DIR}/Orders-0`)?.name, "orders-0");
    assert.equal(await client.deleteTopic("orders"), "NONE");
    assert.equal(await client.createTopic("Orders"), "NONE");
    await broker.close();
  }));
