// A sync takes 5 to 20 ms on a Mac, so these counts determine how long each operation takes there.
import assert from "node:assert/strict";
import { test } from "node:test";

import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";

import { withSimulatedBroker, type BrokerFixture } from "./world.ts";

const PARTITION_COUNT = 40;

/** Runs `work`, and limits its syncs, including those that it leaves to the background. */
async function withSyncsMax<Result>(
  { sim, trace }: BrokerFixture,
  syncsMax: number,
  work: () => Promise<Result>,
): Promise<Result> {
  const start = trace.length;
  const result = await work();
  await sim.clock.after(6_000);

  const syncs = trace.slice(start).filter((event) => /disk sync(Folder)? done/.test(event));
  assert.ok(syncs.length > 0 && syncs.length <= syncsMax, `${syncs.length}: ${syncs.join("\n")}`);
  return result;
}

async function fillTopic({ client, send, sim }: BrokerFixture): Promise<void> {
  await client.createTopic("orders", { partitions: PARTITION_COUNT });
  for (let partition = 0; partition < PARTITION_COUNT; partition += 1) {
    await send({ topic: "orders", partition }, "book");
  }
  await sim.clock.after(6_000);
}

test("creating a topic needs two syncs per partition", () =>
  withSimulatedBroker(async (world) => {
    const options = { partitions: PARTITION_COUNT };
    await withSyncsMax(world, 2 * PARTITION_COUNT + 3, () =>
      world.client.createTopic("orders", options),
    );
  }));

test("the first consumer group needs two syncs per partition of the offsets topic", () =>
  withSimulatedBroker(async (world) => {
    await fillTopic(world);
    const { bootstrapServers } = world.broker;
    const kafka = new Kafka({ bootstrapServers, runtime: world.sim, logger: silentLogger });

    await withSyncsMax(world, 2 * 50 + 18, async () => {
      const options = { groupId: "billing", autoOffsetReset: "earliest" } as const;
      for await (const _ of kafka.consumer({
        ...options,
        topics: ["orders"],
        enableAutoCommit: true,
      }))
        break;
      await kafka.close();
    });
    assert.notEqual(world.machine.disk.stat("/data/__consumer_offsets-49"), undefined);
  }));

test("a shutdown and a restart sync only the partitions that changed", () =>
  withSimulatedBroker(async (first) => {
    await fillTopic(first);
    await withSyncsMax(first, 4 * PARTITION_COUNT + 10, () => first.broker.close());

    const second = await withSyncsMax(first, 10, () => first.restart());
    await withSyncsMax(second, 4, () => second.broker.close());
  }));
