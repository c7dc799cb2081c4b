import assert from "node:assert/strict";
import { test } from "node:test";
import { HoldLimit, NOT_QUIET } from "./hold-limit.ts";

const [MINUTE, HOUR] = [60_000, 3_600_000];

/** Returns the limit after the input has reached each of these minutes. */
function limitAfter(releaseTime: number, minutes: readonly number[]): number {
  const limit = new HoldLimit();
  return minutes.map((minute) => limit.update([{ from: 1, releaseTime }], minute * MINUTE)).at(-1)!;
}

const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, at) => from + at);

test("the wait for a quiet partition ends for each held result an hour after it was due", () => {
  const limits = [600, 659, 720, 1_200, 1_260].map((minute) =>
    limitAfter(10 * HOUR, range(0, minute)),
  );
  assert.deepEqual(limits, [0, 0, HOUR + 1, 9 * HOUR + 1, Infinity]);
});

test("a pause of all input hardly counts, and results that need no record are always awaited", () => {
  assert.equal(limitAfter(MINUTE, [...range(0, 2), ...range(600, 645)]), 0);
  assert.equal(limitAfter(MINUTE, [...range(0, 2), ...range(600, 655)]), Infinity);
  assert.equal(limitAfter(NOT_QUIET, range(0, 2_000)), 0);
});
