import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { root } from "../../../../../tools/releases/checkout.ts";
import { loadPackages } from "../packages.ts";
import { exampleLoad } from "./example-load.fixture.ts";
import type { Figures } from "./figures.ts";
import type { Load } from "./load.ts";
import { DRAIN_MS_MAX, runLoad } from "./run-load.ts";

const naru = await loadPackages(root);

async function figuresOf(changes: Partial<Load>): Promise<Figures> {
  const outcome = await runLoad({ ...exampleLoad, ...changes }, naru, 1);
  assert.ok(!("failure" in outcome), JSON.stringify(outcome));
  return outcome;
}

function assertNear(actual: number, expected: number, tolerance: number): void {
  assert.ok(Math.abs(actual - expected) <= tolerance, `${actual}, expected about ${expected}`);
}

test("a handler with half of the needed speed has the waits of a simple queue", slow, async () => {
  const figures = await figuresOf({ handler: { callMs: 150, recordMs: 50 } });

  // Record N arrives after N * 100 ms, and is finished after 100 + N * 200 ms.
  assertNear(figures.maxWaitMs, 10_100, 30);
  assertNear(figures.p99WaitMs, 10_000, 30);
  assert.equal(figures.finalLag, 50);
  assert.equal(figures.handlerCalls, 100);
  assert.deepEqual(await figuresOf({ handler: { callMs: 150, recordMs: 50 } }), figures);
});

test("an outage skips the good records that have no attempt left", slow, async () => {
  const { skipped, failedCalls, unfinished } = await figuresOf({
    outage: { atMs: 2_050, durationMs: 3_000 },
    options: { ...exampleLoad.options, retry: { attempts: 1 } },
  });

  assert.deepEqual([skipped, failedCalls, unfinished], [30, 30, 0]);
});

test("records behind a failing key wait until the end of the run", slow, async () => {
  const { unfinished, maxWaitMs } = await figuresOf({ hotKey: { backlog: 1, isFailing: true } });

  assert.equal(unfinished, 100);
  assertNear(maxWaitMs, exampleLoad.inputMs + DRAIN_MS_MAX, 500);
});

test("the records of a paused member wait for the takeover", slow, async () => {
  const { maxWaitMs, unfinished } = await figuresOf({
    topics: [{ partitionCount: 2, keyCount: 10, recordsPerSecond: 10 }],
    takeover: { atMs: 1_000, pausedMs: 20_000 },
  });

  assertNear(maxWaitMs, 21_500, 2_000);
  assert.equal(unfinished, 0);
});

for (const [ordering, expected] of [
  ["key", 0],
  ["none", 1],
] as const) {
  test(
    `with ordering ${ordering}, a call that times out leaves ${expected} stale keys`,
    slow,
    async () => {
      const { staleKeys } = await figuresOf({
        slowCall: { atMs: 0, durationMs: 8_000 },
        options: { ...exampleLoad.options, ordering, batch: false, handlerTimeoutMs: 100 },
      });

      assert.equal(staleKeys, expected);
    },
  );
}

test("a load with an unsupported option has a failure instead of figures", async () => {
  const options = { ...exampleLoad.options, isolateHotKeys: true };

  const outcome = await runLoad({ ...exampleLoad, options }, naru, 1);
  assert.match(JSON.stringify(outcome), /failure.*isolateHotKeys cannot be used/);
});
