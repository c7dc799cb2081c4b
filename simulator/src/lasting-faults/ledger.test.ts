import assert from "node:assert/strict";
import { test } from "node:test";
import { Ledger } from "./ledger.ts";

/** Delivers offsets 0 to 2, which are committed, and then these offsets. */
function findingsAfter(offsets: readonly number[]): string[] {
  const ledger = new Ledger();
  for (const offset of [0, 1, 2]) ledger.onDelivered("group", { partition: 0, offset });

  ledger.hasCommits = true;
  for (const offset of offsets) ledger.onDelivered("group", { partition: 0, offset });
  return ledger.findings;
}

test("a redelivery is permitted, but a skip or a return to the beginning is a reset", () => {
  assert.deepEqual(findingsAfter([3, 2, 3, 4]), []);
  assert.match(findingsAfter([4]).join(), /^offset reset: group moved from offset 3 to 4/);
  assert.match(findingsAfter([0]).join(), /^offset reset: group moved from offset 3 to 0/);
});

test("a read must include the records that were acknowledged before it began", () => {
  const ledger = new Ledger();
  ledger.onAcknowledged("key", 5);
  const check = ledger.beginRead("reader");
  ledger.onAcknowledged("key", 6);

  check(new Map([["key", 5]]));
  assert.deepEqual(ledger.findings, []);

  check(new Map([["key", 4]]));
  assert.deepEqual(ledger.findings, ["early end: reader read 'key' up to record 4 of 5."]);
});

test("a committed count must rise, and end at the number of records", () => {
  const ledger = new Ledger();

  ledger.onCount("key", 2);
  ledger.onCount("key", 2);

  assert.deepEqual(ledger.findings, ["early end: store restore counted 'key' as 2 after 2."]);
  assert.deepEqual(ledger.wrongCounts(new Map([["key", 2]])), []);
  assert.equal(ledger.wrongCounts(new Map([["key", 3]])).length, 1);
});
