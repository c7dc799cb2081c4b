import assert from "node:assert/strict";
import { test } from "node:test";
import { Ledger } from "./ledger.ts";

test("weights each lost record by its send interval, and does not count unacknowledged records as lost", () => {
  const ledger = new Ledger(1);
  for (const ms of [200, 200, 200, 2, 2]) ledger.tick(ms);
  for (const tick of [0, 1, 2, 3]) ledger.record("acknowledged", { partition: 0, tick });
  for (const tick of [1, 0, 1, 0]) ledger.record("read", { partition: 0, tick });
  assert.deepEqual(ledger.audit(), {
    acknowledgedCount: 4,
    lostCount: 2,
    lostSeconds: 0.202,
    doubledCount: 2,
    reorderedCount: 1,
  });
});
