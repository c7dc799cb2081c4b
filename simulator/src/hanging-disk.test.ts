// Goal: a broker whose disk hangs hands over everything at once, and stays out until it heals.
import assert from "node:assert/strict";
import type { PartitionImage } from "../../packages/broker/src/metadata/partition-image.ts";
import { WAIT_MS_MAX } from "./lasting-faults/progress-watch.ts";
import { ORDERS, ordersTest, type OrdersRig } from "./orders.fixture.ts";
import { CONTROLLER } from "./simulated-cluster.ts";

const config = { "replica.fetch.wait.max.ms": 5_000 };
const PARTITIONS = Array.from({ length: 12 }, (_, index) => index);
const HANDOVER_MS = 35_000;

function partitionsOf({ cluster }: OrdersRig): PartitionImage[] {
  return [...cluster.image.topics.all()].flatMap(({ partitions }) => [...partitions.values()]);
}

/** Makes the disk of b1 hang during a write, and waits for the handover. */
async function hang(rig: OrdersRig): Promise<() => void> {
  await rig.send(1);
  const heal = rig.cluster.disk("b1").hang();
  await Promise.all([rig.send(1), rig.wait(HANDOVER_MS)]);
  return heal;
}

/** Returns the leader of "orders" in the metadata of b1. */
function leaderSeenByB1(rig: OrdersRig): number {
  const changes = rig.logged(/ b1: .*orders-0: leader changed/);
  return Number(/leader changed from \S+ to (\d)/.exec(changes.at(-1)!)![1]);
}

ordersTest(
  "no client pauses for 40 s, and no record is repeated",
  { config },
  async (rig, context) => {
    const { cluster } = rig;
    const { clock } = cluster.sim;
    for (const name of ["plain", "atomic"])
      await rig.kafka.admin().createTopic({ name, numPartitions: 12, replicationFactor: 3 });

    const lastMs = new Map<string, number>();
    const longestMs: Record<string, number> = {};
    const onProgress = (key: string): void => {
      const client = key.split(" ")[0]!;
      const waitMs = Math.round(clock.monotonicMs() - (lastMs.get(key) ?? Infinity));
      longestMs[client] = Math.max(longestMs[client] ?? 0, waitMs);
      lastMs.set(key, clock.monotonicMs());
    };
    const repeat = async (key: string, work: () => Promise<unknown>): Promise<void> => {
      for (; ; await clock.after(2_000))
        await work().then(
          () => onProgress(key),
          () => {},
        );
    };

    // This producer meets the partitions one after the other.
    const producer = cluster.kafka("shop").producer();
    let sentCount = 0;
    void repeat("producer", async () => {
      for (const partition of PARTITIONS)
        await producer.send({ topic: "plain", partition, value: String(sentCount++) });
    });
    // Between them, these ids use every partition of both coordinators.
    const seen = new Set<string>();
    let repeatedCount = 0;
    for (const id of ["a", "b", "c"]) {
      const kafka = cluster.kafka(id);
      const writer = kafka.producer({ transactionalId: id });
      const records = PARTITIONS.map((partition) => ({ topic: "atomic", partition, value: id }));
      void repeat(`transactions ${id}`, () => writer.transaction((each) => each.send(records)));

      const groupProtocol = id === "b" ? "consumer" : "classic";
      const consumer = kafka.consumer({ groupId: id, groupProtocol, topics: ["plain"] });
      void repeat(`commits ${id}`, () =>
        kafka.admin().alterConsumerGroupOffsets(`${id}-idle`, [{ ...ORDERS, offset: 0 }]),
      );
      void consumer.forEach(({ partition, value }) => {
        if (seen.has(`${id} ${String(value)}`)) repeatedCount += 1;
        seen.add(`${id} ${String(value)}`);
        onProgress(`consumer ${id} ${partition}`);
      });
    }

    await rig.wait(15_000);
    const heal = cluster.disk("b1").hang();
    await rig.wait(50_000);
    heal();
    await rig.wait(5_000);

    for (const key of lastMs.keys()) onProgress(key);
    context.diagnostic(JSON.stringify({ longestMs, repeatedCount, sentCount }));
    assert.equal(lastMs.size, 1 + 3 * (2 + PARTITIONS.length));
    assert.ok(Math.max(...Object.values(longestMs)) < WAIT_MS_MAX);
    assert.equal(repeatedCount, 0);
  },
);

