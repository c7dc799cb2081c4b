// The volumes have 10 MB, so the default reserve is 1 MB. Topics have the default segment.bytes.
import assert from "node:assert/strict";
import { countCleanerWrites } from "./cleaner-writes.ts";
import { setFreeSpace } from "./disk-damage.ts";
import { ORDERS, ordersTest, type OrdersRig } from "./orders.fixture.ts";
import { differingReplicas } from "./replica-logs.ts";
import { BROKERS } from "./simulated-cluster.ts";

const MB = 1_000_000;
const COMPACT = { "cleanup.policy": "compact" };
const small = { diskCapacityBytes: 10 * MB, topic: COMPACT };
const single = { ...small, replicas: [1] };
const RECORD_BYTES = 50_000;

/** Writes 1 MB a second, and fails on the first rejected record. */
async function write(
  rig: OrdersRig,
  { topic = "orders", bytes = MB, keyCount = Infinity, firstKey = 0 },
) {
  const options = { compressionType: "none", enableIdempotence: false, retries: 0 } as const;
  await using producer = rig.kafka.producer(options);
  await rig.wait(1_000);

  for (let index = 0; index < bytes / RECORD_BYTES; index += 1) {
    await producer.send({
      topic,
      key: `${firstKey + (index % keyCount)}`,
      value: `${index}`.padEnd(RECORD_BYTES),
    });
    await rig.wait(50);
  }
}

function bytesOf({ cluster }: OrdersRig, topic = "orders"): number {
  const disk = cluster.disk("b1");
  const logs = disk.list("/data").filter(({ name }) => name.startsWith(topic));
  return logs
    .flatMap(({ name }) => disk.list(`/data/${name}`))
    .reduce((sum, { bytes }) => sum + bytes, 0);
}

async function fill(rig: OrdersRig, freeBytes: number): Promise<void> {
  for (const name of BROKERS) setFreeSpace(rig.cluster.disk(name), freeBytes);
  await rig.wait(4_000);
}

for (const [setup, keyCount] of [
  [small, 5],
  [single, 120],
] as const) {
  ordersTest(`updates of ${keyCount} keys never fill the volume`, setup, async (rig) => {
    await write(rig, { bytes: 300 * RECORD_BYTES, keyCount });

    const latest = Array.from({ length: keyCount }, (_, index) => 300 - keyCount + index);
    assert.deepEqual((await rig.values()).slice(-keyCount).map(Number), latest);
    assert.deepEqual(rig.logged(/reserve|postponed/), []);
  });
}

ordersTest("an idle log is compacted only when its space is needed", small, async (rig) => {
  await write(rig, { bytes: 0.8 * MB, keyCount: 1 });
  await rig.wait(60_000);
  assert.equal((await rig.values()).length, 16);

  await fill(rig, 0.4 * MB);
  assert.deepEqual((await rig.values()).map(Number), [15]);
  await rig.send(1);
});

ordersTest("the offsets topic is compacted after commits have stopped", small, async (rig) => {
  const admin = rig.kafka.admin();
  const metadata = "x".repeat(4_000);
  for (let offset = 0; offset < 100; offset += 1)
    await admin.alterConsumerGroupOffsets("billing", [{ ...ORDERS, offset, metadata }]);
  assert.ok(bytesOf(rig, "__consumer_offsets") > 0.4 * MB);

  await fill(rig, 0.2 * MB);
  assert.ok(bytesOf(rig, "__consumer_offsets") < 0.05 * MB);
  await admin.alterConsumerGroupOffsets("billing", [{ ...ORDERS, offset: 100 }]);
});

ordersTest(
  "an internal log that one broker has compacted differs only if it lacks a value",
  small,
  async (rig) => {
    const metadata = "x".repeat(4_000);
    const commit = (offset: number) =>
      rig.kafka.admin().alterConsumerGroupOffsets("billing", [{ ...ORDERS, offset, metadata }]);
    const compare = () => differingReplicas(rig.cluster, ["__consumer_offsets"]);
    for (let offset = 0; offset < 30; offset += 1) await commit(offset);

    setFreeSpace(rig.cluster.disk("b1"), MB);
    await rig.wait();
    assert.deepEqual(await compare(), []);

    await rig.stop("b1");
    await commit(30);
    assert.match((await compare()).join(), /first at key 0/);
  },
);

