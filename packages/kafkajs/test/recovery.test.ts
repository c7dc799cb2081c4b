// Goal: a consumer skips nothing and resumes after rebalances, crashes and reconnects.
import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import {
  CompressionTypes,
  type Consumer,
  type ConsumerRunConfig,
  type Mechanism,
} from "@naru/kafkajs";
import { collectPayloads } from "./observations.ts";
import { groupId, collectInto, withTestCluster, topic, type TestCluster } from "./test-cluster.ts";

async function memberAtEnd(world: TestCluster, run: ConsumerRunConfig): Promise<Consumer> {
  const consumer = world.kafka.consumer({ groupId });
  await consumer.subscribe({ topic });
  await consumer.run(run);
  return consumer;
}

test("a record produced while the group is empty is delivered, even if the group never processed one", () =>
  withTestCluster(async (world) => {
    await world.send("a");
    await (await memberAtEnd(world, collectInto([]))).disconnect();
    await world.send("b");
    const values: string[] = [];
    await memberAtEnd(world, collectInto(values));
    await world.until(() => values.length);
    assert.deepEqual(values, ["b"]);
  }));

test("with autoCommit only, starting offsets are committed on join, without a COMMIT_OFFSETS event", () =>
  withTestCluster(async (world) => {
    await world.send("a");
    await (await memberAtEnd(world, { ...collectInto([]), autoCommit: false })).disconnect();
    assert.deepEqual(await world.committedOffsets(), ["-1", "-1", "-1", "-1"]);
    const commits = collectPayloads(await memberAtEnd(world, collectInto([])), "COMMIT_OFFSETS");
    await world.clock.after(1_000);
    assert.deepEqual([await world.committedOffsets(), commits], [["1", "0", "0", "0"], []]);
  }));

test("a topic that the group leader does not subscribe to is assigned, as are its new partitions", () =>
  withTestCluster(async (world) => {
    await world.cluster.createTopic("refunds", { numPartitions: 1 });
    await world.startConsumer(collectInto([]), { metadataMaxAge: 1_000 });
    const follower = world.kafka.consumer({ groupId });
    const joins = collectPayloads(follower, "GROUP_JOIN");
    await follower.subscribe({ topics: [topic, "refunds"] });
    await follower.run(collectInto([]));
    assert.deepEqual([joins[0]!.isLeader, joins[0]!.memberAssignment["refunds"]], [false, [0]]);
    await world.kafka
      .admin()
      .createPartitions({ topicPartitions: [{ topic: "refunds", count: 2 }] });
    await world.until(() => joins.at(-1)!.memberAssignment["refunds"]?.length === 2);
  }));

const reactions = {
  "disconnect connect": 2,
  "stop disconnect connect": 2,
  "disconnect connect subscribe run": 2,
  disconnect: 1,
  "disconnect connect disconnect": 1,
};
for (const [calls, expectedCount] of Object.entries(reactions)) {
  test(`when a CRASH listener calls ${calls}, the record's delivery count is ${expectedCount}`, () =>
    withTestCluster(async (world) => {
      let count = 0;
      const run = {
        async eachMessage() {
          if ((count += 1) === 1) throw new Error("the database is down");
        },
      };
      const consumer = await world.startConsumer(run, { retry: { retries: 0 } });
      const steps: Record<string, () => Promise<void>> = {
        stop: () => consumer.stop(),
        disconnect: () => consumer.disconnect(),
        connect: () => consumer.connect(),
        subscribe: () => consumer.subscribe({ topic, fromBeginning: true }),
        run: () => consumer.run(run),
      };
      const joins = collectPayloads(consumer, "GROUP_JOIN");
      const react = async (): Promise<void> => {
        for (const call of calls.split(" ")) await steps[call]!();
      };
      consumer.on(consumer.events.CRASH, () => void react());
      await world.send("a");
      await world.clock.after(60_000);
      assert.deepEqual([count, joins.length], [expectedCount, expectedCount - 1]);
    }));
}

test(
  "a batch over 64 MiB is read by default, and one over maxDecompressedBatchBytes causes a CRASH",
  slow,
  () =>
    withTestCluster(
      async (world) => {
        const producer = world.kafka.producer();
        await producer.connect();
        const messages = [{ value: Buffer.alloc(2 ** 26 + 1) }];
        await producer.send({ topic, compression: CompressionTypes.GZIP, messages });
        let sizeBytes = 0;
        await world.startConsumer({
          eachMessage: async ({ message }) => void (sizeBytes = message.value!.length),
        });
        await world.until(() => sizeBytes > 2 ** 26);
        const limited = world.kafka.consumer({
          groupId: "limited",
          maxDecompressedBatchBytes: 1_000,
        });
        const crashes = collectPayloads(limited, "CRASH");
        await limited.subscribe({ topic, fromBeginning: true });
        await limited.run(collectInto([]));
        await world.until(() => crashes.length);
        assert.match(crashes[0]!.error.message, /maxDecompressedBatchBytes/);
      },
      { config: { "naru.decompressed.batch.max.bytes": 2 ** 27 } },
    ),
);

