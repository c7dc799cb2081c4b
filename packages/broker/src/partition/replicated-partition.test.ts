import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { batch } from "../log/log.fixture.ts";
import { image, PartitionRig } from "./partition.fixture.ts";

const BROKER_EPOCH = 9;

/** A leader, node 1, with two followers in sync. */
async function leader(flush: "disk" | "page-cache" = "disk"): Promise<PartitionRig> {
  const rig = await PartitionRig.open({ flush });
  rig.partition.become(
    image({ replicas: [1, 2, 3], isr: [1, 2, 3], leaderEpoch: 1, partitionEpoch: 1 }),
    2,
  );
  return rig;
}

function fetched(rig: PartitionRig, replicaId: number, offset: number): void {
  const nowMs = rig.clock.monotonicMs();
  rig.partition.followerFetched({ replicaId, offset, brokerEpoch: BROKER_EPOCH, nowMs });
}

describe("a partition with followers", () => {
  test("acknowledges acks=all when every in-sync replica has the records", async () => {
    const rig = await leader();
    const sent = rig.send(batch());
    await rig.syncs();
    assert.equal(sent.error, undefined);
    fetched(rig, 2, 1);
    assert.equal(sent.error, undefined);
    fetched(rig, 3, 1);
    assert.equal(sent.error, "NONE");
    assert.equal(rig.partition.highWatermark, 1);
  });

  test("does not expose a record before the leader has synced it, even with acks=1", async () => {
    const rig = await leader();
    const sent = rig.send(batch(), 1);
    await rig.turn();
    assert.equal(sent.error, "NONE");
    fetched(rig, 2, 1);
    fetched(rig, 3, 1);
    assert.equal(rig.partition.highWatermark, 0);
    await rig.syncs();
    assert.equal(rig.partition.highWatermark, 1);
  });

  test("with flush=page-cache, advances the high watermark without a sync, as Kafka does", async () => {
    const rig = await leader("page-cache");
    rig.send(batch(), 1);
    await rig.turn();
    fetched(rig, 2, 1);
    fetched(rig, 3, 1);
    assert.equal(rig.partition.highWatermark, 1);
  });

  test("stops waiting for a follower that has left the ISR", async () => {
    const rig = await leader();
    const sent = rig.send(batch());
    await rig.syncs();
    fetched(rig, 2, 1);
    rig.partition.become(
      image({ replicas: [1, 2, 3], isr: [1, 2], leaderEpoch: 1, partitionEpoch: 2 }),
      2,
    );
    assert.equal(sent.error, "NONE");
  });

  test("below min.insync.replicas, keeps appends pending and does not advance the high watermark", async () => {
    const rig = await leader();
    const sent = rig.send(batch());
    await rig.syncs();
    rig.partition.become(
      image({ replicas: [1, 2, 3], isr: [1], leaderEpoch: 1, partitionEpoch: 2 }),
      2,
    );
    assert.equal(sent.error, undefined);
    assert.equal(rig.partition.highWatermark, 0);
    assert.equal(rig.send(batch()).error, "NOT_ENOUGH_REPLICAS");
  });

  test("wakes follower fetches on a write, without waiting for the high watermark", async () => {
    const rig = await leader();
    const seen: number[] = [];
    rig.partition.addWaiter({ progressed: ({ appendedBytes }) => seen.push(appendedBytes) });
    const bytes = batch();
    rig.send(bytes);
    await rig.turn();
    assert.deepEqual(seen, [bytes.length]);
  });
});
