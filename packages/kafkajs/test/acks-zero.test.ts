import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import {
  AclOperationTypes,
  AclPermissionTypes,
  AclResourceTypes,
  ConfigResourceTypes,
  logLevel,
  ResourcePatternTypes,
} from "@naru/kafkajs";
import { withTestCluster, type TestCluster } from "./test-cluster.ts";

const topic = "small";
const values = Array.from({ length: 300 }, (_, index) => String(index).padEnd(600));

async function start(world: TestCluster, limitBytes: number, cleanupPolicy = "delete") {
  const configs = { "max.message.bytes": String(limitBytes), "cleanup.policy": cleanupPolicy };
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
      withTestCluster(async (world) => {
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

test("acks=0 sends wait for no response, even behind sends that do", () =>
  withTestCluster(async (world) => {
    const { producer, send } = await start(world, 2_000);
    await send(["a"]);

    world.cluster.brokers[0]!.pause();
    const acknowledged: Promise<unknown>[] = [];
    for (const value of "bcdefgh") {
      acknowledged.push(producer.send({ topic, messages: [{ value }] }));
      await world.clock.after(10);
    }
    assert.ok((await world.measureMs(() => send(["i", "j"]))) < 100);

    await world.cluster.heal();
    await Promise.all(acknowledged);
    await producer.disconnect();
    assert.equal((await world.cluster.values(topic)).join(""), "abcdefghij");
  }));

test("a rejected acks=0 record loses neither earlier sends nor the rest of its send", () =>
  withTestCluster(async (world) => {
    const { producer, send } = await start(world, 2_000);
    const order = (value: string) => ({ topic: "orders", messages: [{ value, partition: 0 }] });
    const oversized = { topic, messages: [{ value: "x".repeat(1_100_000) }] };
    await send(["fits"]);
    await producer.send(order("a"));

    await Promise.all([
      ...["b", "c", "d"].map((value) => producer.send({ ...order(value), acks: 0 })),
      producer.sendBatch({ topicMessages: [oversized, order("e")], acks: 0 }),
    ]);
    await world.clock.after(1_000);

    assert.equal((await world.cluster.values("orders")).join(""), "abcde");
  }));

test("acks=0 sends that a full socket has blocked are retried in order", slow, () =>
  withTestCluster(async (world) => {
    const { send } = await start(world, 100_000);
    const numbers = Array.from({ length: 40 }, (_, index) => index + 1);
    await send(["0"]);

    world.cluster.brokers[0]!.pause();
    const pending = new Set(numbers);
    for (const number of numbers)
      void send([String(number).padEnd(50_000)]).then(() => pending.delete(number));
    await world.clock.after(29_000);
    const blocked = [...pending];
    assert.ok(blocked.length > 0);

    await world.clock.after(2_000);
    await world.cluster.heal();
    await world.clock.after(5_000);

    const written = (await world.cluster.values(topic)).map(Number);
    assert.deepEqual(written.slice(-blocked.length), blocked);
  }),
);

test("single acks=0 messages share a request only while none overtakes another", () =>
  withTestCluster(async (world) => {
    const { producer, send } = await start(world, 2_000);
    const order = (value: string) =>
      producer.send({ topic: "orders", acks: 0, messages: [{ value, partition: 0 }] });
    await Promise.all([send(["fits"]), order("a")]);
    let requestCount = 0;
    producer.on(producer.events.REQUEST, () => (requestCount += 1));

    await Promise.all([
      order("b"),
      send(["fits"]),
      order("c"),
      order("d"),
      send(["x".repeat(3_000)]),
    ]);
    assert.equal(requestCount, 3);

    await world.clock.after(1_000);
    assert.equal((await world.cluster.values("orders")).join(""), "abcd");
  }));

const burst = Array.from({ length: 600 }, (_, index) => String(index));

test("a burst of acks=0 sends shares batches within the current max.message.bytes", slow, () =>
  withTestCluster(async (world) => {
    const { producer, send } = await start(world, 100_000);
    await send(burst);
    await world.clock.after(1_000);

    let requestCount = 0;
    producer.on(producer.events.REQUEST, ({ payload }) => {
      if (payload.apiName === "Produce") requestCount += 1;
    });
    await send(burst);
    assert.equal(requestCount, 1);

    await world.clock.after(1_000);
    await configure(world, "max.message.bytes", "2000");
    await world.clock.after(29_000);
    await send(burst);
    await producer.disconnect();
    assert.deepEqual(await world.cluster.values(topic), [...burst, ...burst, ...burst]);
  }),
);

test("shared acks=0 batches lose no send to the topic's size limit or to an invalid record", () =>
  withTestCluster(async (world) => {
    const { producer } = await start(world, 700, "compact");
    const valid = burst.slice(0, 110);
    const messages = [...valid.map((value) => ({ key: value, value })), { value: "no key" }];

    // The first burst triggers the lookup of the limits.
    for (let count = 0; count < 2; count += 1) {
      await Promise.all(
        messages.map((each) => producer.send({ topic, acks: 0, messages: [each] })),
      );
      await world.clock.after(1_000);
    }

    assert.deepEqual(await world.cluster.values(topic), [...valid, ...valid]);
  }));

test("a burst of acks=0 sends does not wait for the topic's limits", slow, () =>
  withTestCluster(async (world) => {
    const { send } = await start(world, 2_000);
    await send(["a"]);
    world.cluster.brokers[0]!.pause();

    assert.ok((await world.measureMs(() => send(burst))) < 10);
    await world.cluster.heal();
  }),
);

for (const [name, limit, invalid] of [
  ["max.message.bytes", "2000", { value: "x".repeat(3_000) }],
  ["cleanup.policy", "compact", { key: null }],
  ["message.timestamp.after.max.ms", "60000", { timestamp: "9000000000000" }],
  ["message.timestamp.before.max.ms", "60000", { timestamp: "1" }],
] as const) {
  test(`an acks=0 record that violates ${name} loses no earlier send of a burst`, slow, () =>
    withTestCluster(async (world) => {
      const { producer } = await start(world, 100_000);
      await configure(world, name, limit);
      await world.clock.after(100_000);

      const messages = [
        ...burst.map((value) => ({ key: value, value })),
        { key: "k", value: "", ...invalid },
      ];
      // The limits are known only to the second burst when it is sent.
      for (let count = 0; count < 2; count += 1) {
        await Promise.all(
          messages.map((each) => producer.send({ topic, acks: 0, messages: [each] })),
        );
        await world.clock.after(1_000);
      }

      assert.deepEqual(await world.cluster.values(topic), [...burst, ...burst]);
    }),
  );
}

test(
  "without the DescribeConfigs ACL, acks=0 sends share no batch and are denied nothing",
  slow,
  () =>
    withTestCluster(
      async (world) => {
        const { producer, send } = await start(world, 100_000);
        const acl = {
          resourceType: AclResourceTypes.TOPIC,
          resourceName: topic,
          resourcePatternType: ResourcePatternTypes.LITERAL,
          principal: "User:*",
          host: "*",
          operation: AclOperationTypes.WRITE,
          permissionType: AclPermissionTypes.ALLOW,
        };
        await world.kafka.admin().createAcls({ acl: [acl] });
        const apis: string[] = [];
        producer.on(producer.events.REQUEST, ({ payload }) => void apis.push(payload.apiName));
        await send(burst);
        await world.clock.after(1_000);
        await send(burst);

        assert.equal(apis.filter((api) => api === "Produce").length, 2 * burst.length);
        assert.ok(!apis.includes("DescribeConfigs"));

        apis.length = 0;
        await world.clock.after(31_000);
        await send(burst);
        await world.clock.after(1_000);
        assert.deepEqual(new Set(apis), new Set(["Produce"]));
      },
      {
        config: {
          "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
          "allow.everyone.if.no.acl.found": true,
        },
      },
    ),
);

async function configure(world: TestCluster, name: string, value: string): Promise<void> {
  const admin = world.kafka.admin();
  const resource = {
    type: ConfigResourceTypes.TOPIC,
    name: topic,
    configEntries: [{ name, value }],
  };
  await admin.alterConfigs({ validateOnly: false, resources: [resource] });
  await admin.disconnect();
}
