import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { batch } from "../log/log.fixture.ts";
import type { LogConfig } from "../log/log.ts";
import { image, PartitionRig } from "./partition.fixture.ts";
import { TotalRetention } from "./total-retention.ts";

interface Setup {
  readonly topic?: string;
  readonly config?: Partial<LogConfig>;
  readonly replicas?: number[];
}

/** Returns the number of records that a limit of one byte deletes from a partition with one. */
async function deletedCount({ topic = "orders", config, replicas = [1] }: Setup): Promise<number> {
  const rig = await PartitionRig.open({
    config: { cleanupDelete: true, retentionMs: 86_400_000, ...config },
    partition: { topic },
  });
  const { partition, disk, clock } = rig;
  partition.applyMetadata(image({ replicas, partitionEpoch: 1 }), 1);
  rig.send(batch());
  await clock.advance(1_000);
  assert.equal(partition.log.lastStableOffset, 1);

  const retention = new TotalRetention({
    clock,
    disk,
    reserve: undefined,
    logger: silentLogger,
    path: "/data",
    replicas: { all: () => [partition] },
    limitBytes: 1,
    exclude: /^audit$/,
  });
  await clock.run(retention.enforce());
  return partition.log.logStartOffset;
}

test("the size limit deletes from an ordinary topic", async () => {
  assert.equal(await deletedCount({}), 1);
});

const exempt: Record<string, Setup> = {
  "a compacted topic": { config: { cleanupCompact: true, cleanupDelete: false } },
  "a compact,delete topic": { config: { cleanupCompact: true } },
  "a topic with unlimited retention": { config: { retentionMs: -1 } },
  "a replicated topic": { replicas: [1, 2] },
  "an internal topic": { topic: "__consumer_offsets" },
  "an excluded topic": { topic: "audit" },
};
for (const [name, setup] of Object.entries(exempt)) {
  test(`the size limit deletes nothing from ${name}`, async () => {
    assert.equal(await deletedCount(setup), 0);
  });
}
