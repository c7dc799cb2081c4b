import assert from "node:assert/strict";
import { test } from "node:test";
import { highestIdIn, idFloorRecords, inMemoryIdFloor, restoredIdFloor } from "./id-floor.ts";
import { RegistryState } from "./registry-state.ts";
import { INT32_MAX } from "./schema-records.ts";

const DAY_MS = 86_400_000;
const backupMs = 1_798_761_600_000;

test("the floor of a restore rises by one each second, also above imported IDs", () => {
  for (const maxId of [0, 500, 900_000_000]) {
    const floorAfter = (ms: number): number =>
      restoredIdFloor({ maxId, backupMs, nowMs: backupMs + ms });

    assert.ok(floorAfter(0) > Math.max(maxId, 30_000_000));
    assert.equal(floorAfter(999), floorAfter(0));
    assert.equal(floorAfter(DAY_MS), floorAfter(0) + 86_400);
  }
});

test("a wrong clock neither lowers the IDs of a restore nor uses them up", () => {
  assert.equal(restoredIdFloor({ maxId: 7, backupMs, nowMs: 0 }), 8);
  assert.ok(restoredIdFloor({ maxId: 7, backupMs, nowMs: backupMs + 60_000 * DAY_MS }) < 1.1e9);
});

test("the floor of an in-memory registry rises each millisecond, and wraps within an int32", () => {
  assert.equal(inMemoryIdFloor(backupMs + 1), inMemoryIdFloor(backupMs) + 1);
  assert.ok(inMemoryIdFloor(2e9 - 1) < INT32_MAX - 1e8);
  assert.equal(inMemoryIdFloor(2e9), inMemoryIdFloor(0));
});

test("the records of a floor add no subject, and keep the floor after compaction", () => {
  const records = idFloorRecords(5_000);

  for (const replayed of [records, records.slice(1)]) {
    const state = new RegistryState();
    for (const record of replayed) state.replay(record);
    assert.deepEqual([state.maxId, state.subjects(), state.configs.size], [4_999, [], 0]);
    assert.equal(highestIdIn(replayed[0]!.value!), 4_999);
  }
});
