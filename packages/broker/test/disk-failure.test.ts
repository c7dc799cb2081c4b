import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import { orders } from "./crash-workload.ts";
import { failAt } from "./crash-runs.ts";
import { withSimulatedBroker, matchesSegmentCall, type BrokerFixture } from "./world.ts";

/** Only a sample of the disk calls fails, because failing each call would be too slow. */
const STRIDE = bySize({ small: 203, medium: 29 });

describe("disk I/O errors", () => {
  test("a failed sync stops the broker, and nothing is acknowledged after it", async () => {
    await withSimulatedBroker(async (world) => {
      const { client, machine, broker, send } = world;
      await client.createTopic("orders");
      assert.deepEqual(await send(orders, "kept"), { error: "NONE", baseOffset: 0 });
      const syncs: number[] = [];
      machine.disk.failAt((call) => {
        const isSync = matchesSegmentCall("orders-0", "sync")(call);
        if (isSync) syncs.push(call.number);
        return isSync;
      }, "EIO");
      const second = send(orders, "not acknowledged");
      const third = send(orders, "neither");
      await assert.rejects(second, /connection ended/);
      await assert.rejects(third, /connection ended/);
      await assert.rejects(broker.closed, /sync failed: input\/output error/);
      assert.equal(syncs.length, 1, "a failed sync is not retried");
      await assertServesAgain(world, "kept");
    });
  });

  test("a failed sync of the metadata log stops the broker", async () => {
    await withSimulatedBroker(async (world) => {
      const { client, machine, broker, send } = world;
      await client.createTopic("orders");
      await send(orders, "kept");
      machine.disk.failAt(matchesSegmentCall("__cluster_metadata-0", "sync"), "EIO");
      await assert.rejects(client.createTopic("more"), /connection ended/);
      await assert.rejects(broker.closed, /__cluster_metadata-0/);
      await assertServesAgain(world, "kept");
    });
  });

  test("a failed checkpoint write after a segment roll stops the broker", async () => {
    await withSimulatedBroker(async ({ client, machine, broker, send, sim }) => {
      await client.createTopic("orders", { configs: { "segment.ms": "1000" } });
      await send(orders, "old segment");
      await sim.clock.after(1_500);

      machine.disk.failAt(({ path }) => path.includes("recovery-point-offset-checkpoint"), "EIO");
      send(orders, "new segment").catch(() => {});
      // The periodic checkpoint would fail only after a minute.
      await assert.rejects(Promise.race([broker.closed, sim.clock.after(3_000)]), /recovery-point/);
    });
  });

  test("a failed segment read stops the broker", async () => {
    const config = { "naru.hot.tail.bytes": 0 };
    await withSimulatedBroker(
      async (world) => {
        const { client, machine, broker, send } = world;
        await client.createTopic("orders");
        await send(orders, "kept");
        const again = await endAndRestart(world);
        again.machine.disk.failAt(matchesSegmentCall("orders-0", "readAt"), "EIO");
        const response = await again.client.fetch(orders, 0).catch(() => undefined);
        assert.ok(
          response === undefined || response.error === "KAFKA_STORAGE_ERROR",
          response?.error,
        );
        await assert.rejects(again.broker.closed, /readAt failed/);
        assert.notEqual(machine, again.machine);
        await broker.closed;
      },
      { config },
    );
  });

  test("acknowledged records survive an EIO at any sampled disk call", async () => {
    for (let call = 5; ; call += STRIDE) {
      if ((await failAt(call, "EIO")) === "not reached") break;
    }
  });
});

