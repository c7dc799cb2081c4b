import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { logLevel } from "@naru/kafkajs";
import { inWorld, type World } from "./test-cluster.ts";

const topic = "small";
const values = Array.from({ length: 300 }, (_, index) => String(index).padEnd(600));

async function start(world: World, limitBytes: number) {
  const configs = { "max.message.bytes": String(limitBytes) };
  await world.cluster.createTopic(topic, { numPartitions: 1, configs });

  const lines: string[] = [];
  const kafka = world.newKafka({
    logLevel: logLevel.WARN,
    logCreator: () => (entry) => void lines.push(entry.log.message),
  });
  const producer = kafka.producer();
  await producer.connect();

  const send = (all: string[]): Promise<unknown> =>
    Promise.all(all.map((value) => producer.send({ topic, acks: 0, messages: [{ value }] })));
  return { producer, send, lines };
}

for (const limitBytes of [700, 2_000, 65_536]) {
  test(
    `concurrent acks=0 sends are written in order with max.message.bytes=${limitBytes}`,
    slow,
    () =>
      inWorld(async (world) => {
        const { producer, send, lines } = await start(world, limitBytes);
        await send(values);
        await send(values);
        await producer.disconnect();
        await world.clock.after(1_000);

        const written = await world.cluster.values(topic);
        assert.equal(written.map(Number).join(), [...values, ...values].map(Number).join());
        assert.deepEqual(lines, []);
      }),
  );
}

test("acks=0 sends need no response once the topic has accepted their batch size", () =>
  inWorld(async (world) => {
    const { send } = await start(world, 2_000);
    await send(["a", "b"]);

    world.cluster.brokers[0]!.pause();
    assert.ok((await world.timeOf(() => send(["c", "d"]))) < 100);
    await world.cluster.heal();
  }));

test("a size probe neither rejects nor duplicates acks=0 sends", () =>
  inWorld(async (world) => {
    const { send, lines } = await start(world, 2_000);
    world.cluster.failNext({ api: "Produce", error: "TOPIC_AUTHORIZATION_FAILED" });
    await send(["a", "b"]);
    world.cluster.loseNextResponse({ api: "Produce" });
    await send(["c", "d"]);
    await world.clock.after(1_000);

    assert.deepEqual(await world.cluster.values(topic), ["c", "d"]);
    assert.match(lines[0]!, /acks=0.*TOPIC_AUTHORIZATION_FAILED/);
  }));

test("disconnects after acks=0 requests are logged once a minute", () =>
  inWorld(async (world) => {
    const { send, lines } = await start(world, 2_000);
    for (let count = 0; count < 3; count += 1) {
      await send(["x".repeat(3_000)]);
      await world.clock.after(40_000);
    }

    assert.equal(lines.filter((line) => /acks=0.*max.message.bytes/.test(line)).length, 2);
  }));
