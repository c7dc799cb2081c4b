import assert from "node:assert/strict";
import { test } from "node:test";
import { batch } from "../consumer/scripted-log.fixture.ts";
import { readAcquired } from "./acquired-records.ts";

function read(batches: readonly Uint8Array[], ranges: readonly [number, number][]) {
  const acquiredRecords = ranges.map(([firstOffset, lastOffset], at) => ({
    firstOffset,
    lastOffset,
    deliveryCount: at + 1,
  }));
  const { records, skipped, error } = readAcquired(
    { topic: "t", partition: 0 },
    { records: Buffer.concat(batches), acquiredRecords },
    { checkCrcs: true, maxDecompressedBatchBytes: 1_000, serdes: undefined },
  );
  const summary = [
    ...records.map(({ view, deliveryCount }) => `${view.offset}#${deliveryCount}`),
    ...skipped.map(({ type, firstOffset, lastOffset }) => `${type} ${firstOffset}-${lastOffset}`),
  ];
  return { summary: summary.join(", "), error };
}

test("records outside the acquired ranges are skipped", () => {
  assert.equal(
    read(
      [batch(0, 6)],
      [
        [1, 1],
        [3, 4],
      ],
    ).summary,
    "1#1, 3#2, 4#2",
  );
});

test("compacted offsets are gaps, and offsets in a truncated batch are released", () => {
  const batches = [batch(2, 1), batch(1e9, 1), batch(1e9 + 1, 1).subarray(0, 30)];
  assert.equal(
    read(batches, [[0, 1e9 + 1]]).summary,
    "2#1, 1000000000#1, gap 0-1, gap 3-999999999, release 1000000001-1000000001",
  );
});

test("a corrupt batch is reported and released, and the next one is read", () => {
  const { summary, error } = read([batch(0, 2).fill(7, -1), batch(2, 1)], [[0, 2]]);
  assert.equal(summary, "2#1, release 0-1");
  assert.match(error!.message, /offset 0 cannot be read \(CORRUPT_MESSAGE\)/);
});