describe("a full disk", () => {
  test("produce returns KAFKA_STORAGE_ERROR while fetches still succeed", async () => {
    await withSimulatedBroker(async ({ client, machine, send, lines }) => {
      await client.createTopic("orders");
      await send(orders, "before");
      const freeSpace = machine.disk.failAt(matchesSegmentCall("orders-0", "append"), "ENOSPC");
      assert.equal((await send(orders, "no room")).error, "KAFKA_STORAGE_ERROR");
      assert.equal((await send(orders, "no room", 1)).error, "KAFKA_STORAGE_ERROR");
      const { records, highWatermark } = await client.fetchAll(orders);
      assert.deepEqual([...records.values()], ["before"]);
      assert.equal(highWatermark, 1);
      freeSpace();
      assert.deepEqual(await send(orders, "after"), { error: "NONE", baseOffset: 1 });
      assert.deepEqual([...(await client.fetchAll(orders)).records.values()], ["before", "after"]);
      assert.ok(lines.some((line) => line.includes("orders-0") && line.includes("full")));
    });
  });

  test("a failed segment roll rejects only the batch that needs the new segment", async () => {
    await withSimulatedBroker(async (world) => {
      const { client, machine, send, sim } = world;
      await client.createTopic("orders", { configs: { "segment.ms": "1000" } });
      await send(orders, "old segment");
      await sim.clock.after(1_500);
      const freeSpace = machine.disk.failAt(matchesSegmentCall("orders-0", "open"), "ENOSPC");
      assert.equal((await send(orders, "no room")).error, "KAFKA_STORAGE_ERROR");
      freeSpace();
      assert.deepEqual(await send(orders, "new segment"), { error: "NONE", baseOffset: 1 });
      const again = await endAndRestart(world);
      const { records } = await again.client.fetchAll(orders);
      assert.deepEqual([...records.values()], ["old segment", "new segment"]);
      await again.broker.close();
    });
  });

  test("topic creation fails if the metadata log cannot be appended to", async () => {
    await withSimulatedBroker(async ({ client, machine, broker }) => {
      const freeSpace = machine.disk.failAt(
        matchesSegmentCall("__cluster_metadata-0", "append"),
        "ENOSPC",
      );
      assert.equal(await client.createTopic("orders"), "KAFKA_STORAGE_ERROR");
      freeSpace();
      assert.equal(await client.createTopic("orders"), "NONE");
      await broker.close();
    });
  });

  test("a partition whose directory cannot be created comes online once space is free", async () => {
    await withSimulatedBroker(async (world) => {
      const { client, machine, send, sim } = world;
      const inDirectory = ({ path, kind }: { path: string; kind: string }): boolean =>
        path.endsWith("/orders-0") && kind === "makeFolder";
      const freeSpace = machine.disk.failAt(inDirectory, "ENOSPC");
      assert.equal(await client.createTopic("orders"), "NONE");
      assert.equal((await send(orders, "too early")).error, "NOT_LEADER_OR_FOLLOWER");
      await client.createTopic("payments");
      assert.equal((await send({ topic: "payments", partition: 0 }, "elsewhere")).error, "NONE");
      await sim.clock.after(5_000);
      const errors = world.lines.filter((line) => line.includes("its log could not be created"));
      assert.equal(errors.length, 1, "the retries are not logged");
      freeSpace();
      await sim.clock.after(2_000);
      assert.deepEqual(await send(orders, "in time"), { error: "NONE", baseOffset: 0 });
      await world.broker.close();
    });
  });

  test("a failed checkpoint write is retried once space is free", async () => {
    const name = "log-start-offset-checkpoint";
    const config = { "log.flush.start.offset.checkpoint.interval.ms": 1_000 };
    await withSimulatedBroker(
      async (world) => {
        const { client, machine, send, sim, lines } = world;
        await client.createTopic("orders");
        for (const value of ["a", "b", "c"]) await send(orders, value);
        const ofCheckpoint = ({ path }: { path: string }): boolean => path.includes(name);
        const freeSpace = machine.disk.failAt(ofCheckpoint, "ENOSPC");
        await client.deleteRecords(orders, 2);
        await sim.clock.after(3_000);
        assert.ok(lines.some((line) => line.includes(name)));
        assert.equal((await send(orders, "d")).error, "NONE");
        freeSpace();
        await sim.clock.after(3_000);
        const text = Buffer.from(machine.disk.readWhole(`/data/${name}`, 10_000)).toString();
        assert.equal(text, "0\n1\norders 0 2\n");
        await world.broker.close();
      },
      { config },
    );
  });

  test("acknowledged records survive an ENOSPC at any sampled disk call", async () => {
    for (let call = 7; ; call += STRIDE) {
      if ((await failAt(call, "ENOSPC")) === "not reached") break;
    }
  });
});

async function endAndRestart(world: BrokerFixture): Promise<BrokerFixture> {
  await world.broker.close();
  return world.restart();
}

async function assertServesAgain(world: BrokerFixture, ...values: string[]): Promise<void> {
  // Also cuts the power, so that only durable data remains.
  const disk = world.machine.disk.crash();
  world.machine.crash();
  const again = await world.restart(disk);
  const { records } = await again.client.fetchAll(orders);
  assert.deepEqual([...records.values()].slice(0, values.length), values);
  await again.broker.close();
}
