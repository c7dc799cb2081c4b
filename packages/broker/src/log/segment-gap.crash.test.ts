import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";

import { SimulatedRandom } from "@naru/runtime/simulated";
import type { SimulatedDisk } from "@naru/runtime/simulated";

import { Model, checkAfterCrash, newDisk, openLog, untilCrash } from "./crash.fixture.ts";
import { DIRECTORY, LogRig, batch, marker } from "./log.fixture.ts";

// Segments must be deleted in order. A crash may leave some of them, but never a gap between two
// remaining segments.
for (const [name, change] of [
  ["deleting the oldest segments", deleteOldest],
  ["truncating over several segments", truncateOverSeveral],
] as const) {
  test(`a crash while ${name} leaves no gap between segments`, async () => {
    for (let call = 1; ; call += bySize({ small: 7, medium: 1 })) {
      const disk = newDisk("hole");
      const model = new Model();
      const rig = await fillSegments(disk, model);
      disk.crashAt(disk.callCount + call);
      const isDone = await untilCrash(() => change(rig, model));
      for (let outcome = 0; outcome < 3; outcome += 1) {
        await checkAfterCrash(disk.crash(new SimulatedRandom(`${call} ${outcome}`)), model);
      }
      if (isDone) break;
    }
  });
}

// A killed process leaves its writes in the page cache, and power may fail after the restart.
test("records recovered after a kill are durable once the log is open", async () => {
  const disk = newDisk("kill");
  await disk.syncFolder("/");
  const model = new Model();
  const killed = await openLog(disk);
  for (let count = 0; count < 20; count += 1) {
    killed.stage(batch({ valueBytes: 100 }));
    await killed.turn();
  }
  const again = await openLog(disk);
  assert.equal(again.log.syncedEndOffset, 20);
  model.recordAppend(await again.readAll());
  model.sawSynced(await again.readAll());
  for (let outcome = 0; outcome < 10; outcome += 1) {
    await checkAfterCrash(disk.crash(new SimulatedRandom(`${outcome}`)), model);
  }
});

// A segment's records can be synced before it rolls, but its indexes are synced only afterwards.
test("a segment that ends at the recovery point keeps its aborted transactions", async () => {
  const disk = newDisk("roll");
  await disk.syncFolder("/");
  const rig = await LogRig.open({ disk });
  await rig.append(batch({ producerId: 7, sequence: 0, isTransactional: true }), {
    origin: "coordinator",
  });
  await rig.append(marker("ABORT", { producerId: 7 }), { origin: "coordinator" });
  await rig.log.sync();
  const { recoveryPoint } = rig.log;
  rig.log.roll();
  await disk.syncFolder(DIRECTORY);
  for (let outcome = 0; outcome < 10; outcome += 1) {
    const crashed = disk.crash(new SimulatedRandom(outcome));
    const { log } = await LogRig.open({ disk: crashed, recoveryPoint });
    assert.deepEqual(log.abortedTransactions(0, 2), [{ producerId: 7, firstOffset: 0 }]);
  }
});

async function fillSegments(disk: SimulatedDisk, model: Model): Promise<LogRig> {
  await disk.syncFolder("/");
  const rig = await openLog(disk);
  for (let count = 0; count < 30; count += 1) {
    rig.stage(batch({ valueBytes: 60 }));
    await rig.turn();
  }
  await rig.log.sync();
  rig.log.updateHighWatermark(30);
  assert.ok(rig.log.segmentCount > 6);
  model.recordAppend(await rig.readAll());
  model.sawSynced(await rig.readAll());
  return rig;
}

async function deleteOldest({ log, clock }: LogRig, model: Model): Promise<void> {
  model.floor = 25;
  log.raiseLogStartOffset(25);
  await log.applyRetention(clock.nowMs());
  await clock.advance(20);
}

async function truncateOverSeveral({ log }: LogRig, model: Model): Promise<void> {
  model.truncating(8);
  await log.truncateTo(8);
  model.truncated(8);
}
