import assert from "node:assert/strict";
import { test } from "node:test";
import { PartitionAssigners, type EachBatchPayload } from "@naru/kafkajs";
import { collectPayloads } from "./observations.ts";
import { groupId, collectInto, withTestCluster, topic } from "./test-cluster.ts";

test("a handler that outlasts sessionTimeout and rebalanceTimeout keeps its group membership", () =>
  withTestCluster(async (world) => {
    let calls = 0;
    const consumer = await world.startConsumer(
      { eachMessage: () => world.clock.after(20_000 * (calls += 1)) },
      { sessionTimeout: 6_000, rebalanceTimeout: 6_000 },
    );
    const joins = collectPayloads(consumer, "GROUP_JOIN");
    await world.send("a");
    await world.until(() => calls);
    await consumer.stop();
    assert.deepEqual([calls, joins, (await world.committedOffsets())[0]], [1, [], "1"]);
  }));

test("a handler that outlasts a rebalance is stale and cannot commit", () =>
  withTestCluster(async (world) => {
    const config = { rebalanceTimeout: 10_000 };
    let stuck: EachBatchPayload | undefined;
    await world.send("abc");
    const eachBatch = async (payload: EachBatchPayload): Promise<void> => {
      (stuck = payload).resolveOffset("0");
      await new Promise(() => {});
    };
    await world.startConsumer({ eachBatch }, config);
    await world.until(() => stuck);
    await world.startConsumer({}, config);
    assert.equal(stuck!.isStale(), true);
    const all = { topics: [{ topic, partitions: [{ partition: 0, offset: "3" }] }] };
    await assert.rejects(stuck!.commitOffsetsIfNecessary(all), { type: "REBALANCE_IN_PROGRESS" });
    assert.equal((await world.committedOffsets())[0], "1");
  }));

test("a disconnected member stops delivering when its session expires, and resumes after reconnecting", () =>
  withTestCluster(async (world) => {
    await world.send("x".repeat(20));
    const offsets = new Set<string>();
    await world.startConsumer(
      { eachMessage: ({ message }) => offsets.add(message.offset) && world.clock.after(1_000) },
      { sessionTimeout: 6_000 },
    );
    await world.until(() => offsets.size);
    world.cluster.disconnect(["clients"], [1]);
    await world.clock.after(15_000);
    assert.ok(offsets.size <= 6, `${offsets.size} records`);
    await world.cluster.heal();
    await world.until(() => offsets.size === 20);
  }));

test("a consumer emits CRASH with restart while the cluster is down, and resumes when it is back", () =>
  withTestCluster(async (world) => {
    const values: string[] = [];
    const crashes = collectPayloads(
      await world.startConsumer(collectInto(values), { sessionTimeout: 6_000 }),
      "CRASH",
    );
    await world.cluster.brokers[0]!.kill();
    await world.until(() => crashes.length === 2);
    for (const { restart, error } of crashes)
      assert.deepEqual([restart, error.name], [true, "KafkaJSNumberOfRetriesExceeded"]);
    await world.cluster.heal();
    await world.send("a");
    await world.until(() => values.length);
  }));

test("a consumer disconnects within seconds while its broker is unreachable", () =>
  withTestCluster(async (world) => {
    let isCut = false;
    await world.send("a");
    const consumer = await world.startConsumer(
      {
        async eachMessage() {
          world.cluster.disconnect(["clients"], [1]);
          isCut = true;
        },
      },
      { retry: { retries: Infinity } },
    );
    await world.until(() => isCut);
    assert.ok((await world.measureMs(() => consumer.disconnect())) < 9_000);
  }));

test("a consumer that is disconnected during a crash does not restart", () =>
  withTestCluster(async (world) => {
    const restartOnFailure = (): Promise<boolean> => consumer.disconnect().then(() => true);
    const consumer = await world.startConsumer(
      { eachMessage: () => Promise.reject(null) },
      { retry: { retries: 0, restartOnFailure } },
    );
    const [crashes, joins] = [
      collectPayloads(consumer, "CRASH"),
      collectPayloads(consumer, "GROUP_JOIN"),
    ];
    await world.send("a");
    await world.clock.after(3_000);
    assert.deepEqual([crashes.map(({ restart }) => restart), joins], [[false], []]);
  }));

