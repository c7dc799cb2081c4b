// Goal: a reset's plan predicts what a key-ordered listener skips and processes again.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  clusterBehind,
  planOffsetReset,
  type PlannedReset,
  type ResetTarget,
} from "@naru/client/tools";
import { sample } from "@naru/harness/test-size";
import { HotPartition } from "./hot-keys.fixture.ts";

/** Stops a listener that is stuck on the key "bad", resets its group, and lets another finish. */
async function resetAndResume(partition: HotPartition, target: ResetTarget): Promise<PlannedReset> {
  partition.fails = ({ key }) => key === "bad";
  const stuck = await partition.join();
  await partition.sleep(20_000);
  await stuck.stop();

  const { offsets } = await planOffsetReset(clusterBehind(partition.kafka), {
    groupId: "g",
    partitions: [{ topic: "t", partition: 0 }],
    target,
  });
  await partition.kafka.admin().alterConsumerGroupOffsets("g", offsets);

  partition.fails = () => false;
  await partition.join();
  await partition.sleep(90_000);
  assert.partialDeepStrictEqual(await partition.commit(), {
    offset: partition.entries.length,
    metadata: "",
  });
  return offsets[0]!;
}

for (const [badOffsets, target, skippedCount, reprocessedCount] of sample<
  [number[], ResetTarget, number, number]
>([
  [[3], { to: "shift", by: 1 }, 1, 0],
  [[3, 9], { to: "shift", by: 1 }, 1, 0],
  [[3, 9], { to: "offset", offset: 12 }, 2, 0],
  [[3, 9], { to: "latest" }, 2, 0],
  [[3, 9], { to: "current" }, 0, 0],
  [[3, 9], { to: "offset", offset: 3 }, 0, 11],
  [[3, 9], { to: "shift", by: -1 }, 0, 12],
  [[0], { to: "earliest" }, 0, 15],
])) {
  test(`with failures at ${badOffsets.join()}, ${JSON.stringify(target)} skips ${skippedCount} and repeats ${reprocessedCount}`, () =>
    HotPartition.run(async (partition) => {
      await partition.send(16, (offset) => (badOffsets.includes(offset) ? "bad" : `key-${offset}`));
      const planned = await resetAndResume(partition, target);

      const { missing, repeatCount } = partition;
      assert.deepEqual([missing.length, repeatCount], [skippedCount, reprocessedCount]);
      assert.partialDeepStrictEqual(planned, {
        skippedCount,
        reprocessedCount,
        isUpperBound: false,
      });
    }));
}

for (const by of sample([1, 700, 1_495, -1])) {
  test(`with an isolated key, a shift by ${by} stays within the planned counts`, () =>
    HotPartition.run(async (partition) => {
      const keyAt = (offset: number): string => (offset % 10 === 0 ? `key-${offset}` : "bad");
      await partition.send(1_500, keyAt);
      const planned = await resetAndResume(partition, { to: "shift", by });
      assert.equal(planned.isUpperBound, true);

      const { entries, missing, repeatCount } = partition;
      assert.deepEqual(
        missing,
        entries.slice(0, planned.offset).filter(({ key }) => key === "bad"),
      );
      assert.ok(missing.length <= planned.skippedCount);
      assert.deepEqual([repeatCount, planned.reprocessedCount], by > 0 ? [0, 0] : [150, 1_500]);
    }));
}
