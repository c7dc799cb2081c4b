import assert from "node:assert/strict";
import { test } from "node:test";
import { ProgressWatch } from "./progress-watch.ts";

function startWatch(): { watch: ProgressWatch; advance: (ms: number) => void } {
  let nowMs = 0;
  const watch = new ProgressWatch({ monotonicMs: () => nowMs });
  watch.start("reader", [0]);
  return { watch, advance: (ms) => void (nowMs += ms) };
}

test("a wait of 40 s is permitted, and a longer one is a stall", () => {
  const { watch, advance } = startWatch();

  advance(40_000);
  watch.onProgress("reader", 0);
  assert.deepEqual(watch.findings, []);

  advance(40_100);
  watch.onProgress("reader", 0);
  assert.deepEqual(watch.findings, [
    "stall: reader made no progress on partition 0 for 40.1 s from 40000 ms.",
  ]);
});

test("progress on one partition does not hide a wait on another that never ends", () => {
  const { watch, advance } = startWatch();
  watch.start("writer", [0, 1]);
  watch.stop("reader");

  advance(30_000);
  watch.onProgress("writer", 0);
  advance(30_000);
  watch.stopAll();

  assert.match(watch.findings.join(), /^stall: writer .* partition 1 for 60.0 s/);
});

test("after a crash, a wait counts from the end of the timeout", () => {
  const { watch, advance } = startWatch();

  watch.onCrash("reader", 45_000);
  advance(1_000);
  watch.onProgress("reader", 0);
  advance(85_000);
  watch.onProgress("reader", 0);

  assert.match(watch.findings.join(), /for 41.0 s from 45000 ms/);
});

test("a crash does not excuse the wait before it", () => {
  const { watch, advance } = startWatch();

  advance(41_000);
  watch.onCrash("reader", 45_000);

  assert.match(watch.findings.join(), /for 41.0 s from 0 ms/);
});