test("a busy or resumed partition is not delayed by the long poll of idle partitions", () =>
  withTestCluster(async (world) => {
    let count = 0;
    const consumer = await world.startConsumer({
      eachMessage: () => world.clock.after(10).then(() => void (count += 1)),
    });
    const sendAndRead = async (): Promise<void> => {
      const before = count;
      await Promise.all([world.send("a"), world.until(() => count > before)]);
    };
    for (let round = 0; round < 3; round += 1)
      assert.ok((await world.measureMs(sendAndRead)) < 250);
    consumer.pause([{ topic, partitions: [0] }]);
    await world.clock.after(6_000);
    consumer.resume([{ topic }]);
    assert.ok((await world.measureMs(sendAndRead)) < 250);
  }));

test("a seek to -1 goes to the log end, regardless of fromBeginning", () =>
  withTestCluster(async (world) => {
    const values: string[] = [];
    await world.send("ab");
    (await world.startConsumer(collectInto(values))).seek({ topic, partition: 0, offset: "-1" });
    await world.until(async () => (await world.committedOffsets())[0] === "2");
    await world.send("c");
    await world.until(() => values.length);
    assert.deepEqual(values, ["c"]);
  }));

test("a topic that is recreated while a handler runs is read from its beginning", () =>
  withTestCluster(async (world) => {
    const values: string[] = [];
    await world.send("a");
    await world.startConsumer(
      {
        async eachMessage({ message }) {
          if (values.push(String(message.value)) > 1) return;
          await world.kafka.admin().deleteTopics({ topics: [topic] });
          await world.kafka.admin().createTopics({ topics: [{ topic, numPartitions: 4 }] });
          await world.send("xy");
          await world.clock.after(2_000);
        },
      },
      { allowAutoTopicCreation: false, metadataMaxAge: 1_000 },
    );
    await world.until(() => values.includes("y"));
    assert.deepEqual(values, ["a", "x", "y"]);
  }));

test("a seek that waits for a handler does not apply to a recreated topic", () =>
  withTestCluster(async (world) => {
    const values: string[] = [];
    await world.send("ab");
    const consumer = await world.startConsumer(
      {
        eachMessage: ({ message }) => (
          values.push(String(message.value)),
          world.clock.after(5_000)
        ),
      },
      { allowAutoTopicCreation: false, metadataMaxAge: 1_000 },
    );
    await world.until(() => values.length);

    consumer.seek({ topic, partition: 0, offset: "2" });
    await world.kafka.admin().deleteTopics({ topics: [topic] });
    await world.kafka.admin().createTopics({ topics: [{ topic, numPartitions: 3 }] });
    await world.send("xyz");

    await world.until(() => values.includes("z"));
    assert.deepEqual(values, ["a", "x", "y", "z"]);
  }));

test("subscribe waits for an auto-created topic, even with retries: 0", () =>
  withTestCluster(async (world) => {
    const subscribe = (allowAutoTopicCreation: boolean) =>
      world.kafka
        .consumer({ groupId, allowAutoTopicCreation, retry: { retries: 0 } })
        .subscribe({ topic: "new" });
    await assert.rejects(subscribe(false), { type: "UNKNOWN_TOPIC_OR_PARTITION" });
    await subscribe(true);
  }));

test("a static member rejoins without a rebalance", () =>
  withTestCluster(async (world) => {
    const first = await world.startConsumer({}, { groupInstanceId: "one" });
    const second = await world.startConsumer({}, { groupInstanceId: "two" });
    const rebalances = collectPayloads(first, "REBALANCING");
    await second.disconnect();
    await world.startConsumer({}, { groupInstanceId: "two" });
    assert.deepEqual(rebalances, []);
  }));