for (const [role, replicas] of [
  ["leader", [1, 2, 3]],
  ["follower", [2, 1, 3]],
] as const) {
  ordersTest(
    `a ${role} stays out of every ISR until its disk heals`,
    { config, replicas },
    async (rig) => {
      const admin = rig.kafka.admin();
      await admin.createTopic({ name: "idle", numPartitions: 6, replicationFactor: 3 });
      const heal = await hang(rig);
      const isOut = (): boolean => partitionsOf(rig).every(({ isr }) => !isr.includes(1));
      assert.ok(isOut());

      await admin.electLeaders("preferred").catch(() => {});
      await rig.wait(60_000);
      assert.ok(isOut());
      assert.deepEqual(rig.logged(/controller: .* to \[[\d,]*1[\d,]*\]/), []);
      assert.equal(rig.logged(/^WARN .* b1: /).length, 1);

      heal();
      await rig.cluster.waitUntilInSync(rig.kafka, ["idle"]);
      await rig.assertEverywhere();
    },
  );
}

ordersTest(
  "a follower that waits for a sync applies later elections",
  { config, replicas: [2, 1, 3] },
  async (rig) => {
    const heal = await hang(rig);

    await rig.kafka.admin().alterPartitionReassignments([{ ...ORDERS, targetReplicas: [3, 2, 1] }]);
    await rig.kafka.admin().electLeaders("preferred", [ORDERS]);
    await rig.wait(500);
    assert.equal(leaderSeenByB1(rig), 3);

    await rig.send(1);
    heal();
    await rig.assertEverywhere();
  },
);

ordersTest(
  "topics are created and deleted while a disk hangs",
  { config, replicas: [2, 1, 3] },
  async (rig) => {
    const heal = await hang(rig);
    const startMs = rig.cluster.sim.clock.monotonicMs();

    for (const name of ["b1", "b2", "b3"]) {
      const kafka = rig.cluster.kafka(`via-${name}`, { bootstrapServers: [`${name}:9092`] });
      await kafka.admin().createTopic({ name, replicasAssignments: [[1, 2, 3]] });
      await kafka.producer().send({ topic: name, value: "pen" });
    }
    await rig.kafka
      .admin()
      .electLeaders("preferred")
      .catch(() => {});
    await rig.kafka.admin().deleteTopic("orders");
    assert.ok(rig.cluster.sim.clock.monotonicMs() - startMs < 10_000);

    heal();
    await rig.cluster.waitUntilInSync(rig.kafka, ["b1", "b2", "b3"]);
    assert.deepEqual(rig.cluster.failures, []);
  },
);

ordersTest(
  "the handover needs no new connection",
  { config: { ...config, "connections.max.idle.ms": 20_000 } },
  async (rig) => {
    await rig.wait(30_000);
    // Syncs that hang occupy Node's thread pool, on which a host name is resolved.
    rig.cluster.machine("b1").network.connect = () => new Promise(() => {});

    await hang(rig);

    assert.equal(rig.leader, 2);
  },
);

for (const crash of ["kill", "losePower"] as const) {
  ordersTest(`a broker recovers from ${crash} while its disk hangs`, { config }, async (rig) => {
    await hang(rig);
    await rig.send(1);

    rig.cluster[crash]("b1");
    await rig.start("b1");

    await rig.assertEverywhere();
    assert.deepEqual(rig.logged(/^ERROR|damaged/), []);
  });
}

ordersTest("the cluster recovers after all brokers' disks have hung", { config }, async (rig) => {
  await rig.send(1);
  const heals = ["b1", "b2", "b3"].map((name) => rig.cluster.disk(name).hang());
  await rig.kafka
    .admin()
    .alterConsumerGroupOffsets("billing", [{ ...ORDERS, offset: 0 }])
    .catch(() => {});
  await rig.wait(60_000);

  for (const heal of heals) heal();
  await rig.wait();
  await rig.send(1);
  await rig.assertEverywhere();
});

ordersTest("a disk that takes 12 s for each sync causes no handover", { config }, async (rig) => {
  await rig.kafka.admin().createTopic({ name: "idle", numPartitions: 3, replicationFactor: 3 });
  await rig.send(2);

  rig.cluster.disk("b1").slowBy(12_000);
  await rig.send(10);

  assert.deepEqual(rig.logged(/leader changed|ISR changed|^WARN/), []);
});

ordersTest("a handover waits while the controller's disk hangs too", { config }, async (rig) => {
  await rig.send(1);
  const healController = rig.cluster.disk(CONTROLLER).hang();
  await rig.send(1);

  const heal = rig.cluster.disk("b1").hang();
  const sending = rig.send(1);
  await rig.wait(60_000);
  assert.equal(rig.leader, 1);

  healController();
  await sending;
  assert.notEqual(rig.leader, 1);
  heal();
  await rig.assertEverywhere();
});
