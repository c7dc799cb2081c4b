import assert from "node:assert/strict";
import { test } from "node:test";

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

// Goal: after a power loss at any point, no record reported as durable is missing or changed, and
// all state derived from the log is consistent with it.
// Method: repeat the workload, crashing a few disk calls later each time, with a random loss of
// unsynced data.
test("a crash at a sampled disk call loses nothing that was synced", async () => {
  const calls = await countWorkloadCalls();
  assert.ok(calls > 300, `the workload is long enough: ${calls} calls`);
  // Samples every third call. `workload.crash.slow.test.ts` covers all of them.
  for (let call = 1; call <= calls; call += 3) {
    const disk = newDisk("life");
    await disk.syncFolder("/");
    const model = new Model();
    disk.crashAt(disk.callCount + call);
    await untilCrash(() => runWorkload(disk, model));
    for (const outcome of ["first"]) {
      const left = disk.crash(new SimulatedRandom(`${outcome} of ${call}`));
      await checkAfterCrash(left, model).catch((error: unknown) => {
        throw new Error(`crash at call ${call}, ${outcome} outcome`, { cause: error });
      });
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
