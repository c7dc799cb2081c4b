import assert from "node:assert/strict";
import { test } from "node:test";
import { SimulatedClock } from "@naru/runtime/simulated";
import { indexes } from "../statistics.ts";
import { handlerLimit } from "./handler-limit.ts";

function search(clock: SimulatedClock, call: () => unknown, { signal } = new AbortController()) {
  return clock.run(
    handlerLimit(call, { clock, signal, stepMs: 1_000, threadsMax: 100, onStep() {} }),
  );
}

test("finds 8 threads and 80 calls/s for a handler that holds one of 8 connections for 100 ms", async () => {
  const clock = new SimulatedClock();
  const pool = indexes(8).map(() => Promise.resolve());
  const call = () => {
    pool.push(pool.shift()!.then(() => clock.after(100)));
    return pool.at(-1);
  };
  assert.deepEqual(await search(clock, call), { threads: 8, callsPerSecond: 80 });
});

test("scales a handler that only sleeps up to the maximum thread count", async () => {
  const clock = new SimulatedClock();
  assert.deepEqual(await search(clock, () => clock.after(4_000)), {
    threads: 100,
    callsPerSecond: 25,
  });
});

test("rejects if the handler fails, instead of reporting a high rate", async () => {
  await assert.rejects(
    search(new SimulatedClock(), () => assert.fail("no SMTP")),
    /handler failed.*no SMTP/,
  );
});

test("an abort ends the search even if the handler hangs", async () => {
  const [clock, stop] = [new SimulatedClock(), new AbortController()];
  clock.schedule(1_000, () => stop.abort(new Error("Ctrl-C")));
  await assert.rejects(
    search(clock, () => new Promise(() => {}), stop),
    /Ctrl-C/,
  );
});
