// The last leader has acknowledged records only in its journal when the power fails.
import assert from "node:assert/strict";
import { removeJournal } from "./disk-damage.ts";
import { ordersTest, type OrdersRig } from "./orders.fixture.ts";

const setup = { topic: { "min.insync.replicas": "1" } };

async function losePowerAsLastLeader(rig: OrdersRig): Promise<void> {
  await rig.kafka.admin().createTopic({ name: "others", numPartitions: 3, replicationFactor: 3 });
  await using producer = rig.kafka.producer();
  for (let count = 0; count < 8; count += 1) {
    const others = [0, 1, 2].map((partition) => ({ topic: "others", partition, value: "v" }));
    await Promise.all([rig.send(1), ...others.map((record) => producer.send(record))]);
  }
  await rig.stop("b3", "b2");
  const names = rig.cluster.disk("b1").list("/data/orders-0");
  assert.ok(names.some(({ name }) => name.startsWith("naru-journal")));
  rig.cluster.losePower("b1");
}

ordersTest("a broker that has replayed its journal may lead again", setup, async (rig) => {
  await losePowerAsLastLeader(rig);
  await rig.start("b1");
  await rig.wait();
  assert.equal(rig.leader, 1);
  assert.deepEqual(await rig.values(), rig.acknowledged);
  assert.deepEqual(rig.logged(/^ERROR/), []);
});

ordersTest("a broker that lost its journal waits for the other replicas", setup, async (rig) => {
  await losePowerAsLastLeader(rig);
  await removeJournal(rig.cluster.disk("b1"));
  await rig.start("b1");
  await rig.wait();
  assert.equal(rig.leader, -1);
  assert.equal(rig.logged(/^ERROR.*the journal is missing or damaged/).length, 1);
  assert.equal(rig.cluster.disk("b1").stat("/data/naru-journal.lost"), undefined);
  await rig.start("b2", "b3");
  await rig.assertEverywhere();
});

// Release 72ff1c0 registers as cleanly shut down if a line of this file equals the last incarnation
// id.
ordersTest(
  "a journaled incarnation id is stored with a suffix, so that older releases do not trust it",
  setup,
  async (rig) => {
    const { incarnationId } = rig.cluster.image.brokers.get(1)!;
    const bytes = rig.cluster.disk("b1").readWhole("/data/naru-synced-incarnations", 4_096);
    assert.deepEqual(Buffer.from(bytes).toString().split("\n"), [`${incarnationId} journal`, ""]);
  },
);
