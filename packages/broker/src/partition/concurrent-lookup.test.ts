import assert from "node:assert/strict";
import { test } from "node:test";

import { batch } from "../log/log.fixture.ts";
import { PartitionRig, SYNC_MS } from "./partition.fixture.ts";

const BATCH_COUNT = 10;

/** Starts a timestamp lookup that needs several reads of a rolled segment. */
async function searching(): Promise<{ rig: PartitionRig; search: Promise<unknown> }> {
  const config = { indexIntervalBytes: 2 ** 30, retentionMs: 1, fileDeleteDelayMs: 0 };
  const rig = await PartitionRig.open({ config });
  const { partition, clock } = rig;
  for (let timestamp = 1; timestamp <= BATCH_COUNT; timestamp += 1) {
    rig.send(batch({ valueBytes: 900_000, timestamp }));
    await clock.advance(2 * SYNC_MS);
  }
  partition.log.roll();
  await clock.run(partition.log.sync());
  const search = partition.lookUp((log) => log.offsetForTimestamp(BATCH_COUNT - 1));
  return { rig, search };
}

test("a lookup fails without a disk failure if its segment is deleted while it runs", async () => {
  const { rig, search } = await searching();
  const rejected = assert.rejects(search, { code: "CLOSED" });
  const { clock, partition, failures } = rig;
  assert.equal(await clock.run(partition.log.applyRetention(clock.nowMs())), 1);
  await clock.run(rejected);
  assert.deepEqual(failures, []);
});

test("a lookup does not reopen files if its log is closed while it runs", async () => {
  const { rig, search } = await searching();
  const rejected = assert.rejects(search, { code: "CLOSED" });
  await rig.clock.run(rig.partition.log.close({ clean: false }));
  await rig.clock.run(rejected);
  assert.equal(rig.disk.openFileCount, 0);
  assert.deepEqual(rig.failures, []);
});