// Amazon MSK reports a new principal after a role's keys rotate (tulios/kafkajs 1582).
test("a consumer continues without a crash when its principal changes", () =>
  withTestCluster(
    async (world) => {
      let user = "first";
      const sasl: Mechanism = {
        mechanism: "plain",
        authenticationProvider: ({ saslAuthenticate }) => ({
          async authenticate() {
            const encode = () => Buffer.from(`size\0${user}\0secret`);
            await saslAuthenticate({ request: { encode } });
          },
        }),
      };
      const consumer = world.newKafka({ sasl }).consumer({ groupId });
      const crashes = collectPayloads(consumer, "CRASH");
      const values: string[] = [];
      await consumer.subscribe({ topic });
      await consumer.run(collectInto(values));
      await world.clock.after(10_000);
      user = "second";
      await world.clock.after(100_000);
      await world.send("a");
      await world.until(() => values.length || crashes.length);
      assert.deepEqual([values, crashes], [["a"], []]);
    },
    {
      config: { "connections.max.reauth.ms": 30_000 },
      security: {
        users: { first: "secret", second: "secret" },
        acls: ["first", "second"].flatMap((user) => [
          { user, allow: ["READ" as const], topic },
          { user, allow: ["READ" as const], group: groupId },
        ]),
      },
    },
  ));

// Covers the scenario of tulios/kafkajs 1122.
test("a consumer restarted from its STOP listener shares no partition with the other member", () =>
  withTestCluster(async (world) => {
    const values: string[] = [];
    const [, consumer] = [
      await world.startConsumer(collectInto(values)),
      await world.startConsumer(collectInto(values)),
    ];
    const runAgain = async (): Promise<void> => {
      await consumer.connect();
      await consumer.subscribe({ topic, fromBeginning: true });
      await consumer.run(collectInto(values));
    };
    consumer.on(consumer.events.STOP, () => void runAgain());
    const joins = collectPayloads(consumer, "GROUP_JOIN");
    await consumer.stop();
    await world.until(() => joins.length);
    for (const partition of [0, 1, 2, 3]) await world.send(String(partition), partition);
    await world.clock.after(30_000);
    assert.deepEqual(values.toSorted(), ["0", "1", "2", "3"]);
  }));

test("pause, resume and seek during a pending restart apply to the restarted consumer", () =>
  withTestCluster(async (world) => {
    const values: string[] = [];
    const run: ConsumerRunConfig = {
      async eachMessage({ message }) {
        if (message.offset === "0") throw new Error("the database is down");
        values.push(String(message.value));
      },
    };
    const restartOnFailure = () => world.clock.after(1_000).then(() => true);
    const consumer = await world.startConsumer(run, { retry: { retries: 0, restartOnFailure } });
    const [stops, crashes] = [
      collectPayloads(consumer, "STOP"),
      collectPayloads(consumer, "CRASH"),
    ];
    await world.send("abc");

    await world.until(() => stops.length);
    consumer.pause([{ topic }]);
    await world.until(() => crashes.length);
    consumer.resume([{ topic, partitions: [0, 1] }]);
    consumer.seek({ topic, partition: 0, offset: "2" });
    assert.deepEqual(consumer.paused(), []);

    await world.until(() => values.length);
    assert.deepEqual([values, consumer.paused()], [["c"], [{ topic, partitions: [2, 3] }]]);
  }));

for (const outcome of ["declined", "cancelled"]) {
  test(`resume throws after a restart is ${outcome}`, () =>
    withTestCluster(async (world) => {
      const consumer = await world.startConsumer(
        { eachMessage: () => Promise.reject(new Error("the database is down")) },
        { retry: { retries: 0, restartOnFailure: async () => outcome !== "declined" } },
      );
      const crashes = collectPayloads(consumer, "CRASH");
      await world.send("a");
      await world.until(() => crashes.length);
      if (outcome === "cancelled") await consumer.stop();

      assert.throws(() => consumer.resume([{ topic }]), /not initialized/);
    }));
}
