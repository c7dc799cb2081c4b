import assert from "node:assert/strict";
import { test } from "node:test";
import { logLevel } from "@naru/kafkajs";
import { groupId, collectInto, withTestCluster, topic } from "./test-cluster.ts";

test("a consumer that waits for an abandoned transaction logs a remedy that works", () =>
  withTestCluster(async (world) => {
    await world.send("a");
    const abandoned = await world.kafka.producer({ transactionalId: "tx" }).transaction();
    const topics = [{ topic, partitions: [{ partition: 0, offset: "1" }] }];
    await abandoned.sendOffsets({ consumerGroupId: groupId, topics });

    const lines: string[] = [];
    const values: string[] = [];
    const kafka = world.newKafka({
      logLevel: logLevel.WARN,
      logCreator: () => (entry) => void lines.push(entry.log.message),
    });
    const consumer = kafka.consumer({ groupId });
    await consumer.subscribe({ topic, fromBeginning: true });
    const running = consumer.run(collectInto(values));
    await world.clock.after(4_000);
    assert.equal(lines.length, 0);

    await world.clock.after(36_000);
    assert.equal(lines.filter((line) => /open transaction.*begin and abort/.test(line)).length, 1);
    assert.equal(values.length, 0);

    await (await kafka.producer({ transactionalId: "tx" }).transaction()).abort();
    await world.clock.after(3_000);
    await running;
    assert.deepEqual(values, ["a"]);
  }));
