import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize, sample } from "@naru/harness/test-size";

import { SimulatedRandom } from "@naru/runtime/simulated";

import {
  Model,
  checkAfterCrash,
  checkLog,
  runWorkload,
  newDisk,
  openLog,
  untilCrash,
} from "./crash.fixture.ts";

const STRIDE = bySize({ small: 13, medium: 3, large: 1 });
const OUTCOMES = sample(["first", "second", "third", "fourth"]);

// Goal: after a power loss at any point, no record reported as durable is missing or changed, and
// all state derived from the log is consistent with it.
// Method: repeat the workload, crashing one disk call later each time. Each crash is checked with
// several random losses of unsynced data.
test("a crash at any disk call loses nothing that was synced", async () => {
  const calls = await countWorkloadCalls();
  assert.ok(calls > 300, `the workload is long enough: ${calls} calls`);
  for (let call = 1; call <= calls; call += STRIDE) {
    const disk = newDisk("life");
    await disk.syncFolder("/");
    const model = new Model();
    disk.crashAt(disk.callCount + call);
    await untilCrash(() => runWorkload(disk, model));
    for (const outcome of OUTCOMES) {
      const left = disk.crash(new SimulatedRandom(`${outcome} of ${call}`));
      await checkAfterCrash(left, model).catch((error: unknown) => {
        throw new Error(`crash at call ${call}, ${outcome} outcome`, { cause: error });
      });
    }
  }
});

// Goal: recovery can be interrupted at any point and restarted.
test("a crash at any disk call during recovery loses nothing that was synced", async () => {
  const calls = await countWorkloadCalls();
  for (let call = 7; call <= calls; call += 11 * STRIDE) {
    const disk = newDisk("life");
    await disk.syncFolder("/");
    const model = new Model();
    disk.crashAt(disk.callCount + call);
    await untilCrash(() => runWorkload(disk, model));
    for (let second = 1; ; second += STRIDE) {
      const left = disk.crash(new SimulatedRandom(`${call}`));
      left.crashAt(second);
      const isDone = await untilCrash(async () => {
        const rig = await openLog(left);
        // Once recovery completes, the recovered records must be durable.
        model.sawSynced(await rig.readAll());
      });
      await checkAfterCrash(left.crash(new SimulatedRandom(`${call}, ${second}`)), model).catch(
        (error: unknown) => {
          throw new Error(`crash at call ${call}, then at ${second} of the recovery`, {
            cause: error,
          });
        },
      );
      if (isDone) break;
    }
  }
});

async function countWorkloadCalls(): Promise<number> {
  const disk = newDisk("life");
  const model = new Model();
  const before = disk.callCount;
  await runWorkload(disk, model);
  const calls = disk.callCount - before;
  await checkLog(await openLog(disk), model);
  return calls;
}
