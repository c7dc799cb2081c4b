import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger, type Clock } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { HeartbeatTimer } from "./heartbeat-timer.ts";

test("a blocked event loop is logged once, and again only if it blocks twice as long", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const { clock } = sim;
  let blockedMs = 0;
  // Simulates user code that blocks the event loop, so that every timer fires late.
  const late: Clock = {
    nowMs: () => clock.nowMs() + blockedMs,
    monotonicMs: () => clock.monotonicMs() + blockedMs,
    schedule: (delayMs, callback) => clock.schedule(delayMs, callback),
    after: (delayMs) => clock.after(delayMs),
    keepAlive: () => clock.keepAlive(),
    atEndOfTurn: (callback) => clock.atEndOfTurn(callback),
    atEndOfNextTurn: (callback) => clock.atEndOfNextTurn(callback),
  };
  const warnings: string[] = [];
  let beats = 0;
  const timer = new HeartbeatTimer({
    clock: late,
    logger: { ...silentLogger, warn: (text: string) => warnings.push(text) },
    sendHeartbeat: () => Promise.resolve(void (beats += 1)),
  });
  timer.start(3_000);
  for (const ms of [0, 5_000, 5_000, 11_000]) {
    blockedMs += ms;
    await sim.run(clock.after(3_001));
  }
  timer.stop();
  assert.equal(beats, 4);
  const events = warnings.map((text) => /blocked for (\d+) ms/.exec(text)?.[1]);
  assert.deepEqual(events, ["5000", "11000"]);
});

test("heartbeats of members that joined at different times become aligned and are never late", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const { clock } = sim;
  const beats: number[][] = [[], []];
  for (const times of beats) {
    await sim.run(clock.after(400));
    const sendHeartbeat = async (): Promise<void> => void times.push(clock.monotonicMs());
    new HeartbeatTimer({ clock, logger: silentLogger, sendHeartbeat }).start(3_000);
  }
  await sim.run(clock.after(10_000));
  assert.deepEqual(beats, [
    [3_400, 6_000, 9_000],
    [3_800, 6_000, 9_000],
  ]);
});
