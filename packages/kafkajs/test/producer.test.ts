import assert from "node:assert/strict";
import { test } from "node:test";
import {
  CompressionCodecs,
  CompressionTypes,
  type Producer,
  type ProducerConfig,
} from "@naru/kafkajs";
import { collectInto, withTestCluster, topic, type TestCluster } from "./test-cluster.ts";

const one = (value: string) => ({ topic, messages: [{ value, partition: 0 }] });

/** Returns a connected producer that has sent the value "first". */
async function producerOf(world: TestCluster, config?: ProducerConfig): Promise<Producer> {
  const producer = world.kafka.producer(config);
  await producer.connect();
  await producer.send(one("first"));
  return producer;
}

test("a send fails after its retries while the broker is down, and a send after recovery succeeds", () =>
  withTestCluster(async (world) => {
    const producer = await producerOf(world, {
      retry: { retries: 3, initialRetryTime: 1_000, factor: 0 },
    });
    await world.cluster.brokers[0]!.kill();
    const tookMs = await world.measureMs(() =>
      assert.rejects(producer.send(one("lost")), {
        name: "KafkaJSNumberOfRetriesExceeded",
        retryCount: 3,
        retryTime: 8_000,
      }),
    );
    assert.ok(tookMs >= 7_000 && tookMs < 11_000, `${tookMs} ms`);
    await world.cluster.heal();
    await producer.send(one("last"));
    assert.deepEqual(await world.cluster.values(topic), ["first", "last"]);
  }));

test("disconnect delivers pending sends, and rejects those that would be retried forever", () =>
  withTestCluster(async (world) => {
    const producer = await producerOf(world, { idempotent: true });
    await Promise.all([producer.send(one("open")), producer.disconnect()]);
    await producer.connect();
    await producer.send(one("again"));
    await world.cluster.brokers[0]!.kill();
    const sent = assert.rejects(producer.send(one("lost")), /disconnected before/);
    await world.clock.after(30_000);
    assert.ok((await world.measureMs(() => producer.disconnect())) < 4_000);
    await sent;
  }));

test("a send that the broker rejects does not fail the other sends in its batch", () =>
  withTestCluster(async (world) => {
    await world.cluster.createTopic("latest", {
      numPartitions: 1,
      configs: { "cleanup.policy": "compact" },
    });
    for (const idempotent of [false, true]) {
      const producer = await producerOf(world, { idempotent });
      const sends = [["a"], ["b", null], ["c", "d"]].map((keys) =>
        producer.send({ topic: "latest", messages: keys.map((key) => ({ key, value: key })) }),
      );
      assert.deepEqual(
        (await Promise.allSettled(sends)).map(({ status }) => status),
        ["fulfilled", "rejected", "fulfilled"],
      );
    }
    assert.equal((await world.cluster.values("latest")).join(""), "acdacd");
  }));

test("sends keep their order behind a slow codec, and a codec error fails only its own send", (context) =>
  withTestCluster(async (world) => {
    const builtIn = CompressionCodecs[CompressionTypes.LZ4]();
    context.mock.method(CompressionCodecs, String(CompressionTypes.LZ4) as never, () => ({
      async compress(encoder: { buffer: Buffer }) {
        await world.clock.after(100);
        if (encoder.buffer.includes("bad")) throw new Error("no");
        return builtIn.compress(encoder);
      },
    }));
    const producer = await producerOf(world, { idempotent: true });
    const packed = (value: string) =>
      producer.send({ ...one(value), compression: CompressionTypes.LZ4 });
    await Promise.all([
      packed("a"),
      producer.send(one("b")),
      assert.rejects(packed("bad"), /no/),
      producer.send(one("c")),
    ]);
    assert.deepEqual(await world.cluster.values(topic), ["first", "a", "b", "c"]);
  }));

test("the timeout of a send limits the leader's wait for its followers", () =>
  withTestCluster(
    async (world) => {
      const producer = await producerOf(world, { retry: { retries: 0 } });
      const leader = await world.cluster.leader(topic, 0);
      for (const broker of world.cluster.brokers) if (broker !== leader) broker.pause();
      await producer.send({ ...one("leader alone"), acks: 1 });
      const tookMs = await world.measureMs(() =>
        assert.rejects(producer.send({ ...one("all"), timeout: 700 }), /The request timed out/),
      );
      assert.ok(tookMs >= 700 && tookMs < 1_000, `${tookMs} ms`);
      await world.cluster.heal();
    },
    { brokers: 2 },
  ));

test("a new transaction can begin after a commit has failed", () =>
  withTestCluster(async (world) => {
    const producer = await producerOf(world, { transactionalId: "t" });
    const failed = await producer.transaction();
    await failed.send(one("aborted"));
    await assert.rejects(failed.send(one("x".repeat(1_100_000))), { type: "MESSAGE_TOO_LARGE" });
    await assert.rejects(failed.commit(), { type: "MESSAGE_TOO_LARGE" });
    const next = await producer.transaction();
    await Promise.all([next.send(one("committed")), next.commit()]);
    const values: string[] = [];
    await world.startConsumer(collectInto(values));
    await world.until(() => values.includes("committed"));
    assert.deepEqual(values, ["first", "committed"]);
  }));

test("a producer discovers new partitions after metadataMaxAge, and auto-creates a deleted topic", () =>
  withTestCluster(async (world) => {
    const producer = await producerOf(world, { idempotent: true, metadataMaxAge: 2_000 });
    const admin = world.kafka.admin();
    await admin.createPartitions({ topicPartitions: [{ topic, count: 5 }] });
    await world.clock.after(2_500);
    await producer.send({ topic, messages: [{ partition: 4, value: "new" }] });
    await admin.deleteTopics({ topics: [topic] });
    await producer.send(one("again"));
    assert.deepEqual(await world.cluster.values(topic), ["again"]);
  }));

