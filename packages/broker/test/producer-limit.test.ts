import assert from "node:assert/strict";
import { test } from "node:test";
import { batchOf } from "./test-client.ts";
import { killAndRestart, withSimulatedBroker, valuesOf, type BrokerFixture } from "./world.ts";

const REJECTED = "NOT_ENOUGH_REPLICAS";
const orders = { topic: "orders", partition: 0 };
const limits = {
  "naru.producer.entries.max": 5,
  "producer.id.expiration.ms": 60_000,
  "producer.id.expiration.check.interval.ms": 1_000,
};

async function send(
  { client, sim }: BrokerFixture,
  producerId: number,
  { baseSequence = 0, topic = "orders" } = {},
): Promise<string> {
  const options = { timestamp: sim.clock.nowMs(), sequence: { producerId, baseSequence } };
  const batch = batchOf([`${producerId}:${baseSequence}`], options);
  return (await client.produce({ topic, partition: 0 }, batch)).error;
}

/** Starts with producer 0 in `orders`, and producers 1 to 4 in `other`. */
function atLimit(script: (world: BrokerFixture) => Promise<void>, config = limits): Promise<void> {
  return withSimulatedBroker(
    async (world) => {
      for (const topic of ["orders", "other"]) await world.client.createTopic(topic);
      await send(world, 0);
      for (const id of [1, 2, 3, 4]) await send(world, id, { topic: "other" });
      await script(world);
    },
    { config },
  );
}

test("at naru.producer.entries.max, only producers that are new to a partition are rejected", () =>
  atLimit(async (world) => {
    assert.equal(await send(world, 5), REJECTED);
    assert.equal(await send(world, 1), REJECTED);
    for (const baseSequence of [1, 0]) assert.equal(await send(world, 0, { baseSequence }), "NONE");
    await world.send(orders, "not idempotent");
    assert.deepEqual(await valuesOf(world, orders), ["0:0", "0:1", "not idempotent"]);
    const warnings = world.lines.filter((line) => line.includes("naru.producer.entries.max"));
    assert.equal(warnings.length, 2);
    assert.match(warnings[0]!, /holds 4 of at most 5/);
    assert.match(warnings[1]!, /New producer 5 was rejected/);
  }));

test("new producers are accepted after entries expire", () =>
  atLimit(async (world) => {
    assert.equal(await send(world, 5), REJECTED);
    await world.sim.clock.after(62_000);
    assert.equal(await send(world, 5), "NONE");
    assert.equal(await send(world, 0, { baseSequence: 1 }), "NONE");
  }));

test("a pipelined batch does not overtake a rejected one when a topic deletion frees entries", () =>
  atLimit(async (world) => {
    assert.equal(await send(world, 5), REJECTED);
    await world.client.deleteTopic("other");
    assert.equal(await send(world, 5, { baseSequence: 1 }), REJECTED);
    for (const baseSequence of [0, 1]) await send(world, 5, { baseSequence });
    assert.deepEqual(await valuesOf(world, orders), ["0:0", "5:0", "5:1"]);
  }));

test("a batch rejected by a full disk leaves no producer entry", () =>
  atLimit(
    async (world) => {
      const freeSpace = world.machine.disk.failAt(({ kind }) => kind === "append", "ENOSPC");
      assert.equal(await send(world, 5), "KAFKA_STORAGE_ERROR");
      freeSpace();
      assert.deepEqual([await send(world, 6), await send(world, 7)], ["NONE", REJECTED]);
    },
    { ...limits, "naru.producer.entries.max": 6 },
  ));

test("a broker loads more producers than naru.producer.entries.max, and still detects their duplicates", () => {
  const config = { ...limits };
  return atLimit(async (first) => {
    config["naru.producer.entries.max"] = 2;
    const world = await killAndRestart(first);
    assert.match(world.lines.join("\n"), /of at most 2 producer entries/);
    for (const id of [1, 2, 3, 4]) assert.equal(await send(world, id, { topic: "other" }), "NONE");
    assert.equal((await valuesOf(world, { topic: "other", partition: 0 })).length, 4);
    assert.equal(await send(world, 5), REJECTED);
  }, config);
});
