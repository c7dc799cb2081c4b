import assert from "node:assert/strict";
import { test } from "node:test";
import type { Clock } from "./clock.ts";
import { waitAtMost } from "./wait-at-most.ts";

function manualClock() {
  const timers = new Set<() => void>();
  const schedule: Clock["schedule"] = (_, callback) => {
    timers.add(callback);
    return { cancel: () => timers.delete(callback) };
  };
  return { clock: { schedule } as Clock, timers };
}

test("the timeout ends the wait for work that never completes", async () => {
  const { clock, timers } = manualClock();
  const waiting = waitAtMost(clock, 100, new Promise(() => {})).then(() => "ended");
  for (const fire of timers) fire();
  assert.equal(await waiting, "ended");
});

test("work that completes or fails in time cancels the timer", async () => {
  const { clock, timers } = manualClock();
  await waitAtMost(clock, 100, Promise.resolve());
  await assert.rejects(waitAtMost(clock, 100, Promise.reject(new Error("failed"))), /failed/);
  assert.equal(timers.size, 0);
});
