// The limit holds 33 records of 1 MB.
import assert from "node:assert/strict";
import { ordersTest, type OrdersRig } from "./orders.fixture.ts";
import { readAll } from "./workloads/workload.ts";

const config = { "naru.retention.total.bytes": 33_554_432, "log.retention.ms": 86_400_000 };
const limited = { config, replicas: [1] };

async function create(rig: OrdersRig, name: string, { configs = {}, replicas = [1] } = {}) {
  await rig.kafka.admin().createTopic({ name, replicasAssignments: [replicas], configs });
}

async function write(rig: OrdersRig, topic: string, { count = 1, bytes = 1_000_000 } = {}) {
  await using producer = rig.kafka.producer({ compressionType: "none" });
  for (let index = 0; index < count; index += 1)
    await producer.send({ topic, key: `${index}`, value: "x".repeat(bytes) });
  await rig.wait(2_000);
}

async function countOf(rig: OrdersRig, topic: string): Promise<number> {
  return (await readAll(rig.kafka, topic)).length;
}

ordersTest(
  "the size limit deletes the oldest segments, and no exempt ones",
  limited,
  async (rig) => {
    const exempt = {
      compacted: { configs: { "cleanup.policy": "compact" } },
      windowed: { configs: { "cleanup.policy": "compact,delete" } },
      forever: { configs: { "retention.ms": "-1" } },
      replicated: { replicas: [1, 2] },
      "app-counts-changelog": {},
      "orders-retry-1000": {},
      "orders.DLT": {},
      dead_letters: {},
    };
    for (const [name, setup] of Object.entries({ ...exempt, idle: {} })) {
      await create(rig, name, setup);
      await using producer = rig.kafka.producer();
      await producer.send({ topic: name, key: "key", value: "old" });
    }

    const admin = rig.kafka.admin();
    await create(rig, "__consumer_offsets", { configs: { "cleanup.policy": "delete" } });
    await admin.alterConsumerGroupOffsets("c", [{ topic: "idle", partition: 0, offset: 1 }]);

    await write(rig, "orders", { count: 40 });

    assert.equal(await countOf(rig, "__consumer_offsets"), 1);
    for (const name of Object.keys(exempt)) assert.equal(await countOf(rig, name), 1, name);
    assert.equal(await countOf(rig, "idle"), 0);
    assert.ok([32, 33].includes(await countOf(rig, "orders")));
    assert.equal(rig.logged(/idle-0: deleted 1 segment.*naru.retention.total.bytes/).length, 1);
    assert.equal(rig.logged(/^WARN.*size limit.* \d{3} bytes of exempt records/).length, 1);
  },
);

const excluding = { ...limited, config: { ...config, "naru.retention.total.exclude": "audit|x" } };
ordersTest("an excluded topic does not count toward the size limit", excluding, async (rig) => {
  await rig.send(1);
  await create(rig, "audit");
  await write(rig, "audit", { count: 35 });

  assert.deepEqual(await rig.values(), rig.acknowledged);
  assert.deepEqual(rig.logged(/deleted/), []);
});

ordersTest(
  "an open transaction keeps its records, and empties no other topic",
  limited,
  async (rig) => {
    await rig.send(1);
    await create(rig, "payments");
    await using producer = rig.kafka.producer({ transactionalId: "open" });
    const transaction = await producer.beginTransaction();
    await transaction.send({ topic: "payments", value: "first" });

    await write(rig, "payments", { count: 36 });
    assert.deepEqual(rig.logged(/deleted/), []);

    await transaction.commit();
    await rig.wait(3_000);
    assert.deepEqual(await rig.values(), []);
    assert.ok([32, 33].includes(await countOf(rig, "payments")));
  },
);

ordersTest("each of many partitions keeps its newest records", limited, async (rig) => {
  const topics = Array.from({ length: 20 }, (_, index) => `topic${index}`);
  for (const topic of topics) await create(rig, topic);

  for (let round = 0; round < 5; round += 1)
    await Promise.all(topics.map((topic) => write(rig, topic, { bytes: 415_000 })));

  for (const topic of topics) assert.equal(await countOf(rig, topic), 4, topic);
});

ordersTest("the size limit leaves the records of a stray directory", limited, async (rig) => {
  const disk = rig.cluster.disk("b1");
  const stray = `/data/old-0.${"0".repeat(32)}-stray`;
  await create(rig, "old");
  await write(rig, "old");
  await rig.cluster.stop("b1");
  disk.rename("/data/old-0", stray);
  const files = disk.list(stray);
  await rig.cluster.start("b1");

  await write(rig, "orders", { count: 40 });

  assert.ok([32, 33].includes(await countOf(rig, "orders")));
  assert.deepEqual(rig.cluster.disk("b1").list(stray), files);
});
