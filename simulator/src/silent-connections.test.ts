import assert from "node:assert/strict";
import { ORDERS, ordersTest, type OrdersRig } from "./orders.fixture.ts";
import { BROKERS, CONTROLLER } from "./simulated-cluster.ts";

const partitionOf = ({ cluster }: OrdersRig) =>
  cluster.image.topics.byName("orders")!.partitions.get(0)!;

function silenceController({ cluster }: OrdersRig) {
  for (const name of BROKERS) cluster.sim.links.silence(name, CONTROLLER);
}

for (const intervalMs of [2_000, 3_500]) {
  const config = { "broker.heartbeat.interval.ms": intervalMs };
  ordersTest(
    `no broker is fenced when its controller connection goes silent (heartbeats every ${intervalMs} ms)`,
    { config },
    async (rig) => {
      for (let count = 0; count < 5; count += 1) {
        silenceController(rig);
        await rig.wait(10_700);
      }
      assert.deepEqual(rig.logged(/Fencing/), []);
    },
  );
}

ordersTest(
  "topic creation and failover stay fast after the controller's connections go silent",
  {},
  async (rig) => {
    silenceController(rig);
    await rig.wait(5_000);
    for (const name of BROKERS)
      rig.cluster
        .kafka("app")
        .admin()
        .createTopic({ name })
        .catch(() => {});
    await rig.wait(1_000);
    assert.ok(BROKERS.every((name) => rig.cluster.image.topics.byName(name) !== undefined));
    rig.cluster.kill("b1");
    await rig.wait(1_000);
    assert.equal(rig.leader, 2);
  },
);

ordersTest(
  "a follower replaces a silent connection before it would leave the ISR",
  {},
  async (rig) => {
    await rig.send(1);
    const { partitionEpoch } = partitionOf(rig);
    rig.cluster.sim.links.silence("b1", "b2");
    await Promise.race([rig.send(1), rig.wait(20_000)]);
    assert.equal(rig.acknowledged.length, 2);
    assert.equal(partitionOf(rig).partitionEpoch, partitionEpoch);
  },
);

ordersTest(
  "followers that cannot fetch leave the ISR once, and return when they can",
  {},
  async (rig) => {
    await rig.send(1);
    const { partitionEpoch } = partitionOf(rig);
    rig.cluster.sim.links.partition(["b1"], ["b2", "b3"]);
    await rig.kafka.producer({ acks: "1" }).send({ ...ORDERS, value: "unreplicated" });
    await rig.wait(200_000);
    assert.partialDeepStrictEqual(partitionOf(rig), { partitionEpoch: partitionEpoch + 1 });
    assert.deepEqual(partitionOf(rig).isr, [1]);
    rig.cluster.sim.links.heal();
    await rig.cluster.waitUntilInSync(rig.kafka, ["orders"]);
  },
);

ordersTest("a slow disk does not delay a broker's reconnection", {}, async (rig) => {
  rig.cluster.sim.links.silence("b3", CONTROLLER);
  rig.cluster.disk("b3").slowBy(12_000);
  await rig.stop("b2");
  await rig.wait(30_000);
  assert.deepEqual(rig.logged(/Fencing broker 3/), []);
});

ordersTest("a slow controller fences no broker whose heartbeats time out", {}, async (rig) => {
  rig.cluster.disk(CONTROLLER).slowBy(12_000);
  await rig.kafka.admin().createTopic({ name: "slow" });
  await rig.wait();
  assert.notDeepEqual(rig.logged(/BrokerHeartbeat timed out/), []);
  assert.deepEqual(rig.logged(/Fencing/), []);
});

ordersTest("a controller that was paused fences no broker", {}, async (rig) => {
  for (const pauseMs of [5_000, 8_500, 12_000, 40_000]) {
    rig.cluster.machine(CONTROLLER).pause();
    await rig.wait(pauseMs);
    rig.cluster.machine(CONTROLLER).resume();
    await rig.wait();
  }
  assert.deepEqual(rig.logged(/Fencing/), []);
});
