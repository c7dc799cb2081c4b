import assert from "node:assert/strict";
import { test } from "node:test";
import { SimulatedRandom } from "@naru/runtime/simulated";
import { readOffsetCheckpoint } from "../../packages/broker/src/log/checkpoint-file.ts";
import { SimulatedCluster } from "./simulated-cluster.ts";

test("a new replicated log is durable and checkpointed before its first record", async () => {
  const cluster = new SimulatedCluster(1);
  await cluster.run(async () => {
    await cluster.startAll();
    const admin = cluster.kafka("client").admin();
    await admin.createTopic({ name: "orders", numPartitions: 2, replicationFactor: 3 });
    await cluster.sim.clock.after(1_000);
  });

  for (let outcome = 0; outcome < 8; outcome += 1) {
    const disk = cluster.disk("b1").crash(new SimulatedRandom(outcome));
    const { offsets } = readOffsetCheckpoint(disk, "/data/recovery-point-offset-checkpoint");
    assert.equal(offsets.length, 2);
    assert.notEqual(disk.stat("/data/orders-1/partition.metadata"), undefined);
  }
});
