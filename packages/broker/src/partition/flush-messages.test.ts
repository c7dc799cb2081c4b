import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { batch } from "../log/log.fixture.ts";
import { PartitionRig } from "./partition.fixture.ts";

describe("flush.messages=1", () => {
  for (const [acks, flush] of [
    [0, "disk"],
    [1, "disk"],
    [1, "page-cache"],
    [-1, "page-cache"],
  ] as const) {
    test(`acks=${acks} with flush=${flush} is acknowledged and readable only after a sync`, async () => {
      const rig = await PartitionRig.open({ flush, config: { flushMessages: 1 } });
      const sent = rig.send(batch({ records: 3 }), acks);
      await rig.turn();
      assert.deepEqual([sent.error, rig.partition.highWatermark], [undefined, 0]);
      await rig.syncs();
      assert.deepEqual([sent.error, rig.partition.highWatermark], ["NONE", 3]);
      assert.equal(rig.partition.log.syncedEndOffset, 3);
    });
  }

  test("a duplicate waits for the same sync as the original", async () => {
    const rig = await PartitionRig.open({ config: { flushMessages: 1 } });
    const again = batch({ producerId: 7, sequence: 0 });
    rig.send(again, 1);
    await rig.turn();
    const second = rig.send(again, 1);
    await rig.turn();
    assert.equal(second.error, undefined);
    await rig.syncs();
    assert.deepEqual(second, { error: "NONE", offset: 0, responses: 1 });
  });

  test("a full disk fails an append even with acks=1", async () => {
    const rig = await PartitionRig.open({ config: { flushMessages: 1 } });
    rig.disk.failAt(({ kind }) => kind === "append", "ENOSPC");
    const sent = rig.send(batch(), 1);
    await rig.turn();
    assert.deepEqual([sent.error, sent.responses], ["KAFKA_STORAGE_ERROR", 1]);
  });
});

describe("flush.messages=3", () => {
  test("acknowledges two records immediately, and the third after a sync", async () => {
    const rig = await PartitionRig.open({ config: { flushMessages: 3 } });
    const syncs = rig.countSyncs();
    const [first, second] = [rig.send(batch(), 1), rig.send(batch(), 1)];
    await rig.syncs();
    assert.deepEqual([first.error, second.error, syncs.count], ["NONE", "NONE", 0]);
    const third = rig.send(batch(), 1);
    await rig.turn();
    assert.deepEqual([third.error, rig.partition.highWatermark], [undefined, 2]);
    await rig.syncs();
    assert.deepEqual([third.error, rig.partition.highWatermark], ["NONE", 3]);
    assert.deepEqual([rig.partition.log.syncedEndOffset, syncs.count], [3, 1]);
  });

  test("an append during a sync waits for that sync but does not start another", async () => {
    const rig = await PartitionRig.open({ config: { flushMessages: 3 } });
    const syncs = rig.countSyncs();
    rig.send(batch({ records: 3 }), 1);
    await rig.turn();
    const behind = rig.send(batch(), 1);
    await rig.turn();
    assert.equal(behind.error, undefined);
    await rig.syncs();
    assert.deepEqual([behind.error, rig.partition.highWatermark, syncs.count], ["NONE", 4, 1]);
  });
});
