import assert from "node:assert/strict";
import { test } from "node:test";
import { type Assignor, assignmentViolation } from "./assignment-checks.ts";

function violation(assignor: Assignor, ...owned: number[][]): string | undefined {
  const assignment = new Map(owned.map((partitions, index) => [`m${index}`, partitions]));
  return assignmentViolation(assignment, assignor, 5);
}

test("a partition with no owner or two owners is a violation", () => {
  assert.match(violation("uniform", [0, 1, 2], [3])!, /partition 4 is owned by \[\]/);
  assert.match(violation("uniform", [0, 1, 2], [2, 3, 4])!, /partition 2 is owned by \[m0, m1\]/);
});

test("partition counts of members differ by at most one", () => {
  assert.match(violation("uniform", [0, 1, 2, 3], [4])!, /uneven: 4, 1/);
  assert.equal(violation("uniform", [4, 1, 2], [0, 3]), undefined);
});

test("range requires contiguous ranges, with the longer ranges first", () => {
  assert.equal(violation("range", [3, 4], [0, 1, 2]), undefined);
  assert.match(violation("range", [0, 1, 3], [2, 4])!, /not one run each/);
  assert.match(violation("range", [0, 1], [2, 3, 4])!, /the longer runs are not the first/);
});

test("round robin requires partitions to cycle through the members", () => {
  assert.equal(violation("roundrobin", [1, 3], [0, 2, 4]), undefined);
  assert.match(
    violation("roundrobin", [0, 1, 2], [3, 4])!,
    /partition 3 is not of the member of 1/,
  );
});
