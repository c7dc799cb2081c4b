// The broker on a simulated disk with the rules of Windows and macOS, where Naru cannot be tested.
import assert from "node:assert/strict";
import { test } from "node:test";

import { RecordBatchBuilder } from "@naru/protocol";
import { DiskError, type DiskEntry, type DiskFile, type OpenOptions } from "@naru/runtime";
import { SimulatedDisk, simulatedRuntime } from "@naru/runtime/simulated";

import { DATA_DIR, Guarantees, runWorkload, machineOf } from "./crash-workload.ts";
import { inWorld } from "./world.ts";

/** Windows cannot replace an open file, or rename or remove a directory that contains one. */
class WindowsDisk extends SimulatedDisk {
  readonly refused: string[] = [];
  readonly #open = new Set<DiskFile>();

  override open(path: string, options: OpenOptions): DiskFile {
    const file = super.open(path, options);
    const close = file.close.bind(file);
    this.#open.add(file);
    file.close = () => {
      this.#open.delete(file);
      close();
    };
    return file;
  }

  override rename(from: string, to: string): void {
    this.#refuseIfOpen((path) => path.startsWith(`${from}/`) || path === to);
    super.rename(from, to);
  }

  override async removeFolder(folder: string): Promise<void> {
    this.#refuseIfOpen((path) => path.startsWith(`${folder}/`));
    await super.removeFolder(folder);
  }

  #refuseIfOpen(isAffected: (path: string) => boolean): void {
    const path = [...this.#open].map((file) => file.path).find(isAffected);
    if (path === undefined) return;
    this.refused.push(path);
    throw new DiskError(`${path} is open.`, { code: "EACCES", path });
  }
}

/** Resolves file names case-insensitively, as Windows and macOS do by default. */
class CaseInsensitiveDisk extends SimulatedDisk {
  override stat(path: string): DiskEntry | undefined {
    return super.stat(path) ?? super.stat(path.toLowerCase());
  }
}

test("retention, topic deletion and a restart obey the rules of Windows for open files", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const disk = new WindowsDisk({ clock: sim.clock });
  await sim.run(runWorkload(sim, machineOf(sim, disk, "life 0"), new Guarantees()));
  assert.notEqual(disk.stat(`${DATA_DIR}/orders-0`), undefined);
  assert.deepEqual(disk.refused, []);
});

test("compaction obeys the rules of Windows for open files", () =>
  inWorld(
    async (first) => {
      await first.broker.close();
      const disk = new WindowsDisk({ clock: first.sim.clock });
      const { client, sim, broker } = await first.restart(disk);
      const place = { topic: "balances", partition: 0 };
      const configs = { "cleanup.policy": "compact", "internal.segment.bytes": "1000" };
      await client.createTopic(place.topic, { configs });
      for (let count = 0; count < 200; count += 1) {
        const builder = new RecordBatchBuilder().begin();
        builder.append({
          timestamp: sim.clock.nowMs(),
          key: Buffer.from("k"),
          value: Buffer.from("v"),
        });
        await client.produce(place, builder.build());
        await sim.clock.after(50);
      }
      assert.ok((await client.fetchAll(place)).records.size < 100);
      await broker.close();
      assert.deepEqual(disk.refused, []);
    },
    { config: { "log.cleaner.backoff.ms": "1000" } },
  ));

test("topics that would share a directory on a case-insensitive disk are rejected", () =>
  inWorld(async (first) => {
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
