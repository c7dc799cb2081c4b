import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import { connect, orders } from "./crash-workload.ts";
import { batchOf } from "./test-client.ts";
import { withSimulatedBroker, type BrokerFixture } from "./world.ts";

/**
 * Returns the disk calls on the segments of `orders-0` during `work`: "append", "sync" and "sync
 * done".
 */
async function callsDuring(
  { trace }: BrokerFixture,
  work: () => Promise<unknown>,
): Promise<string[]> {
  const from = trace.length;
  await work();
  return trace.slice(from).flatMap((event) => {
    const call = /^disk (append|sync|sync done) \S*\/orders-0\/\d+\.log$/.exec(event);
    return call === null ? [] : [call[1]!];
  });
}

describe("produce acknowledgements", () => {
  test("acks=all is acknowledged only after the batch is synced", async () => {
    for (let seed = 0; seed < 10; seed += 1) {
      await withSimulatedBroker(
        async (world) => {
          await world.client.createTopic("orders");
          for (const value of ["a", "b", "c"]) {
            const calls = await callsDuring(world, () => world.send(orders, value));
            assert.deepEqual(calls, ["append", "sync", "sync done"]);
          }
          await world.broker.close();
        },
        { seed },
      );
    }
  });

  test("acks=1 does not wait for a sync", async () => {
    await withSimulatedBroker(async (world) => {
      await world.client.createTopic("orders");
      const calls = await callsDuring(world, () => world.send(orders, "a", 1));
      assert.deepEqual(calls, ["append"]);
      await world.broker.close();
    });
  });

  test("acks=all does not wait for a sync with naru.acks.all.flush=page-cache", async () => {
    await withSimulatedBroker(
      async (world) => {
        await world.client.createTopic("orders");
        const calls = await callsDuring(world, () => world.send(orders, "a"));
        assert.deepEqual(calls, ["append"]);
        await world.broker.close();
      },
      { config: { "naru.acks.all.flush": "page-cache" } },
    );
  });

  test("a duplicate batch is acknowledged with its original offset, after a sync", async () => {
    await withSimulatedBroker(async (world) => {
      const { client, sim } = world;
      await client.createTopic("orders");
      const producerId = await client.initProducerId();
      const batch = batchOf(["a"], {
        timestamp: sim.clock.nowMs(),
        sequence: { producerId, baseSequence: 0 },
      });
      // The first append is only in the page cache. The acks=all response to the duplicate
      // guarantees that the batch is on disk.
      await callsDuring(world, () => client.produce(orders, batch, 1));
      const calls = await callsDuring(world, async () => {
        assert.deepEqual(await client.produce(orders, batch), { error: "NONE", baseOffset: 0 });
      });
      assert.deepEqual(calls, ["sync", "sync done"]);
      await world.broker.close();
    });
  });

  test("a waiting fetch completes as soon as a record becomes durable", async () => {
    for (let seed = 0; seed < 10; seed += 1) {
      await withSimulatedBroker(
        async ({ client, sim, broker, send }) => {
          await client.createTopic("orders");
          const sent = send(orders, "a");
          // Starts the fetch between the append and the end of its sync.
          await sim.clock.after(seed / 2);
          const consumer = await connect(sim, broker);
          const startedMs = sim.clock.monotonicMs();
          const fetched = consumer.fetch(orders, 0, { maxWaitMs: 60_000 });
          await sent;
          assert.deepEqual([...(await fetched).records.values()], ["a"]);
          assert.ok(
            sim.clock.monotonicMs() - startedMs < 1_000,
            "the fetch completes before its timeout",
          );
          await broker.close();
        },
        { seed },
      );
    }
  });
});

describe("a clean shutdown", () => {
  test("completes a waiting fetch before closing the connections", async () => {
    await withSimulatedBroker(async (world) => {
      const { client, broker, send, sim } = world;
      await client.createTopic("orders");
      await client.createTopic("payments");
      const payments = { topic: "payments", partition: 0 };
      const waiting = client.fetch(payments, 0, { maxWaitMs: 60_000 });
      const startedMs = sim.clock.monotonicMs();
      await sim.clock.after(50);
      const stopped = broker.close();
      assert.equal((await waiting).error, "NOT_LEADER_OR_FOLLOWER");
      await stopped;
      assert.ok(sim.clock.monotonicMs() - startedMs < 1_000, "the shutdown is not delayed");
      await assert.rejects(send(orders, "late"));
      assert.equal(
        world.lines.some((line) => line.includes("Stopping the broker:")),
        false,
      );
      const again = await world.restart();
      await again.broker.close();
    });
  });

  test("keeps all acknowledged records when writes are in flight", async () => {
    for (let seed = 0; seed < bySize({ small: 4, medium: 20 }); seed += 1) {
      await withSimulatedBroker(
        async (world) => {
          const { client, broker, sim } = world;
          await client.createTopic("orders");
          const acknowledged = new Map<number, string>();
          const send = async (index: number): Promise<void> => {
            await sim.clock.after(index / 2);
            const { error, baseOffset } = await world.send(orders, `v${index}`);
            if (error === "NONE") acknowledged.set(baseOffset, `v${index}`);
          };
          const sends = Promise.allSettled(Array.from({ length: 30 }, (_, index) => send(index)));
          await sim.clock.after(8);
          await broker.close();
          const outcomes = await sends;
          assert.ok(acknowledged.size > 0);
          const again = await world.restart();
          const { records } = await again.client.fetchAll(orders);
          for (const [offset, value] of acknowledged) assert.equal(records.get(offset), value);
          // The log must not contain a rejected batch, because its producer would retry it.
          const unknown = outcomes.filter(({ status }) => status === "rejected").length;
          assert.ok(records.size <= acknowledged.size + unknown);
          await again.broker.close();
        },
        { seed },
      );
    }
  });

  test("leaves all topics writable when topic creations and deletions are in flight", async () => {
    for (let seed = 0; seed < bySize({ small: 4, medium: 20 }); seed += 1) {
      await withSimulatedBroker(
        async (world) => {
          const { client, broker, sim } = world;
          const make = async (index: number): Promise<void> => {
            await sim.clock.after(index * 3);
            await client.createTopic(`t${index}`, { partitions: 3 });
            if (index % 2 === 0) await client.deleteTopic(`t${index}`);
          };
          const made = Promise.allSettled(Array.from({ length: 8 }, (_, index) => make(index)));
          await sim.clock.after(seed * 2);
          await broker.close();
          await made;
          const again = await world.restart();
          for (const [topic, partitions] of await again.client.topics()) {
            for (let partition = 0; partition < partitions; partition += 1) {
              assert.equal((await again.send({ topic, partition }, "x")).error, "NONE");
            }
          }
          await again.broker.close();
          await again.broker.closed;
        },
        { seed },
      );
    }
  });
});
