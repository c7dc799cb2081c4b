import assert from "node:assert/strict";
import { test } from "node:test";
import { limitOf, NOT_QUIET } from "./holds.ts";

const HOUR = 3_600_000;
const hold = { from: 1, releaseTime: 10 * HOUR };

function limitsAt(hours: readonly number[], [start, end] = [0, 0]): number[] {
  return hours.map((each) => limitOf(hold, each * HOUR, { start: start * HOUR, end: end * HOUR }));
}

test("the wait for a quiet partition ends for each held result an hour after it was due", () => {
  assert.deepEqual(limitsAt([10, 10.9, 12, 20, 21]), [0, 0, HOUR + 1, 9 * HOUR + 1, Infinity]);
});

test("a pause of all input restarts a wait that has not ended", () => {
  assert.deepEqual(limitsAt([30.9, 32], [10.5, 30]), [0, HOUR + 1]);
  assert.deepEqual(limitsAt([54], [30, 54]), [Infinity]);
});

test("results that need no later record are always awaited", () => {
  assert.equal(limitOf({ from: 1, releaseTime: NOT_QUIET }, 1_000 * HOUR, { start: 0, end: 0 }), 0);
});
