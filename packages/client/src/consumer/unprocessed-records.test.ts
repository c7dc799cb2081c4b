import assert from "node:assert/strict";
import { test } from "node:test";
import { SimulatedClock } from "@naru/runtime/simulated";
import { AssignedPartition } from "./assigned-partition.ts";
import { UnprocessedRecords } from "./unprocessed-records.ts";

/** Returns a partition whose records 3 and 4 were delivered. */
function delivered(partition: number): AssignedPartition {
  return Object.assign(new AssignedPartition({ topic: "t", partition }), { done: 3, position: 5 });
}

for (const [end, offset] of [
  ["markProcessed", 5],
  ["rewind", 3],
] as const) {
  test(`${end}() leaves the position at offset ${offset}, and lets a pending revocation proceed`, async () => {
    const clock = new SimulatedClock();
    const unprocessed = new UnprocessedRecords();
    const [partition, other] = [delivered(0), delivered(1)];
    unprocessed[end]();
    unprocessed.add(partition);
    const released: string[] = [];
    void unprocessed.waitUntilProcessed([other]).then(() => released.push("other"));
    void unprocessed.waitUntilProcessed([other, partition]).then(() => released.push("both"));
    await clock.settle();
    assert.deepEqual([released, unprocessed.isEmpty], [["other"], false]);
    unprocessed[end]();
    await clock.settle();
    assert.deepEqual([released, unprocessed.isEmpty], [["other", "both"], true]);
    assert.deepEqual([partition.done, partition.position], [offset, offset]);
  });
}

test("a revocation keeps waiting if new records are delivered right after markProcessed()", async () => {
  const clock = new SimulatedClock();
  const unprocessed = new UnprocessedRecords();
  const partition = delivered(0);
  let isReleased = false;
  unprocessed.add(partition);
  void unprocessed.waitUntilProcessed([partition]).then(() => (isReleased = true));
  unprocessed.markProcessed();
  unprocessed.add(partition);
  await clock.settle();
  assert.equal(isReleased, false);
});
