// The topic is recreated first, so that the metadata log cannot prove the ID of a log.
import assert from "node:assert/strict";
import { ordersTest, type OrdersRig } from "./orders.fixture.ts";
import { BROKERS } from "./simulated-cluster.ts";

async function recreate({ kafka }: OrdersRig, partitionCount = 1): Promise<void> {
  const replicasAssignments = Array.from({ length: partitionCount }, () => [1, 2, 3]);
  await kafka.admin().deleteTopic("orders");
  await kafka.admin().createTopic({ name: "orders", replicasAssignments });
}

function loseTopicId({ cluster }: OrdersRig, name: string): Promise<void> {
  return cluster.disk(name).unlink("/data/orders-0/partition.metadata");
}

function hasStray({ cluster }: OrdersRig, broker: string): boolean {
  return cluster
    .disk(broker)
    .list("/data")
    .some(({ name }) => name.endsWith("-stray"));
}

ordersTest(
  "a log without a topic ID is set aside if another replica is complete",
  {},
  async (rig) => {
    await recreate(rig);
    await rig.send(3);
    await rig.stop("b3", "b2", "b1");
    await loseTopicId(rig, "b1");

    await rig.start("b1");
    assert.deepEqual([rig.leader, hasStray(rig, "b1")], [-1, true]);
    await rig.start("b2", "b3");
    await rig.assertEverywhere();
  },
);

for (const hasElr of [true, false]) {
  ordersTest(
    `if all replicas lose the ID and start together, one keeps its log (ELR: ${hasElr})`,
    { hasElr },
    async (rig) => {
      await recreate(rig);
      await rig.send(3);
      await rig.stop(...BROKERS);
      const file = "/data/orders-0/partition.metadata";
      const content = rig.cluster.disk("b1").readWhole(file, 100);
      for (const name of BROKERS) await loseTopicId(rig, name);

      const starts = await Promise.allSettled(BROKERS.map((name) => rig.cluster.start(name)));
      await rig.wait();
      assert.equal(rig.leader, -1);

      for (const name of BROKERS.filter((_, at) => starts[at]!.status === "rejected")) {
        rig.cluster.disk(name).open(file, { mode: "new" }).append([content]);
        await rig.start(name);
      }
      await rig.assertEverywhere();
    },
  );
}

for (const partitionCount of [1, 2]) {
  ordersTest(
    `a broker that missed a deletion does not revive ${partitionCount} partition(s)`,
    {},
    async (rig) => {
      await recreate(rig, partitionCount);
      await rig.send(3);
      await rig.stop("b1");
      await loseTopicId(rig, "b1");
      await recreate(rig);
      await rig.send(3);

      await rig.start("b1");
      await rig.assertEverywhere(["<3>", "<4>", "<5>"]);
    },
  );
}
