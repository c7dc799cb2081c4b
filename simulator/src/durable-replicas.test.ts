import assert from "node:assert/strict";
import { ORDERS, ordersTest } from "./orders.fixture.ts";
import { BROKERS } from "./simulated-cluster.ts";

ordersTest(
  "deleted records do not return when a follower leads after a power loss",
  {},
  async (rig) => {
    await rig.send(3);
    await rig.kafka.admin().deleteRecords([{ ...ORDERS, beforeOffset: 2 }]);
    for (const name of BROKERS) rig.cluster.losePower(name);
    await rig.start("b2", "b3");
    await rig.wait();
    assert.deepEqual(await rig.values(), ["<2>"]);
  },
);

ordersTest(
  "a broker's copy of the metadata is intact after a failed sync and a power loss",
  {},
  async (rig) => {
    rig.cluster.failNextSync("b3", /__cluster_metadata.*log$/);
    await rig.stop("b2");
    await rig.wait();
    assert.equal(rig.cluster.isUp("b3"), false);
    await rig.start("b3");
    rig.cluster.losePower("b3");
    await rig.start("b3");
    assert.deepEqual(rig.logged(/is damaged/), []);
  },
);

ordersTest(
  "a sole replica with a missing segment is not truncated while a reassignment copies it",
  { replicas: [1], topic: { "segment.ms": "1000" } },
  async (rig) => {
    await rig.sendSegments(1, 1, 1);
    await rig.stop("b2", "b3");
    await rig.kafka.admin().alterPartitionReassignments([{ ...ORDERS, targetReplicas: [1, 2, 3] }]);
    await rig.stop("b1");
    await rig.cluster.disk("b1").unlink("/data/orders-0/00000000000000000001.log");
    await rig.start("b1", "b2", "b3");
    await rig.assertEverywhere(["<0>", "<2>"]);
  },
);
