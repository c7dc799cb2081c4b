// Deleted keys, aborted records and the offsets of deleted topics must not reappear.
import assert from "node:assert/strict";
import { copyDirectory, restoreDirectory, savedRecords, segmentsOf } from "./disk-damage.ts";
import { ORDERS, ordersTest, type OrdersRig } from "./orders.fixture.ts";
import { BROKERS } from "./simulated-cluster.ts";

const compacted = {
  config: { "log.cleaner.backoff.ms": 1_000 },
  topic: {
    "cleanup.policy": "compact",
    "segment.ms": "1000",
    "delete.retention.ms": "2000",
    "min.cleanable.dirty.ratio": "0.01",
  },
};

/** Writes for several times delete.retention.ms, so that the cleaner keeps running. */
function outlastTombstones(rig: OrdersRig): Promise<void> {
  return rig.sendSegments(1, 1, 1, 1, 1, 1);
}

function hasKey({ cluster }: OrdersRig, name: string, key: string): boolean {
  const disk = cluster.disk(name);
  return segmentsOf(disk, "orders-0").some((path) =>
    Buffer.from(disk.readWhole(path, 1e6)).includes(key),
  );
}

ordersTest("tombstones and markers are kept for an offline replica", compacted, async (rig) => {
  const producer = rig.kafka.producer();
  const writer = rig.kafka.producer({ transactionalId: "writer" });
  await producer.send({ ...ORDERS, key: "gone", value: "deleted" });
  const transaction = await writer.beginTransaction();
  await transaction.send({ ...ORDERS, key: "never", value: "aborted" });
  await rig.stop("b3");
  await transaction.abort();
  await producer.send({ ...ORDERS, key: "gone", value: null });
  await outlastTombstones(rig);
  await writer.transaction((next) => next.send({ ...ORDERS, key: "kept", value: "committed" }));
  rig.acknowledged.push("committed");
  await rig.start("b3");
  await outlastTombstones(rig);
  await rig.assertEverywhere();
  for (const name of BROKERS) assert.equal(hasKey(rig, name, "gone"), false);
});

ordersTest(
  "a replica that is removed and re-added while offline is re-replicated",
  compacted,
  async (rig) => {
    const [producer, admin] = [rig.kafka.producer(), rig.kafka.admin()];
    await producer.send({ ...ORDERS, key: "gone", value: "deleted" });
    await rig.stop("b3");
    await admin.alterPartitionReassignments([{ ...ORDERS, targetReplicas: [1, 2] }]);
    await producer.send({ ...ORDERS, key: "gone", value: null });
    await outlastTombstones(rig);
    await admin.alterPartitionReassignments([{ ...ORDERS, targetReplicas: [1, 2, 3] }]);
    await rig.start("b3");
    await rig.assertEverywhere();
  },
);

ordersTest(
  "a compacted log restored from an old backup is re-replicated, and its old records are saved",
  compacted,
  async (rig) => {
    const producer = rig.kafka.producer();
    await producer.send({ ...ORDERS, key: "gone", value: "deleted" });
    await rig.stop("b3");
    const backup = copyDirectory(rig.cluster.disk("b3"));
    await rig.start("b3");
    await producer.send({ ...ORDERS, key: "gone", value: null });
    await outlastTombstones(rig);
    await rig.stop("b3", "b2", "b1");
    await restoreDirectory(rig.cluster.disk("b3"), backup);
    // The log is kept while there is no leader, even across a restart.
    await rig.start("b3");
    await rig.stop("b3");
    assert.equal(hasKey(rig, "b3", "deleted"), true);
    await rig.start("b3", "b1", "b2");
    await rig.assertEverywhere();
    assert.match(savedRecords(rig.cluster.disk("b3")), /deleted/);
  },
);

for (const isTransactional of [false, true]) {
  ordersTest(
    `committed offsets do not carry over to a recreated topic (in a transaction: ${isTransactional})`,
    {},
    async (rig) => {
      const offsets = [{ ...ORDERS, offset: 1 }];
      await rig.send(2);
      if (isTransactional) {
        const producer = rig.kafka.producer({ transactionalId: "copier" });
        await producer.transaction((transaction) =>
          transaction.sendOffsets(offsets, {
            groupId: "billing",
            memberId: "",
            generationId: -1,
            groupInstanceId: null,
          }),
        );
      } else await rig.kafka.admin().alterConsumerGroupOffsets("billing", offsets);
      await rig.wait(1_000);
      assert.equal((await rig.kafka.admin().listConsumerGroupOffsets("billing")).length, 1);
      const [group] = await rig.kafka.admin().describeConsumerGroups(["billing"]);
      const coordinator = `b${group!.coordinator.nodeId}`;
      rig.cluster.losePower(coordinator);
      const bootstrapServers = `${BROKERS.find((name) => name !== coordinator)}:9092`;
      const admin = rig.cluster.kafka("operator", { bootstrapServers }).admin();
      await admin.deleteTopic("orders");
      await admin.createTopic({ name: "orders", replicationFactor: 3 });
      await rig.wait();
      assert.deepEqual(await admin.listConsumerGroupOffsets("billing"), []);
    },
  );
}

ordersTest("partitions cannot be added to the coordinators' topics", {}, async (rig) => {
  const admin = rig.kafka.admin();
  await admin.alterConsumerGroupOffsets("billing", [{ ...ORDERS, offset: 0 }]);
  await rig.kafka.producer({ transactionalId: "copier" }).beginTransaction();
  for (const name of ["__consumer_offsets", "__transaction_state"]) {
    await assert.rejects(admin.createPartitions([{ name, totalCount: 7 }]), /cannot be added/);
  }
});
