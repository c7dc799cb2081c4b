// Tests the second line of defence: the leader has lost records in a way that no check can detect.
import assert from "node:assert/strict";
import { copyDirectory, restoreDirectory, savedRecords } from "./disk-damage.ts";
import { ORDERS, ordersTest, type OrdersRig } from "./orders.fixture.ts";

const SMALL = { "naru.saved.records.max.bytes": 100 };

/** Makes broker 1 the leader again with only two of the five records. */
async function loseRecords(rig: OrdersRig): Promise<void> {
  await rig.send(2);
  const snapshot = copyDirectory(rig.cluster.disk("b1"));
  await rig.send(3);
  await rig.wait();
  await rig.stop("b3", "b2");
  rig.cluster.kill("b1");
  await restoreDirectory(rig.cluster.disk("b1"), snapshot);
  await rig.start("b1", "b2", "b3");
}

ordersTest(
  "a follower saves committed records before it truncates, and logs an error",
  {},
  async (rig) => {
    await loseRecords(rig);
    await rig.assertEverywhere(["<0>", "<1>"]);
    assert.deepEqual(savedRecords(rig.cluster.disk("b2")).match(/<\d>/g), [
      "<2>",
      "<2>",
      "<3>",
      "<3>",
      "<4>",
      "<4>",
    ]);
    const error = /^ERROR .* b2: .* 2 to 4 were committed.*\/0{19}2\.orders-0\.\d+\.committed\.log/;
    assert.equal(rig.logged(error).length, 1);
  },
);

ordersTest("saved records are deleted after naru.saved.records.retention.ms", {}, async (rig) => {
  await loseRecords(rig);
  for (const isKept of [true, false]) {
    rig.cluster.sim.clock.jumpWall(4 * 86_400_000);
    await rig.wait(301_000);
    assert.equal(savedRecords(rig.cluster.disk("b2")).includes("<4>"), isKept);
  }
});

ordersTest(
  "a follower stops replicating when committed records exceed the limit for saved records",
  { config: SMALL },
  async (rig) => {
    await loseRecords(rig);
    await rig.wait(60_000);
    assert.deepEqual((await rig.describe()).isr, [1]);
    assert.equal(
      rig.logged(/^ERROR .* b2: orders-0: replication is stopped.* offsets 2 to 4/).length,
      1,
    );
    // The repair that keeps the records is to elect the follower.
    await rig.stop("b1");
    await rig.kafka.admin().electLeaders("unclean", [ORDERS]);
    await rig.start("b1");
    await rig.assertEverywhere();
  },
);

ordersTest(
  "a follower stopped by the saved-records limit resumes when unclean elections are enabled",
  { config: SMALL },
  async (rig) => {
    await loseRecords(rig);
    const set = { "unclean.leader.election.enable": "true" };
    await rig.kafka.admin().incrementalAlterConfigs([{ type: "topic", name: "orders", set }]);
    await rig.assertEverywhere(["<0>", "<1>"]);
    assert.equal(rig.logged(/b2: orders-0: .* Offsets 2 to 2 are saved/).length, 1);
  },
);

const raised = { ...SMALL };
ordersTest(
  "a follower stopped by the saved-records limit resumes when the limit is raised",
  { config: raised },
  async (rig) => {
    await loseRecords(rig);
    raised["naru.saved.records.max.bytes"] = 10_000;
    await rig.stop("b2");
    await rig.start("b2");
    assert.deepEqual((await rig.describe()).isr, [1, 2]);
    assert.match(savedRecords(rig.cluster.disk("b2")), /<4>/);
  },
);

ordersTest(
  "a follower that was down during a requested unclean election discards records over the limit",
  { config: SMALL, topic: { "min.insync.replicas": "1" } },
  async (rig) => {
    await rig.stop("b2", "b3");
    await rig.send(5);
    await rig.stop("b1");
    await rig.start("b2", "b3");
    await rig.kafka.admin().electLeaders("unclean", [ORDERS]);
    await rig.wait();
    await rig.start("b1");
    await rig.assertEverywhere([]);
  },
);

ordersTest(
  "truncated uncommitted records are saved, until newer truncated records evict them",
  { config: SMALL },
  async (rig) => {
    const { cluster } = rig;
    for (const value of ["<first>", "<second>"]) {
      await rig.lead(1);
      await rig.send(1);
      cluster.sim.links.partition(["b1"], ["b2", "b3"]);
      await rig.kafka.producer({ acks: "1" }).send({ ...ORDERS, value });
      cluster.kill("b1");
      for (const other of ["b2", "b3"]) cluster.sim.links.cut("b1", other);
      await rig.wait();
      cluster.sim.links.heal();
      await rig.start("b1");
      assert.deepEqual(savedRecords(cluster.disk("b1")).match(/<\w+>/g), [value]);
    }
    assert.deepEqual(rig.logged(/were committed/), []);
  },
);
