// The volumes have 20 MB, so the default reserve is 2 MB.
import assert from "node:assert/strict";
import type { Admin } from "@naru/client";
import { setFreeSpace } from "./disk-damage.ts";
import { ORDERS, ordersTest, type OrdersRig } from "./orders.fixture.ts";
import { BROKERS } from "./simulated-cluster.ts";

const RESERVE_BYTES = 2_000_000;
const small = { diskCapacityBytes: 10 * RESERVE_BYTES };
const BULK = "x".repeat(100_000);

/** Fills volumes with a foreign file, up to a fraction of the reserve. */
async function fill(rig: OrdersRig, names: readonly string[], fraction: number): Promise<void> {
  for (const name of names) setFreeSpace(rig.cluster.disk(name), fraction * RESERVE_BYTES);
  await rig.wait(2_000);
}

/** Produces until a record expires, and returns the number of acknowledged records. */
async function produceUntilFull({ kafka }: OrdersRig): Promise<number> {
  await using producer = kafka.producer({ compressionType: "none" });

  for (let count = 0; ; count += 1) {
    const sent = await producer.send({ ...ORDERS, value: BULK }).catch(() => {});
    if (sent === undefined) return count;
  }
}

function freeBytes({ cluster }: OrdersRig): number[] {
  return BROKERS.map((name) => cluster.disk(name).space("/").usableBytes);
}

ordersTest(
  "a cluster at its reserve serves reads, offsets and markers, also after restarts",
  small,
  async (rig) => {
    let count = 0;
    const producer = rig.kafka.producer({ transactionalId: "t", transactionTimeoutMs: 600_000 });
    await producer.transaction(async (transaction) => {
      await transaction.send({ ...ORDERS, value: "first" });
      count = 1 + (await produceUntilFull(rig));
    });

    for (const name of BROKERS) {
      rig.cluster.kill(name);
      await rig.wait();
      await rig.kafka.admin().alterConsumerGroupOffsets("billing", [{ ...ORDERS, offset: 1 }]);
      assert.equal((await rig.values()).length, count);
      assert.equal((await rig.describe()).isr.length, 2);
      await rig.start(name);
    }

    for (const bytes of freeBytes(rig))
      assert.ok(bytes > 0.75 * RESERVE_BYTES && bytes < RESERVE_BYTES);
  },
);

const remedies: Record<string, (admin: Admin) => Promise<unknown>> = {
  DeleteRecords: (admin) => admin.deleteRecords([{ ...ORDERS, beforeOffset: -1 }]),
  retention: (admin) =>
    admin.incrementalAlterConfigs([
      { type: "topic", name: "orders", set: { "retention.ms": "100000" } },
    ]),
  "topic deletion": (admin) => admin.deleteTopic("orders"),
};

for (const [remedy, apply] of Object.entries(remedies)) {
  for (const smaller of [[], ["b3"], ["b1", "b2"]]) {
    ordersTest(
      `${remedy} frees a cluster with ${smaller.length} smaller volumes in about a minute`,
      small,
      async (rig) => {
        await fill(rig, smaller, 5);
        await produceUntilFull(rig);

        await apply(rig.kafka.admin());
        await rig.wait(65_000);
        for (const bytes of freeBytes(rig)) assert.ok(bytes > 4 * RESERVE_BYTES);

        await rig.kafka.admin().createTopic({ name: "next", replicationFactor: 3 });
        await rig.kafka.producer().send({ topic: "next", value: BULK });
      },
    );
  }
}

for (const name of ["b1", "b2"]) {
  ordersTest(
    `${name} leaves the ISR at its reserve, and returns only when space is free`,
    small,
    async (rig) => {
      await fill(rig, [name], 0.7);
      await rig.send(2);
      await rig.wait(60_000);
      assert.deepEqual((await rig.describe()).offlineReplicas, [Number(name.slice(1))]);

      await fill(rig, [name], 5);
      await rig.assertEverywhere();
    },
  );
}

ordersTest("a follower that rejects records still follows DeleteRecords", small, async (rig) => {
  await rig.send(2);
  await fill(rig, ["b3"], 0.7);
  await rig.send(1);

  await rig.kafka.admin().deleteRecords([{ ...ORDERS, beforeOffset: 1 }]);
});

ordersTest(
  "markers and internal topics are replicated when records no longer are",
  small,
  async (rig) => {
    await rig.kafka.producer({ transactionalId: "t" }).transaction(async (transaction) => {
      await transaction.send({ ...ORDERS, value: "first" });
      await fill(rig, BROKERS, 0.7);
    });
    await rig.kafka.admin().alterConsumerGroupOffsets("billing", [{ ...ORDERS, offset: 1 }]);
    await rig.wait();

    assert.deepEqual(await rig.values(), ["first"]);
    assert.deepEqual(rig.logged(/leaves the ISR/), []);
  },
);

ordersTest("new logs stop at half of the reserve, and offsets at a quarter", small, async (rig) => {
  const admin = rig.kafka.admin();
  const commit = (): Promise<unknown> =>
    admin.alterConsumerGroupOffsets("billing", [{ ...ORDERS, offset: 0 }]);
  await fill(rig, BROKERS, 0.49);

  await commit();
  await admin.createTopic({ name: "new", replicationFactor: 3 }).catch(() => {});
  assert.equal(rig.cluster.disk("b1").stat("/data/new-0"), undefined);

  await fill(rig, BROKERS, 0.24);
  await assert.rejects(commit());

  await fill(rig, BROKERS, 5);
  await commit();
  await rig.kafka.producer().send({ topic: "new", value: "pen" });
});
