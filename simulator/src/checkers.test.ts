import assert from "node:assert/strict";
import { describe, test } from "node:test";
import {
  atomicityViolations,
  watermarkRegressions,
  nonmonotonicPolls,
  lostReads,
  orderViolations,
  duplicates,
  groupSkips,
  inconsistentOffsets,
  lostWrites,
  type ConsumedRecord,
  type SentRecord,
} from "./checkers.ts";

const sent = (value: string, offset?: number): SentRecord => {
  return { producer: "p", partition: 0, value, offset };
};
const read = (value: string, offset: number): ConsumedRecord => ({ partition: 0, offset, value });
const log = [read("a", 0), read("b", 1)];

describe("the checkers", () => {
  test("report nothing for a valid history", () => {
    const all = [sent("a", 0), sent("b", 1), sent("c")];
    assert.deepEqual(
      [
        ...lostWrites(all, log),
        ...duplicates(log),
        ...orderViolations(all, log),
        ...inconsistentOffsets([...log, ...log]),
        ...groupSkips(log, log),
      ],
      [],
    );
  });

  test("detect an acknowledged write that is missing or overwritten", () => {
    assert.match(
      lostWrites([sent("c", 2)], log)[0] ?? "",
      /'c' was acknowledged at 0-2, found noth/,
    );
    assert.match(lostWrites([sent("c", 1)], log)[0] ?? "", /found 'b'/);
  });

  test("detect a duplicate record", () => {
    assert.match(duplicates([...log, read("a", 2)])[0] ?? "", /'a' is at 0-0 and 0-2/);
  });

  test("detect reordered records, and records that were never sent", () => {
    assert.match(orderViolations([sent("b"), sent("a")], log)[0] ?? "", /'b' stands behind 'a'/);
    assert.match(orderViolations([sent("a")], log)[0] ?? "", /'b' was never sent/);
  });

  test("detect an offset with two different values", () => {
    assert.match(inconsistentOffsets([...log, read("x", 1)])[0] ?? "", /0-1 was 'b' and is 'x'/);
  });

  test("detect a record that a group has skipped", () => {
    assert.match(groupSkips([read("a", 0)], log)[0] ?? "", /no member processed 'b'/);
  });
});

const reads = (...offsets: number[]) =>
  offsets.map((offset) => ({ partition: 0, offset, value: `v${offset}` }));
const anomalies = (findings: string[]): string => findings.map((line) => line.split(":")[0]).join();

test("a record that was read and later disappeared is detected", () => {
  assert.equal(anomalies(lostReads(reads(0), reads(0, 1))), "");
  assert.equal(anomalies(lostReads(reads(0, 1), reads(0))), "taken back");
});

test("polls that repeat or skip offsets are detected", () => {
  assert.equal(anomalies(nonmonotonicPolls(reads(0, 1, 2))), "");
  assert.equal(anomalies(nonmonotonicPolls(reads(0, 1, 1, 3))), "nonmonotonic poll,poll skip");
});

test("a falling high watermark is detected, unless the lower value is from an earlier leader epoch", () => {
  const first = { partition: 0, leaderEpoch: 2, offset: 9 };
  const found = [1, 2, 3].map(
    (leaderEpoch) => watermarkRegressions([first, { ...first, leaderEpoch, offset: 8 }]).length,
  );
  assert.deepEqual(found, [0, 1, 1]);
});

test("a transaction must be fully visible or invisible, according to its outcome", () => {
  const outcomes = ["committed", "aborted", "fenced", "unknown"] as const;
  const all = outcomes.map((outcome) => ({ values: ["v0", "v1"], outcome }));
  assert.equal(anomalies(atomicityViolations(all, [])), "lost transaction");
  assert.equal(anomalies(atomicityViolations(all, reads(0, 1))), "aborted read,fencing");
  assert.equal(
    anomalies(atomicityViolations(all, reads(0))),
    "lost transaction,aborted read,fencing,torn transaction",
  );
});