const lagging = { ...single, topic: { ...COMPACT, "min.compaction.lag.ms": "60000" } };
ordersTest("min.compaction.lag.ms holds inside the reserve", lagging, async (rig) => {
  await write(rig, { bytes: 0.8 * MB, keyCount: 1 });

  await fill(rig, 0.9 * MB);
  await rig.wait(50_000);
  assert.equal((await rig.values()).length, 16);
  await rig.wait(10_000);
  assert.equal((await rig.values()).length, 1);
});

ordersTest(
  "a log that does not fit stops neither other logs nor producers",
  { ...single, topic: {} },
  async (rig) => {
    const admin = rig.kafka.admin();
    await write(rig, { bytes: 5.5 * MB, keyCount: 105 });
    const written = countCleanerWrites(rig.cluster.disk("b1"), "orders");
    await admin.incrementalAlterConfigs([{ type: "topic", name: "orders", set: COMPACT }]);

    await admin.createTopic({ name: "prices", replicasAssignments: [[1]], configs: COMPACT });
    await write(rig, { topic: "prices", bytes: 6 * MB, keyCount: 2 });
    await rig.wait(60_000);

    assert.ok(bytesOf(rig, "prices") < MB);
    assert.equal(rig.logged(/orders-0: compaction is postponed/).length, 1);
    assert.deepEqual(rig.logged(/reserve/), []);
    assert.equal(written.bytes, 0);
  },
);

ordersTest(
  "a pass that does not fit is idle until space is freed",
  { ...single, topic: {} },
  async (rig) => {
    await write(rig, { bytes: 3 * MB, keyCount: 50 });
    await fill(rig, 1.8 * MB);
    await rig.kafka
      .admin()
      .incrementalAlterConfigs([{ type: "topic", name: "orders", set: COMPACT }]);
    await rig.wait();

    const stop = rig.cluster
      .disk("b1")
      .failAt(({ kind, path }) => kind.startsWith("read") && path.includes("orders-0"), "EIO");
    await rig.wait(60_000);
    stop();
    assert.deepEqual(rig.cluster.failures, []);
    assert.equal((await rig.values()).length, 60);

    await fill(rig, 3 * MB);
    assert.equal((await rig.values()).length, 50);
  },
);

ordersTest("new keys near the reserve do not cause copies of the log", single, async (rig) => {
  await write(rig, { bytes: 4 * MB });
  await fill(rig, 1.7 * MB);
  const written = countCleanerWrites(rig.cluster.disk("b1"), "orders");

  for (let firstKey = 100; firstKey < 110; firstKey += 2)
    await write(rig, { bytes: 2 * RECORD_BYTES, firstKey });
  await rig.wait(30_000);
  assert.ok(written.bytes <= 0.5 * MB, `${written.bytes}`);
});

for (const [trigger, run] of Object.entries({
  "the disk is full": (rig: OrdersRig) => fill(rig, 0.95 * MB),
  "max.compaction.lag.ms": (rig: OrdersRig) => rig.wait(130_000),
})) {
  const topic = { ...COMPACT, "max.compaction.lag.ms": "120000" };
  ordersTest(
    `a pass that frees little waits until ${trigger}`,
    { ...single, topic },
    async (rig) => {
      await fill(rig, 6 * MB);
      await write(rig, { bytes: 3 * MB });
      await rig.wait();
      await write(rig, { bytes: 2 * RECORD_BYTES });
      await write(rig, { bytes: 0.5 * MB, firstKey: 100 });
      await rig.wait(30_000);
      assert.equal((await rig.values()).length, 72);

      await run(rig);
      assert.equal((await rig.values()).length, 70);
    },
  );
}
