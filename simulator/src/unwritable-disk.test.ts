import assert from "node:assert/strict";
import { ORDERS, ordersTest, type OrdersRig } from "./orders.fixture.ts";
import { BROKERS, CONTROLLER } from "./simulated-cluster.ts";

function fill({ cluster }: OrdersRig, name: string): () => void {
  return cluster.disk(name).failAt(({ kind }) => kind === "append", "ENOSPC");
}

async function elapsedMs({ cluster }: OrdersRig, work: () => Promise<unknown>): Promise<number> {
  const startMs = cluster.sim.clock.monotonicMs();
  await work();
  return cluster.sim.clock.monotonicMs() - startMs;
}

/** Returns the warnings and errors that a node has logged more than once. */
function repeated({ lines }: OrdersRig): string[] {
  const texts = lines
    .filter((line) => !line.startsWith("INFO"))
    .map((line) => line.replace(/ \d+ ms/, ""));
  return texts.filter((text, index) => texts.indexOf(text) !== index);
}

for (const [role, name] of [
  ["leader", "b1"],
  ["follower", "b2"],
] as const) {
  ordersTest(`a ${role} with a full disk leaves the ISR, and catches up later`, {}, async (rig) => {
    await rig.send(1);
    const free = fill(rig, name);
    assert.ok((await elapsedMs(rig, () => rig.send(3))) < 3_000);
    await rig.wait(400_000);
    await rig.send(1);
    assert.deepEqual(repeated(rig), []);
    assert.equal(
      rig.logged(/controller: orders-0: .*ISR changed from \[1,2,3\] to \[\d,3\]/).length,
      1,
    );
    free();
    await rig.assertEverywhere();
  });
}

ordersTest("groups and new topics work while any one disk is full", {}, async (rig) => {
  const admin = rig.kafka.admin();
  await admin.alterConsumerGroupOffsets("billing", [{ ...ORDERS, offset: 0 }]);
  for (const [index, name] of BROKERS.entries()) {
    await rig.cluster.waitUntilInSync(rig.kafka, ["__consumer_offsets"]);
    const free = fill(rig, name);
    await admin.alterConsumerGroupOffsets("billing", [{ ...ORDERS, offset: index }]);
    const replicas = [0, 1, 2].map((step) => ((index + step) % 3) + 1);
    await admin.createTopic({ name, replicasAssignments: [replicas] });
    await rig.kafka.producer().send({ topic: name, value: "pen" });
    free();
    await rig.cluster.waitUntilInSync(rig.kafka, [name]);
  }
});

for (const hasElr of [true, false]) {
  const topic = { "min.insync.replicas": "1" };
  ordersTest(
    `the only replica with free space becomes the leader (ELR ${hasElr})`,
    { topic, hasElr },
    async (rig) => {
      fill(rig, "b1");
      fill(rig, "b2");
      await rig.send(2);
      assert.equal(rig.leader, 3);
    },
  );

  ordersTest(
    `with all disks full, reads continue and writes resume (ELR ${hasElr})`,
    { hasElr },
    async (rig) => {
      await rig.send(1);
      const frees = BROKERS.map((name) => fill(rig, name));
      const sending = rig.send(1);
      await rig.wait(60_000);
      assert.deepEqual(await rig.values(), ["<0>"]);
      assert.equal(rig.logged(/controller: orders-0: leader changed/).length, 2);
      for (const free of frees) free();
      await sending;
      await rig.assertEverywhere();
    },
  );

  ordersTest(
    `a replica that has resigned leads again if no other can (ELR ${hasElr})`,
    { hasElr, replicas: [1, 2] },
    async (rig) => {
      await rig.send(1);
      rig.cluster.losePower("b2");
      fill(rig, "b1");
      rig.send(1).catch(() => {});
      await rig.wait(30_000);
      // Without ELR, only the last member of the ISR is known to be complete.
      assert.equal(rig.leader, hasElr ? 1 : -1);
      await rig.start("b2");
      assert.deepEqual(await rig.values(), ["<0>"]);
    },
  );
}

ordersTest("a leader whose disk hangs gives up leadership", {}, async (rig) => {
  await rig.send(1);
  const heal = rig.cluster.disk("b1").slowBy(200_000);
  assert.ok((await elapsedMs(rig, () => rig.send(1))) < 70_000);
  assert.equal(rig.leader, 2);
  heal();
  await rig.wait(200_000);
  await rig.assertEverywhere();
});

ordersTest(
  "a broker that is killed twice on a full disk does not report its data as an older backup",
  {},
  async (rig) => {
    await rig.send(1);
    for (let count = 0; count < 2; count += 1) {
      rig.cluster.kill("b1");
      fill(rig, "b1");
      await rig.start("b1");
    }
    assert.deepEqual(rig.logged(/older copy/), []);
  },
);

ordersTest("a controller with a full disk logs the cause once", {}, async (rig) => {
  const free = fill(rig, CONTROLLER);
  rig.cluster.losePower("b3");
  await rig.wait(120_000);
  assert.equal(rig.logged(/^ERROR .* controller: .* the disk is full/).length, 1);
  assert.deepEqual(rig.logged(/Fencing broker/), []);
  const starting = rig.cluster.start("b3");
  await rig.wait(60_000);
  assert.equal(rig.logged(/b3: .*The controller's disk is full/).length, 1);
  assert.deepEqual(repeated(rig), []);
  free();
  await starting;
  await rig.send(1);
});

ordersTest(
  "intact logs whose recovery failed on a full disk come online once space is free",
  {},
  async (rig) => {
    await rig.send(2);
    await rig.kafka
      .admin()
      .incrementalAlterConfigs([{ type: "topic", name: "orders", set: { "segment.ms": "1000" } }]);
    await rig.sendSegments(1, 1, 1);
    for (const name of BROKERS) rig.cluster.losePower(name);
    // Rebuilding an index needs space.
    const index = "/data/orders-0/00000000000000000000.timeindex";
    for (const name of BROKERS) await rig.cluster.disk(name).unlink(index);
    const frees = BROKERS.map((name) => fill(rig, name));
    await rig.start(...BROKERS);
    assert.equal(rig.leader, -1);
    for (const free of frees) free();
    await rig.assertEverywhere();
    assert.deepEqual(rig.logged(/may have more records/), []);
  },
);

ordersTest("slow log directories delay neither new metadata nor DeleteTopics", {}, async (rig) => {
  for (const name of BROKERS) {
    const disk = rig.cluster.disk(name);
    const syncFolder = disk.syncFolder.bind(disk);
    disk.syncFolder = (path) => rig.wait(10_000).then(() => syncFolder(path));
  }
  const creation = rig.cluster
    .kafka("other")
    .admin()
    .createTopic({ name: "new", replicationFactor: 3 });
  creation.catch(() => {});
  const admin = rig.kafka.admin();
  assert.ok((await elapsedMs(rig, () => admin.deleteTopic("orders"))) < 1_000);
  await rig.wait(1_000);
  assert.deepEqual(
    (await admin.listTopics()).map(({ name }) => name),
    ["new"],
  );
});
