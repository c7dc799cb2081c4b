import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { logLevel, type Consumer, type LogEntry } from "@naru/kafkajs";
import { groupId, withTestCluster, collectInto, topic, type TestCluster } from "./test-cluster.ts";

/** Subscribes to a batch of four records, and collects the consumer's warnings about handlers. */
async function subscribed(world: TestCluster): Promise<{ consumer: Consumer; warnings: string[] }> {
  const warnings: string[] = [];
  const collect = ({ namespace, log }: LogEntry): void => {
    if (namespace === "Runner")
      warnings.push(`${log["topic"]}-${log["partition"]}@${log["offset"]} ${log.message}`);
  };
  const kafka = world.newKafka({ logLevel: logLevel.WARN, logCreator: () => collect });
  const consumer = kafka.consumer({ groupId });

  await world.send("abcd");
  await consumer.subscribe({ topic, fromBeginning: true });
  return { consumer, warnings };
}

test("disconnect from the timer of the same batch abandons the handler with a warning", () =>
  withTestCluster(async (world) => {
    const { consumer, warnings } = await subscribed(world);
    await consumer.run({
      async eachMessage({ message }) {
        if (message.offset === "0") void world.clock.after(500).then(() => consumer.disconnect());
        else await world.clock.after(3_500);
      },
    });

    await world.clock.after(10_000);
    assert.equal((await world.committedOffsets())[0], "1");
    assert.match(warnings.join("\n"), /^orders-0@1 Abandoned .*timer.*$/);
  }));

test("a handler that awaits disconnect is abandoned with one warning", () =>
  withTestCluster(async (world) => {
    const { consumer, warnings } = await subscribed(world);
    await consumer.run({ eachMessage: () => consumer.disconnect() });

    await world.clock.after(10_000);
    assert.match(warnings.join("\n"), /^orders-0@0 Abandoned .*disconnect.*$/);
  }));

test("a batch that ends because isRunning() is false commits only its resolved offsets", () =>
  withTestCluster(async (world) => {
    const { consumer } = await subscribed(world);
    await consumer.run({
      async eachBatch(payload) {
        payload.resolveOffset("0");
        await world.until(() => !payload.isRunning());
      },
    });

    await world.clock.after(1_000);
    await consumer.disconnect();
    assert.equal((await world.committedOffsets())[0], "1");
  }));

for (const [resolved, expected] of [
  [undefined, /^orders-0@0 .* offsets 0 to 3,.*$/],
  ["0", /^orders-0@1 .* offsets 1 to 3,.*$/],
  ["3", /^$/],
] as const) {
  test(`a paused batch warns unless it is fully resolved (resolved offset: ${resolved})`, () =>
    withTestCluster(async (world) => {
      const { consumer, warnings } = await subscribed(world);
      await consumer.run({
        async eachBatch(payload) {
          if (resolved !== undefined) payload.resolveOffset(resolved);
          payload.pause();
        },
      });

      await world.until(async () => (await world.committedOffsets())[0] === "4");
      assert.match(warnings.join("\n"), expected);
    }));
}

test("only a hung handler is reported, once, and again when a rebalance abandons it", slow, () =>
  withTestCluster(async (world) => {
    const { consumer, warnings } = await subscribed(world);
    await consumer.run({
      async eachMessage(payload) {
        if (payload.message.offset === "2") await new Promise(() => {});
        await world.clock.after(25_000);
        await payload.heartbeat();
        await world.clock.after(25_000);
      },
    });

    await world.clock.after(250_000);
    assert.match(warnings.join("\n"), /^orders-0@2 .*sessionTimeout.*$/);

    await world.startConsumer(collectInto([]));
    assert.match(warnings[1]!, /^orders-0@2 Abandoned .*revoked/);
  }),
);

test("long jobs are reported once, and a later job that hangs is still reported", slow, () =>
  withTestCluster(async (world) => {
    const { consumer, warnings } = await subscribed(world);
    await consumer.run({
      eachMessage: ({ message }) => world.clock.after(message.offset === "3" ? 200_000 : 40_000),
    });

    await world.clock.after(330_000);
    assert.deepEqual(
      warnings.map((line) => line.split(" ")[0]),
      ["orders-0@0", "orders-0@3"],
    );
  }),
);
