import assert from "node:assert/strict";
import { test } from "node:test";
import { crashAt, failSync } from "./crash-runs.ts";

const OUTCOMES = 4;
/** The disk calls at which a second crash interrupts the recovery from the first. */
const CRASHES_AGAIN = [9, 25, 40, 55, 70, 90, 115];

test(
  "acknowledged writes survive a power loss at any disk call",
  { timeout: 600_000 },
  async () => {
    let crashes = 0;
    for (let call = 1; ; call += 1) {
      if ((await crashAt(call, { outcomes: OUTCOMES })) === "lived on") break;
      crashes += 1;
    }
    assert.ok(crashes > 700, `${crashes} crashes`);
  },
);

test(
  "a second power loss during recovery loses no acknowledged write",
  { timeout: 600_000 },
  async () => {
    for (let call = 60, turn = 0; ; call += 5, turn += 1) {
      const crashAgainAt = CRASHES_AGAIN[turn % CRASHES_AGAIN.length]!;
      if ((await crashAt(call, { outcomes: 2, crashAgainAt })) === "lived on") break;
    }
  },
);

test("a restart after any failed sync makes the data durable", { timeout: 600_000 }, async () => {
  let syncNumber = 1;
  while ((await failSync(syncNumber)) === "failed") syncNumber += 1;
  assert.ok(syncNumber > 100, `${syncNumber} syncs`);
});
