import assert from "node:assert/strict";
import { test } from "node:test";
import { Ledger } from "../cluster/ledger.ts";
import { findCountProblems, findLogProblems, GroupHistory } from "./history.ts";

// Offsets 0 to 3 are acknowledged, and the outcome of offset 4 is unknown.
const ledger = new Ledger();
const sent = ledger.add("producer", { topic: "orders", partition: 0 }, 5);
for (const { value } of sent.slice(0, 4)) ledger.setOutcome(value, "acknowledged");

const recordsAt = (offsets: number[]) => offsets.map((offset) => ({ ...sent[offset]!, offset }));

/** Returns the history of a group whose first member commits `committedOffset` and leaves. */
function handover(first: number[], committedOffset: number, second: number[]): GroupHistory {
  const history = new GroupHistory();
  for (const record of recordsAt(first)) history.onRecord(record);
  history.committedOffset = committedOffset;
  for (const record of recordsAt(second)) history.onRecord(record);
  return history;
}

test("uncommitted records may be redelivered, and an unacknowledged one may be missing", async () => {
  const history = handover([0, 1, 2], 1, [1, 2, 3]);

  assert.deepEqual(await history.findProblems(ledger), []);
  assert.equal(history.repeatedCount, 2);
});

test("a gap at the handover and an unread end both count as skipped", async () => {
  assert.deepEqual(await handover([0], 1, [3]).findProblems(ledger), ["2 skipped"]);
  assert.deepEqual(await handover([0], 1, [1, 2]).findProblems(ledger), ["1 skipped"]);
});

test("a silent reset to before the committed offset is a problem", async () => {
  assert.deepEqual(await handover([0, 1, 2], 3, [1, 2, 3]).findProblems(ledger), [
    "2 redelivered after their commit",
  ]);
});

test("a logged reset and a failed member are problems, even if no record is affected", async () => {
  const resets = [
    "orders-0: offset 2 is out of range. Resetting to offset 2.",
    "Fetch position FetchPosition{offset=2} is out of range for partition orders-0, resetting offset",
  ];
  const history = handover([0, 1], 2, [2, 3]);
  for (const line of [...resets, "Node 3 disconnected."]) history.onLog(line);
  history.onError(new Error("fenced"));

  assert.deepEqual(await history.findProblems(ledger), [
    ...resets.map((line) => `reset an offset: ${line}`),
    "a member failed: Error: fenced",
  ]);
});

test("a log must have each acknowledged record once and in order", async () => {
  const problemsOf = (offsets: number[]) => findLogProblems(ledger, recordsAt(offsets));

  assert.deepEqual(await problemsOf([0, 1, 2, 3, 4]), []);
  assert.deepEqual(await problemsOf([0, 1, 3]), ["1 lost"]);
  assert.deepEqual(await problemsOf([0, 1, 1, 2, 3]), ["1 duplicated"]);
  assert.deepEqual(await problemsOf([0, 2, 1, 3]), ["1 reordered"]);
});

test("a count must emit every number up to the number of input records, once", () => {
  const recordsOf = (values: number[]) =>
    values.map((value) => ({ topic: "orders", partition: 0, key: "a", value: String(value) }));
  const problemsOf = (counts: number[]) =>
    findCountProblems(recordsOf([7, 8, 9]), recordsOf(counts));

  assert.deepEqual(problemsOf([1, 2, 3]), []);
  assert.deepEqual(problemsOf([1, 2, 2]), ["a has 3 records, but 3 updates that end at 2"]);
  for (const counts of [[], [1, 2], [1, 1, 3], [1, 2, 3, 4]])
    assert.equal(problemsOf(counts).length, 1);
});
