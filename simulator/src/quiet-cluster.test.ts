// Each test leaves a cluster without client traffic in some state, and bounds its request rates.
import assert from "node:assert/strict";
import { Partition } from "../../packages/broker/src/partition/partition.ts";
import { setFreeSpace } from "./disk-damage.ts";
import { ORDERS, ordersTest, type OrdersRig } from "./orders.fixture.ts";
import { plant } from "./plant.fixture.ts";
import { CONTROLLER } from "./simulated-cluster.ts";

const PARTITION_COUNT = 12;

async function assertQuiet({ cluster }: OrdersRig): Promise<void> {
  assert.deepEqual(await cluster.requestRates.busyLoops(10_000), []);
}

/** Creates a topic that shares its fetch sessions with "orders". */
async function createEvents(rig: OrdersRig): Promise<void> {
  const replicasAssignments = Array.from({ length: PARTITION_COUNT }, () => [1, 2, 3]);
  await rig.kafka.admin().createTopic({ name: "events", replicasAssignments });
  await assertQuiet(rig);
}

/** Writes to each partition at a different time. */
async function sendEvents(rig: OrdersRig): Promise<void> {
  await using producer = rig.kafka.producer({ acks: 1, enableIdempotence: false });

  for (let partition = 0; partition < PARTITION_COUNT; partition += 1) {
    await producer.send({ topic: "events", partition, value: "x" });
    await rig.wait(70);
  }
}

ordersTest("a cluster is quiet after topics and replicas are deleted", {}, async (rig) => {
  const admin = rig.kafka.admin();
  await createEvents(rig);

  // Without metadata, broker 3 keeps fetching the deleted topic.
  rig.cluster.sim.links.partition(["b3"], [CONTROLLER]);
  await admin.deleteTopic("events");
  await assertQuiet(rig);

  rig.cluster.sim.links.heal();
  await admin.alterPartitionReassignments([{ ...ORDERS, targetReplicas: [1, 2] }]);
  await assertQuiet(rig);

  await admin.deleteTopic("orders");
  await assertQuiet(rig);
});

ordersTest("a cluster is quiet while no controller replaces a stopped leader", {}, async (rig) => {
  await rig.send(1);

  rig.cluster.kill(CONTROLLER);
  rig.cluster.kill("b1");
  await assertQuiet(rig);
  await assertQuiet(rig);
});

ordersTest(
  "a cluster is quiet while a leader cannot read its records",
  {},
  async (rig, context) => {
    await createEvents(rig);
    plant(context, [Partition.prototype, "read"], ({ log }, read) => (options) => {
      if (log.logEndOffset > 0) throw new Error("unreadable");
      return read(options);
    });

    await sendEvents(rig);
    await assertQuiet(rig);

    assert.equal(rig.logged(/b2: .* UNKNOWN_SERVER_ERROR/).length, PARTITION_COUNT);
  },
);

ordersTest(
  "a cluster is quiet while a follower's disk is full",
  { diskCapacityBytes: 20_000_000 },
  async (rig) => {
    await createEvents(rig);

    for (const freeBytes of [1_000_000, 0]) {
      setFreeSpace(rig.cluster.disk("b2"), freeBytes);
      await rig.wait(2_000);
      await sendEvents(rig);
      await assertQuiet(rig);
    }

    assert.notDeepEqual(rig.logged(/b2: .* could not be appended/), []);
  },
);
