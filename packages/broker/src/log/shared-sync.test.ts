import assert from "node:assert/strict";
import { test } from "node:test";
import { SimulatedClock } from "@naru/runtime/simulated";
import { sharedSync } from "./shared-sync.ts";

test("callers that arrive during a sync share the next one", async () => {
  const clock = new SimulatedClock();
  let completedCount = 0;
  const sync = sharedSync(async () => {
    await clock.after(10);
    completedCount += 1;
  });
  const calls = [1, 3, 5, 15].map(async (delayMs) => {
    await clock.after(delayMs);
    await sync();
    return completedCount;
  });
  assert.deepEqual(await clock.run(Promise.all(calls)), [1, 2, 2, 3]);
});
