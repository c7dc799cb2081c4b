// Which partitions a cross-check requests. Every topic has 20 partitions.
import assert from "node:assert/strict";
import { test } from "node:test";
import { BEFORE, Fixture } from "./cross-check.fixture.ts";

async function start(prepare = (fixture: Fixture) => fixture.supportRanges()): Promise<Fixture> {
  const fixture = await Fixture.start(3, {}, (each) => {
    each.partitionCount = 20;
    prepare(each);
  });
  // The stale broker is still listed, so only the epochs expose it.
  fixture.reportOf = (nodeId) =>
    nodeId === 1 ? BEFORE : { ...BEFORE, leaderId: 2, leaderEpoch: 5 };
  return fixture;
}

/** Returns what the check has requested, and verifies that it has found the new leader. */
async function check(
  { brokers, client, described }: Fixture,
  indexes: number[],
): Promise<string[]> {
  const lookups = indexes.map((partition) =>
    client.crossCheck.confirmLeaders([{ topic: "t", partition }]),
  );
  await brokers.run(Promise.all(lookups));

  for (const partition of indexes) assert.equal(client.metadata.leaderOf("t", partition), 2);
  return described;
}

test("concurrent lookups request one range of partitions, and compare their epochs", async () => {
  assert.deepEqual(await check(await start(), [7, 5]), ["t 5-7"]);
});

test("a range that covers most of a topic is not worth a request", async () => {
  assert.deepEqual(await check(await start(), [1, 18]), ["t"]);
});

test("a broker without DescribeTopicPartitions returns the whole topic", async () => {
  assert.deepEqual(await check(await start(() => {}), [5]), ["t"]);
});

test("the whole topic is requested if the broker cuts a range short", async () => {
  const fixture = await start((each) => each.supportRanges(2));

  assert.deepEqual(await check(fixture, [5, 7]), ["t 5-6", "t"]);
});

test("a check requests at most four ranges", async () => {
  const { brokers, client, described } = await start();
  const topics = ["a", "b", "c", "d", "e"];
  await brokers.run(client.refresh(topics));

  await brokers.run(
    client.crossCheck.confirmLeaders(topics.map((topic) => ({ topic, partition: 0 }))),
  );

  assert.deepEqual(described, ["e", "a 0-0", "b 0-0", "c 0-0", "d 0-0"]);
});

test("a large topic accepts a lower epoch once the brokers agree, as after a restore", async () => {
  const fixture = await start();
  fixture.reportOf = () => ({ ...BEFORE, leaderId: 3, leaderEpoch: 1 });
  for (let count = 0; count < 5; count += 1)
    await fixture.brokers.run(fixture.client.refresh(["t"]));

  await fixture.use(20_000);

  assert.equal(fixture.leaderId, 3);
});
