// A full disk can leave the list of logs in the checkpoints out of date. The next start must still
// tell a lost replica from a deleted one.
import assert from "node:assert/strict";
import { removeDirectory } from "./disk-damage.ts";
import { ordersTest, type OrdersRig } from "./orders.fixture.ts";

const topic = { "min.insync.replicas": "1" };
const replicasAssignments = [[1, 2, 3]];

/** Runs `change` while broker 1 has no space for its checkpoints. */
async function withoutCheckpoints(rig: OrdersRig, change: () => Promise<unknown>): Promise<void> {
  await rig.wait(2_000);
  const free = rig.cluster
    .disk("b1")
    .failAt(({ kind, path }) => kind === "append" && path.includes("offset-checkpoint"), "ENOSPC");

  await change();
  await rig.wait(2_000);
  free();
}

async function deleteAnotherTopic(rig: OrdersRig): Promise<void> {
  const admin = rig.kafka.admin();
  await admin.createTopic({ name: "other", replicasAssignments });
  await withoutCheckpoints(rig, () => admin.deleteTopic("other"));
}

async function recreateOrders(rig: OrdersRig): Promise<void> {
  const admin = rig.kafka.admin();
  await admin.deleteTopic("orders");
  await withoutCheckpoints(rig, () =>
    admin.createTopic({ name: "orders", replicasAssignments, configs: topic }),
  );
}

async function killLastLeader(rig: OrdersRig): Promise<void> {
  await rig.send(3);
  await rig.stop("b3", "b2");
  rig.cluster.kill("b1");
}

for (const [name, change] of [
  ["a deletion", deleteAnotherTopic],
  ["a creation", recreateOrders],
] as const) {
  ordersTest(
    `a lost replica is not elected after ${name} on a full disk`,
    { topic },
    async (rig) => {
      await change(rig);
      await killLastLeader(rig);
      await removeDirectory(rig.cluster.disk("b1"), "orders-0");

      await rig.start("b1", "b2", "b3");

      await rig.assertEverywhere();
      assert.equal(rig.logged(/^ERROR .*orders-0 is missing/).length, 1);
    },
  );

  ordersTest(
    `an intact replica is elected after ${name} on a full disk`,
    { topic },
    async (rig) => {
      await change(rig);
      await killLastLeader(rig);

      await rig.start("b1");

      assert.equal(rig.leader, 1);
      assert.deepEqual(rig.logged(/is missing/), []);
    },
  );
}