for (const [protocol, config, interrupted] of [
  ["range", { partitionAssigners: [PartitionAssigners.range] }, 4],
  ["cooperative-sticky", { partitionAssigners: [PartitionAssigners.cooperativeSticky] }, 2],
  ["uniform", { groupProtocol: "consumer" as const }, 2],
] as const) {
  test(`when a second member joins a ${protocol} group, ${interrupted} of four handlers are interrupted`, () =>
    withTestCluster(async (world) => {
      const [running, ended] = [new Set<number>(), new Set<number>()];
      for (const partition of [0, 1, 2, 3]) await world.send("a", partition);
      const eachBatch = async (payload: EachBatchPayload): Promise<void> => {
        running.add(payload.batch.partition);
        await world
          .until(() => payload.heartbeat())
          .finally(() => ended.add(payload.batch.partition));
      };
      const first = await world.startConsumer(
        { partitionsConsumedConcurrently: 4, eachBatch },
        config as never,
      );
      await world.until(() => running.size === 4);
      const joins = collectPayloads(first, "GROUP_JOIN");
      const values: string[] = [];
      await world.startConsumer(collectInto(values), config as never);
      await world.until(() => values.length === 2);
      const group = await first.describeGroup();
      assert.deepEqual(
        [ended.size, joins.at(-1)!.memberAssignment[topic]!.length],
        [interrupted, 2],
      );
      assert.deepEqual(
        [group.groupId, group.protocol, group.members.length],
        [groupId, protocol, 2],
      );
    }));
}

test("a new group's first record is redelivered after its handler crashes the consumer", () =>
  withTestCluster(async (world) => {
    let calls = 0;
    const consumer = world.kafka.consumer({ groupId, retry: { retries: 0 } });
    await consumer.subscribe({ topic });
    await consumer.run({ eachMessage: async () => assert.equal((calls += 1), 2) });
    await world.send("a");
    await world.until(() => calls === 2);
  }));

test("batches being processed do not count against maxBytes for other partitions", () =>
  withTestCluster(async (world) => {
    const running = new Set<number>();
    for (const partition of [0, 1, 2, 3]) await world.send("abcdefgh", partition);
    await world.startConsumer(
      {
        partitionsConsumedConcurrently: 4,
        eachMessage: ({ partition }) => new Promise(() => void running.add(partition)),
      },
      { maxBytes: 100 },
    );
    await world.until(() => running.size === 4);
  }));

test("partitions with a backlog are fetched round-robin when two of them fill maxBytes", () =>
  withTestCluster(async (world) => {
    const order: number[] = [];
    for (let index = 0; index < 20; index += 1) await world.send("abcdefgh", index % 4);
    await world.startConsumer(
      {
        eachBatch: ({ batch }) =>
          world.clock.after(100).then(() => void order.push(batch.partition)),
      },
      { maxBytes: 250, maxBytesPerPartition: 125 },
    );
    await world.until(() => order.length >= 6);
    assert.equal(new Set(order).size, 4, order.join());
  }));

test("a topic that is deleted while its handler runs does not block other topics", () =>
  withTestCluster(async (world) => {
    const topics: string[] = [];
    await world.cluster.createTopic("other", { numPartitions: 1 });
    const producer = world.kafka.producer();
    await producer.connect();
    const consumer = world.kafka.consumer({ groupId, allowAutoTopicCreation: false });
    await consumer.subscribe({ topics: [topic, "other"], fromBeginning: true });
    await consumer.run({
      async eachMessage(payload) {
        if (topics.push(payload.topic) > 1) return;
        await world.kafka.admin().deleteTopics({ topics: [topic] });
        await world.clock.after(500);
        await producer.send({ topic: "other", messages: [{ value: "b" }] });
      },
    });
    await world.send("a");
    assert.ok((await world.measureMs(() => world.until(() => topics.includes("other")))) < 3_000);
  }));

test("heartbeats are at least heartbeatInterval apart", () =>
  withTestCluster(async (world) => {
    const times: number[] = [];
    const consumer = await world.startConsumer({}, { heartbeatInterval: 1_000 });
    consumer.on(consumer.events.HEARTBEAT, ({ timestamp }) => times.push(timestamp));
    await world.until(() => times.length === 2);
    assert.ok(times[1]! - times[0]! >= 1_000, times.join());
  }));
