// Elections after `naru quorum rebuild`. Naru's controller runs the rebuilt metadata here, and
// Apache Kafka's in the quorum-rebuild suite.
import assert from "node:assert/strict";
import { handOverQuorum, readIdentity, rebuildQuorum, writeIdentity } from "@naru/broker/tools";
import { copyDirectory, removeDirectory, restoreDirectory, segmentsOf } from "./disk-damage.ts";
import { ORDERS, ordersTest, type OrdersRig } from "./orders.fixture.ts";
import { BROKERS, CONTROLLER } from "./simulated-cluster.ts";

const METADATA = "/data/__cluster_metadata-0";

/** Cuts all power, rebuilds from the first survivor, and gives the other brokers new disks. */
async function rebuild({ cluster }: OrdersRig, survivors: string[]): Promise<void> {
  for (const name of [CONTROLLER, ...BROKERS]) cluster.losePower(name);
  for (const name of BROKERS) if (!survivors.includes(name)) cluster.replaceDisk(name);

  const voters = [1, 2, 3].map((id) => ({ id, host: CONTROLLER, port: 9093 }));
  const request = {
    path: "/data",
    metadataPath: "/data",
    voters,
    from: [],
    allowNoAuthorizer: false,
  };
  let join: string | undefined;
  for (const name of survivors)
    join = (await rebuildQuorum(cluster.machine(name), { ...request, join }, async () => true))!
      .clusterId;

  const controller = cluster.machine(CONTROLLER);
  const identity = { ...readIdentity(controller, "/data")!, clusterId: join! };
  await restoreDirectory(controller.disk, copyDirectory(cluster.disk(survivors[0]!), METADATA));
  await writeIdentity(controller, "/data", identity);
  await handOverQuorum(controller, "/data", {
    voterId: 100,
    voterDirectoryId: identity.directoryId!,
    endpoints: [],
  });
  await cluster.start(CONTROLLER);
}

async function assertNothingLost(rig: OrdersRig): Promise<void> {
  await rig.wait();
  await rig.cluster.waitUntilInSync(rig.kafka, ["orders"]);
  await rig.send(1);
  assert.deepEqual(await rig.values(), rig.acknowledged);
  assert.deepEqual(rig.logged(/truncating from offset/), []);
}

for (const [name, setup] of Object.entries({
  "by default": {},
  "without ELR": { hasElr: false },
  "with unclean elections": { topic: { "unclean.leader.election.enable": "true" } },
  "with compaction": { topic: { "cleanup.policy": "compact" } },
})) {
  ordersTest(
    `${name}, emptied replicas wait for a survivor that was outside the ISR`,
    setup,
    async (rig) => {
      await rig.send(5);
      await rig.stop("b3");
      await rebuild(rig, ["b3"]);

      await rig.start("b1", "b2");
      // Unlike Kafka's controller, Naru's would elect an offline replica after five minutes.
      await rig.wait();
      assert.ok(rig.logged(/quorum was rebuilt.*Start broker 3/).length > 0);
      await rig.start("b3");
      await assertNothingLost(rig);
    },
  );

  ordersTest(
    `${name}, the longest log leads, although its epochs are newer than the metadata`,
    setup,
    async (rig) => {
      await rig.send(2);
      rig.cluster.losePower("b1");
      await rig.wait();
      for (const broker of ["b2", "b3", "b2"]) {
        await rig.stop(broker);
        await rig.start(broker);
        await rig.send(2);
      }
      const { nextProducerId } = rig.cluster.image;
      await rebuild(rig, ["b1", "b3"]);

      await rig.start("b1", "b2", "b3");
      await assertNothingLost(rig);
      const [state] = await rig.kafka
        .admin()
        .describeProducers([{ topic: "orders", partition: 0 }]);
      assert.equal(
        state!.producers.filter(({ producerId }) => producerId >= nextProducerId).length,
        1,
      );
    },
  );
}

for (const hasElr of [true, false]) {
  for (const count of [0, 3]) {
    ordersTest(
      `an intact sole replica with ${count} records is elected (ELR: ${hasElr})`,
      { replicas: [2], hasElr },
      async (rig) => {
        await rig.send(count);
        await rig.stop("b2");
        await rebuild(rig, ["b1", "b2"]);

        await rig.start(...BROKERS);
        assert.equal((await rig.describe()).leader, 2);
        await rig.send(1);
        assert.deepEqual(await rig.values(), rig.acknowledged);
      },
    );
  }
}

for (const lost of ["disk", "directory", "segment"]) {
  ordersTest(
    `a sole replica that lost its ${lost} waits for the operator, also after a restart`,
    { replicas: [2] },
    async (rig) => {
      await rig.send(3);
      await rig.stop("b2");
      await rebuild(rig, lost === "disk" ? ["b1"] : ["b1", "b2"]);
      const disk = rig.cluster.disk("b2");
      if (lost === "directory") await removeDirectory(disk, "orders-0");
      if (lost === "segment") await disk.unlink(segmentsOf(disk, "orders-0")[0]!);

      await rig.start(...BROKERS);
      await rig.stop("b2");
      await rig.start("b2");
      await rig.wait();
      assert.equal((await rig.describe()).leader, undefined);
      assert.notDeepEqual(rig.logged(/orders-0: no leader.*lost its log/), []);

      const admin = rig.kafka.admin();
      const set = { "unclean.leader.election.enable": "true" };
      if (lost === "directory") await admin.electLeaders("unclean", [ORDERS]);
      else await admin.incrementalAlterConfigs([{ type: "topic", name: "orders", set }]);
      await rig.send(1);
      assert.deepEqual(await rig.values(), ["<3>"]);
      assert.equal(rig.cluster.disk("b2").stat("/data/orders-0/naru-emptied"), undefined);
    },
  );
}

ordersTest(
  "a partition whose replicas were all emptied waits for the operator",
  { replicas: [2, 3] },
  async (rig) => {
    await rig.send(3);
    await rebuild(rig, ["b1"]);

    await rig.start(...BROKERS);
    await rig.wait();
    assert.equal((await rig.describe()).leader, undefined);

    const set = { "unclean.leader.election.enable": "true" };
    await rig.kafka.admin().incrementalAlterConfigs([{ type: "topic", name: "orders", set }]);
    await rig.send(1);
    assert.deepEqual(await rig.values(), ["<3>"]);
  },
);

for (const survivors of [["b3"], ["b2", "b3"], [...BROKERS]]) {
  ordersTest(
    `a partition that never had a record needs no operator with ${survivors.length} survivor(s)`,
    {},
    async (rig) => {
      await rig.wait();
      await rebuild(rig, survivors);

      await rig.start(...BROKERS);
      await assertNothingLost(rig);
      assert.deepEqual(rig.logged(/lost its log/), []);
    },
  );
}