test("sends to a newly added partition are delivered in order", () =>
  withTestCluster(async (world) => {
    const producer = await producerOf(world);
    await world.clock.after(1_000);
    await world.kafka.admin().createPartitions({ topicPartitions: [{ topic, count: 5 }] });
    const send = (partition: number) =>
      producer.send({ topic, messages: [{ partition, value: "" }] });
    const results = await Promise.all([send(4), send(4)]);
    assert.deepEqual(
      results.flat().map(({ baseOffset }) => baseOffset),
      ["0", "1"],
    );
    await assert.rejects(send(5), /Invalid partition 5/);
  }));

for (const allowAutoTopicCreation of [true, false]) {
  test(`an idempotent send to a deleted topic rejects, with allowAutoTopicCreation ${allowAutoTopicCreation}`, () =>
    withTestCluster(
      async (world) => {
        const producer = await producerOf(world, { idempotent: true, allowAutoTopicCreation });
        await world.kafka.admin().deleteTopics({ topics: [topic] });
        const send = () => assert.rejects(producer.send(one("lost")), /does not host this topic/);
        assert.ok((await world.measureMs(send)) < 12_000);
        await world.cluster.createTopic(topic);
        await producer.send(one("again"));
        assert.deepEqual(await world.cluster.values(topic), ["again"]);
      },
      { config: { "auto.create.topics.enable": false } },
    ));
}

test("an idempotent send rejects when its topic was recreated without its partition", () =>
  withTestCluster(async (world) => {
    const producer = await producerOf(world, { idempotent: true });
    await world.kafka.admin().deleteTopics({ topics: [topic] });
    await world.cluster.createTopic(topic, { numPartitions: 1 });
    const messages = [{ partition: 3, value: "lost" }];
    await assert.rejects(producer.send({ topic, messages }), /does not host this topic/);
  }));

test("the error of a send reports whether any message may have been written", () =>
  withTestCluster(async (world) => {
    const producer = await producerOf(world, { transactionalId: "tx", retry: { retries: 0 } });
    const [unwritten, inDoubt] = [{ mayHaveBeenWritten: false }, { mayHaveBeenWritten: true }];
    const transaction = await producer.transaction();
    await transaction.abort();

    await assert.rejects(transaction.send(one("ended")), unwritten);
    await assert.rejects(producer.send({ ...one("invalid"), topic: "" }), unwritten);

    world.cluster.failNext({
      api: "Produce",
      topic,
      partition: 0,
      error: "NOT_ENOUGH_REPLICAS",
      times: 2,
    });
    await assert.rejects(producer.send(one("rejected")), unwritten);
    const messages = [0, 1].map((partition) => ({ partition, value: "partial" }));
    await assert.rejects(producer.send({ topic, messages }), inDoubt);

    world.cluster.loseNextResponse({ api: "Produce" });
    await assert.rejects(producer.send(one("lost")), inDoubt);
  }));

test("connect requests a producer id again after each failure", () =>
  withTestCluster(async ({ cluster, kafka }) => {
    const producer = kafka.producer({ idempotent: true });
    cluster.failNext({ api: "InitProducerId", error: "UNKNOWN_SERVER_ERROR", times: 2 });

    await assert.rejects(producer.connect());
    await assert.rejects(producer.connect());
    await producer.connect();
    await producer.send(one("sent"));
  }));

for (const stallMs of [10_000, 100_000]) {
  test(`disconnect waits a limited time for a backlog behind a response that takes ${stallMs} ms`, () =>
    withTestCluster(async (world) => {
      const producer = await producerOf(world);
      world.cluster.brokers[0]!.pause();
      const healed = world.clock.after(stallMs).then(() => world.cluster.heal());
      const sends = Promise.allSettled(
        Array.from({ length: 12 }, () => producer.send(one("x".repeat(70_000)))),
      );

      assert.ok((await world.measureMs(() => producer.disconnect())) < 34_000);
      const delivered = (await sends).filter(({ status }) => status === "fulfilled");
      assert.equal(delivered.length, stallMs < 30_000 ? 12 : 0);
      await healed;
    }));
}

test("disconnect waits as long as sends are being delivered", (context) =>
  withTestCluster(async (world) => {
    const compression = CompressionTypes.LZ4;
    const builtIn = CompressionCodecs[compression]();
    context.mock.method(CompressionCodecs, String(compression) as never, () => ({
      compress: (encoder: { buffer: Buffer }) =>
        world.clock.after(2_000).then(() => builtIn.compress(encoder)),
    }));
    const producer = await producerOf(world);

    const record = { ...one("x".repeat(70_000)), compression };
    const sends = Array.from({ length: 25 }, () => producer.send(record));
    await Promise.all([...sends, producer.disconnect()]);
  }));

for (const end of ["commit", "abort"] as const) {
  test(`after ${end}, a transaction reports that it has ended before it validates arguments`, () =>
    withTestCluster(async (world) => {
      const producer = await producerOf(world, { transactionalId: "t" });
      const transaction = await producer.transaction();
      await transaction[end]();

      const ended = { message: "Cannot continue to use transaction once ended" };
      for (const method of ["send", "sendBatch"] as const) {
        for (const argument of [one("late"), { acks: 1 }, undefined])
          await assert.rejects(transaction[method](argument as never), ended);
      }
    }));
}
