import assert from "node:assert/strict";
import { after, test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { startConsole } from "@naru/console";
import { ConsoleClient } from "@naru/harness/console/console-client";
import { numbers, ShareQueue, take } from "@naru/harness/share-queue";
import { silentLogger } from "@naru/runtime";

const broker = await startBroker({ memory: true, config: { "offsets.topic.num.partitions": 1 } });
const kafka = new Kafka({ bootstrapServers: broker.bootstrapServers, logger: silentLogger });
const admin = kafka.admin();
await admin.createTopic({ name: "orders", numPartitions: 2 });
const producer = kafka.producer();
for (const timestamp of [1_000, 2_000, 3_000, 4_000])
  await producer.send({ topic: "orders", partition: 0, value: "order", timestamp });
await admin.deleteRecords([{ topic: "orders", partition: 0, beforeOffset: 1 }]);
await admin.alterConsumerGroupOffsets("shop", [{ topic: "orders", partition: 0, offset: 2 }]);
const running = await startConsole(kafka, { listen: "localhost:0" });
const page = new ConsoleClient(running.url);
after(async () => {
  for (const each of [running, kafka, broker]) await each[Symbol.asyncDispose]();
});

test("a shift that includes a partition without a committed offset is rejected", async () => {
  for (const topic of ["", "orders"]) {
    const response = await page.get(`/api/resetPlan?group=shop&topic=${topic}&to=shift&value=1`);
    assert.equal(response.status, 400);
    assert.match(await response.text(), /orders-1 since there is no current committed offset/);
  }
});

test("a shift is accepted if it is limited to the partition that has a committed offset", async () => {
  const plan = await page.query("resetPlan", {
    group: "shop",
    partition: "0",
    to: "shift",
    value: 1,
  });
  assert.partialDeepStrictEqual(plan, [
    { topic: "orders", partition: 0, committed: 2, endOffset: 4, offset: 3 },
  ]);
});

test("shifting a share group moves its start offset", async () => {
  const topicPartition = { topic: "orders", partition: 0 };
  await admin.alterShareGroupOffsets("workers", [{ ...topicPartition, startOffset: 2 }]);
  const offsets = await page.query("resetPlan", {
    group: "workers",
    partition: "0",
    to: "shift",
    value: 1,
  });
  assert.equal((await page.post("resetOffsets", { group: "workers", offsets })).status, 200);
  const [after] = await admin.listShareGroupOffsets({
    groupId: "workers",
    partitions: [topicPartition],
  });
  assert.deepEqual([after!.startOffset, after!.lag], [3, 1]);
});

test("a reset preview counts the records that a share group has accepted beyond its start offset", async () => {
  const queue = new ShareQueue("jobs", kafka);
  await queue.create(numbers(7));
  await using member = queue.explicitConsumer();
  const [first, ...others] = await take(member, 7);
  const shift = async () => {
    const plan = await page.query("resetPlan", { group: "jobs", to: "shift", value: -1 });
    return plan.map(({ committed, offset }) => ({ committed, offset }));
  };
  await member.accept(others);
  assert.deepEqual(await shift(), [{ committed: 6, offset: 0 }], "the first record is not skipped");
  await member.accept(first!);
  assert.deepEqual(await shift(), [{ committed: 7, offset: 6 }]);
});

for (const [to, value, expected] of [
  ["earliest", 0, 1],
  ["latest", 0, 4],
  ["offset", 0, 1],
  ["offset", 4, 4],
  ["time", 2_500, 2],
  ["time", 9_000, 4],
  ["time", -1, 1],
] as const) {
  test(`a reset to ${to} ${value} stays within each partition`, async () => {
    const plan = await page.query("resetPlan", { group: "shop", to, value });
    assert.deepEqual(
      plan.map(({ offset }) => offset),
      [expected, 0],
    );
  });
}
