import assert from "node:assert/strict";
import { test } from "node:test";

import { originalReplicas, startReassignment, maybeCompleteReassignment } from "./reassignment.ts";

/** Formats the partition state after reassigning `from` to `to`, given the current ISR. */
function after(from: readonly number[], to: readonly number[], isr: readonly number[]): string {
  const moved = startReassignment({ replicas: from, adding: [], isr: from, elr: [] }, to);
  const directories = moved.replicas.map((id) => `d${id}`);
  const { placement, isr: isrLeft } = maybeCompleteReassignment({ ...moved, directories }, isr);
  const { replicas, adding, removing } = placement;
  assert.deepEqual(
    placement.directories,
    replicas.map((id) => `d${id}`),
  );
  return `${replicas.join()} isr ${isrLeft.join()} +${adding.join()} -${removing.join()}`;
}

test("a reassignment is complete when all new replicas are in sync", () => {
  assert.equal(after([1, 2], [2, 3], [1, 2]), "2,3,1 isr 1,2 +3 -1");
  assert.equal(after([1, 2], [2, 3], [1, 2, 3]), "2,3 isr 2,3 + -");
  assert.equal(after([1], [1, 2, 3], [1, 2]), "1,2,3 isr 1,2 +2,3 -");
  assert.equal(after([1], [1, 2, 3], [1, 2, 3]), "1,2,3 isr 1,2,3 + -");
});

test("removed replicas stay until the others are in sync", () => {
  assert.equal(after([1, 2], [2], [1]), "2,1 isr 1 + -1", "the ISR would be empty");
  assert.equal(after([1, 2, 3], [2, 3], [1, 2]), "2,3,1 isr 1,2 + -1", "a target replica lags");
  assert.equal(after([1, 2, 3], [2, 3], [1, 2, 3]), "2,3 isr 2,3 + -");
});

test("reordering the replicas only changes the preferred leader", () => {
  assert.equal(after([1, 2], [2, 1], [1, 2]), "2,1 isr 1,2 + -");
});

test("cancelling a reassignment restores the original replicas", () => {
  const moved = startReassignment({ replicas: [1, 2], adding: [], isr: [1, 2], elr: [] }, [2, 3]);
  assert.deepEqual(originalReplicas(moved), [2, 1]);
});

test("repeating an in-progress reassignment keeps its adding replicas", () => {
  const moving = { replicas: [1, 2, 3], adding: [2, 3], isr: [1], elr: [] };
  assert.deepEqual(startReassignment(moving, [1, 2, 3]).adding, [2, 3]);
});

test("changing the target drops adding replicas that are no longer needed, unless they are in sync", () => {
  const moving = { replicas: [2, 3, 1], adding: [2, 3], isr: [1, 2], elr: [] };
  assert.deepEqual(startReassignment(moving, [4]), {
    replicas: [4, 1, 2],
    adding: [4],
    removing: [1, 2],
  });
});

test("a reassignment does not complete if the ISR would fall below min.insync.replicas", () => {
  const moving = { replicas: [2, 3, 1], directories: [], adding: [3], removing: [1] };
  assert.deepEqual(maybeCompleteReassignment(moving, [1, 3], 2).isr, [1, 3]);
  assert.deepEqual(maybeCompleteReassignment(moving, [1, 2, 3], 2).isr, [2, 3]);
});
