// Goal: what a producer promises of order, batches, memory and time, whatever the brokers answer.
// Method: scripted brokers on a simulated network; no time passes but that of the simulated clock.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis } from "@naru/protocol";
import { silentLogger } from "@naru/runtime";
import type { PartitionedRecord } from "./partitioners/simple-partitioners.ts";
import { Producer } from "./producer.ts";
import { startLeaders, words, type Fault } from "./scripted-leaders.test.ts";

test("records sent in one turn travel in one request, a batch a partition, and know where they went", async () => {
  const [cluster, produce] = await startLeaders([1, 1]);
  const producer = new Producer(cluster.client());
  const sends = words(4).map((value, index) =>
    producer.send({ topic: "t", partition: index % 2, value, timestamp: 7 }),
  );
  const metadata = await cluster.run(Promise.all(sends));
  assert.deepEqual(produce.requests, [
    [
      { partition: 0, values: ["v0", "v2"] },
      { partition: 1, values: ["v1", "v3"] },
    ],
  ]);
  assert.deepEqual(metadata.at(-1), { topic: "t", partition: 1, offset: 1, timestamp: 7 });
});

test("records that are sent together by a new producer each get an offset of their own", async () => {
  const [cluster, produce] = await startLeaders();
  // A batch for each record, and the first response is lost.
  const producer = new Producer(cluster.client(), { batchSize: 1, lingerMs: 0 });
  produce.errors.push("lost");
  const sends = words(20).map((value) => producer.send({ topic: "t", value }));
  const sent = await cluster.run(Promise.all(sends));
  assert.deepEqual(
    sent.map(({ offset }) => offset),
    [...words(20).keys()],
  );
  assert.deepEqual(produce.written.get(0), words(20));
});

test("a record after a long pause is written, not taken for the one before the pause", async () => {
  const [cluster, produce] = await startLeaders();
  const producer = new Producer(cluster.client());
  await cluster.run(producer.send({ topic: "t", value: "before" }));
  // The producer forgets topics that it has not sent to for five minutes.
  await cluster.run(cluster.sim.clock.after(1_000_000));
  await cluster.run(producer.send({ topic: "t", value: "after" }));
  assert.deepEqual(produce.written.get(0), ["before", "after"]);
});

test("a key decides the partition as Kafka's clients do", async () => {
  const [cluster] = await startLeaders([1, 1, 1, 1, 1, 1]);
  const producer = new Producer(cluster.client());
  const { partition } = await cluster.run(producer.send({ topic: "t", key: "21", value: "x" }));
  // murmur2 of "21" is -973932308 in Kafka's own test.
  assert.equal(partition, (-973_932_308 & 0x7fff_ffff) % 6);
});

test("a program's own partitioner is asked once a record, unless the record names its partition", async () => {
  const [cluster, produce] = await startLeaders([1, 1, 1]);
  const asked: unknown[] = [];
  const partitionerClass = (record: PartitionedRecord): number => {
    asked.push(record);
    return 2;
  };
  const producer = new Producer(cluster.client(), { partitionerClass });
  const records = [{ value: "a" }, { value: "b", partition: 1 }];
  produce.errors.push("NOT_ENOUGH_REPLICAS");
  await cluster.run(producer.send(records.map((record) => ({ topic: "t", ...record }))));
  assert.deepEqual(
    produce.written,
    new Map([
      [1, ["b"]],
      [2, ["a"]],
    ]),
  );
  assert.equal(asked.length, 1);
});

test("a batch waits linger.ms for company, and not when flush is called", async () => {
  const [cluster, produce] = await startLeaders();
  const producer = new Producer(cluster.client(), { lingerMs: 50_000, deliveryTimeoutMs: 200_000 });
  await cluster.run(producer.send({ topic: "t", value: "first" }));
  assert.ok(cluster.sim.clock.monotonicMs() >= 50_000);
  const before = cluster.sim.clock.monotonicMs();
  const sent = producer.send({ topic: "t", value: "second" });
  await cluster.run(producer.flush());
  assert.ok(cluster.sim.clock.monotonicMs() - before < 1_000);
  assert.deepEqual(produce.values, ["first", "second"]);
  assert.equal((await sent).offset, 1);
});

test("at most five batches of a partition are on their way, in their order", async () => {
  const [cluster, produce] = await startLeaders();
  produce.delayMs = 1_000;
  const producer = new Producer(cluster.client(), { batchSize: 100, lingerMs: 0 });
  const sends = words(60).map((value) => producer.send({ topic: "t", value }));
  await cluster.run(Promise.all(sends));
  assert.deepEqual(produce.values, words(60));
  const rounds = Math.ceil(produce.requests.length / 5);
  assert.ok(rounds > 1);
  assert.ok(cluster.sim.clock.monotonicMs() >= rounds * 1_000);
});

test("a batch is over at its deadline, whatever fraction of a millisecond it was begun at", async () => {
  const [cluster, produce] = await startLeaders();
  const options = { requestTimeoutMs: 1_000, deliveryTimeoutMs: 3_000, lingerMs: 0 };
  const producer = new Producer(cluster.client(), options);
  produce.errors.push(...Array<Fault>(100).fill("NOT_ENOUGH_REPLICAS"));
  for (const pauseMs of [0.1, 9.695_527_814_001_9, 0.3]) {
    await cluster.run(cluster.sim.clock.after(pauseMs));
    const late = producer.send({ topic: "t", value: "x" });
    await assert.rejects(cluster.run(late), { code: "TIMED_OUT" });
  }
});

test("a batch is written after the one before it was given up, as soon as its leader writes again", async () => {
  const [cluster, produce] = await startLeaders();
  const options = { requestTimeoutMs: 1_000, deliveryTimeoutMs: 3_000, lingerMs: 0 };
  const producer = new Producer(cluster.client(), options);
  await cluster.run(producer.send({ topic: "t", value: "first" }));
  // Both are on their way when their connection is given up.
  produce.errors.push("silent", "silent", ...Array<Fault>(50).fill("NOT_ENOUGH_REPLICAS"));
  const givenUp = assert.rejects(producer.send({ topic: "t", value: "a" }), { code: "TIMED_OUT" });
  await cluster.run(cluster.sim.clock.after(900));
  const sent = producer.send({ topic: "t", value: "b" });
  await cluster.run(givenUp);
  produce.errors.length = 0;
  await cluster.run(sent);
  assert.deepEqual(produce.written.get(0), ["first", "b"]);
});

test("without idempotence a batch waits for the one before only when told to", async () => {
  const [cluster, produce] = await startLeaders();
  produce.delayMs = 1_000;
  const options = { batchSize: 100, lingerMs: 0, maxInFlightRequestsPerConnection: 1 };
  const producer = new Producer(cluster.client(), { ...options, enableIdempotence: false });
  const sends = words(20).map((value) => producer.send({ topic: "t", value }));
  await cluster.run(Promise.all(sends));
  assert.deepEqual(produce.values, words(20));
  assert.ok(cluster.sim.clock.monotonicMs() >= produce.requests.length * 1_000);
});

test("whoever awaits each send waits for no company", async () => {
  const [cluster, produce] = await startLeaders();
  const producer = new Producer(cluster.client());
  await cluster.run(producer.send({ topic: "t", value: "first" }));
  const startMs = cluster.sim.clock.monotonicMs();
  for (const value of words(10)) await cluster.run(producer.send({ topic: "t", value }));
  assert.equal(produce.requests.length, 11);
  // A way takes at most two milliseconds on this network; company would cost five a record more.
  assert.ok(cluster.sim.clock.monotonicMs() - startMs <= 10 * 2 * 2);
});

test("a retriable error is tried again at the new leader, and order is kept", async () => {
  const [cluster, produce] = await startLeaders([1], { brokerCount: 2 });
  const client = cluster.client();
  const producer = new Producer(client, { batchSize: 100, lingerMs: 0 });
  await cluster.run(producer.send({ topic: "t", value: "before" }));
  cluster.topics.set("t", { leaders: [2] });
  produce.errors.push("NOT_LEADER_OR_FOLLOWER", "NOT_ENOUGH_REPLICAS");
  await cluster.run(Promise.all(words(9).map((value) => producer.send({ topic: "t", value }))));
  const asked = cluster.asked.filter((name) => name.startsWith("Produce"));
  assert.equal(asked[0], "Produce@1");
  assert.equal(asked.at(-1), "Produce@2");
  assert.deepEqual(produce.written.get(0), ["before", ...words(9)]);
});

test("a response counts although its topic was deleted or made anew meanwhile", async () => {
  const [cluster, produce] = await startLeaders();
  const client = cluster.client();
  const producer = new Producer(client);
  await cluster.run(producer.send({ topic: "t", value: "a" }));
  produce.delayMs = 1_000;
  const sent = producer.send({ topic: "t", value: "b" });
  await cluster.run(cluster.sim.clock.after(500));
  client.metadata.forget("t");
  assert.equal((await cluster.run(sent)).offset, 1);
});

test("what a broken connection and an unanswered request held is sent again", async () => {
  const [cluster, produce] = await startLeaders();
  produce.errors.push("hang-up", "silent");
  const told: string[] = [];
  const logger = { ...silentLogger, warn: (line: string) => void told.push(line) };
  const client = cluster.client({ requestTimeoutMs: 3_000, logger });
  const producer = new Producer(client, { requestTimeoutMs: 3_000 });
  const { offset } = await cluster.run(producer.send({ topic: "t", value: "x" }));
  assert.equal(offset, 0);
  assert.equal(told.length, 2);
  assert.match(told[0] ?? "", /^producer: broker1:9092: .* Retrying\.$/);
  assert.equal(told[1], "producer: recovered.");
  assert.deepEqual(produce.values, ["x", "x", "x"]);
});

test("an error that no retry mends fails the records in the broker's name", async () => {
  const [cluster, produce] = await startLeaders();
  produce.errors.push("TOPIC_AUTHORIZATION_FAILED");
  const producer = new Producer(cluster.client());
  const failed = producer.send({ topic: "t", value: "x" });
  await assert.rejects(cluster.run(failed), { code: "TOPIC_AUTHORIZATION_FAILED" });
  await cluster.run(producer.send({ topic: "t", value: "y" }));
  assert.deepEqual(produce.values, ["x", "y"]);
});

test("a batch that cannot be delivered in time fails, with what was tried", async () => {
  const [cluster, produce] = await startLeaders();
  produce.errors.push(...Array.from({ length: 1_000 }, () => "NOT_ENOUGH_REPLICAS" as const));
  const producer = new Producer(cluster.client(), { deliveryTimeoutMs: 40_000 });
  const failed = producer.send({ topic: "t", value: "x" });
  await assert.rejects(cluster.run(failed), {
    code: "TIMED_OUT",
    message: /delivery\.timeout\.ms/,
  });
  assert.ok(cluster.sim.clock.monotonicMs() < 45_000);
});

test("a batch that the broker finds too large goes in two", async () => {
  const [cluster, produce] = await startLeaders();
  produce.errors.push("MESSAGE_TOO_LARGE", "MESSAGE_TOO_LARGE");
  const producer = new Producer(cluster.client());
  const sends = words(4).map((value) => producer.send({ topic: "t", value }));
  const metadata = await cluster.run(Promise.all(sends));
  assert.deepEqual(
    produce.requests.map(([batch]) => batch?.values),
    [words(4), ["v0", "v1"], ["v0"], ["v1"], ["v2", "v3"]],
  );
  assert.deepEqual(
    metadata.map(({ offset }) => offset),
    [0, 1, 2, 3],
  );
});

test("send waits for room in buffer.memory, and max.block.ms ends the wait", async () => {
  const [cluster, produce] = await startLeaders();
  produce.delayMs = 2_000;
  const options = { batchSize: 200, bufferMemory: 400, lingerMs: 0, maxBlockMs: 5_000 };
  const producer = new Producer(cluster.client(), options);
  const value = "x".repeat(150);
  const sends = Array.from({ length: 6 }, () => producer.send({ topic: "t", value }));
  const settled = await cluster.run(Promise.allSettled(sends));
  const delivered = settled.filter(({ status }) => status === "fulfilled").length;
  assert.ok(delivered >= 2 && delivered < 6, `${delivered} of 6 were delivered`);
  const refused = settled.find((one) => one.status === "rejected");
  assert.match(String(refused?.reason), /max\.block\.ms/);
});

test("a record that waits for room gets that of a batch whose time was over, once it is answered", async () => {
  const [cluster, produce] = await startLeaders();
  produce.delayMs = 700;
  produce.errors.push("NOT_ENOUGH_REPLICAS");
  const options = { batchSize: 200, bufferMemory: 200, requestTimeoutMs: 1_000 };
  const producer = new Producer(cluster.client(), { ...options, deliveryTimeoutMs: 1_005 });
  const value = "x".repeat(100);
  const late = assert.rejects(producer.send({ topic: "t", value }), { code: "TIMED_OUT" });
  const sent = producer.send({ topic: "t", value });
  await cluster.run(Promise.all([late, sent]));
  assert.ok(cluster.sim.clock.monotonicMs() < 5_000);
});

test("a flush covers what waits for room", async () => {
  const [cluster, produce] = await startLeaders();
  const options = {
    batchSize: 200,
    bufferMemory: 400,
    lingerMs: 60_000,
    deliveryTimeoutMs: 200_000,
  };
  const producer = new Producer(cluster.client(), options);
  const sends = words(40).map((value) => producer.send({ topic: "t", value: value.padEnd(60) }));
  await cluster.run(producer.flush());
  assert.equal(produce.values.length, 40);
  await Promise.all(sends);
});

test("with acks 0 a record is done when it is sent, and has no offset", async () => {
  const [cluster, produce] = await startLeaders();
  const producer = new Producer(cluster.client(), { acks: 0 });
  const { offset } = await cluster.run(producer.send({ topic: "t", value: "x" }));
  assert.equal(offset, -1);
  await cluster.run(cluster.sim.clock.after(100));
  assert.deepEqual(produce.values, ["x"]);
});

test("with acks 0 a closed producer's records have been read by the broker", async () => {
  const [cluster, produce] = await startLeaders();
  const client = cluster.client();
  const producer = new Producer(client, { acks: 0 });
  const sent = producer.send({ topic: "t", value: "x" });
  await cluster.run(producer.close());
  client.close();
  await sent;
  assert.deepEqual(produce.values, ["x"]);
});

test("a record is tried again as often as retries says", async () => {
  const [cluster, produce] = await startLeaders();
  produce.errors.push(...Array<"NOT_ENOUGH_REPLICAS">(3).fill("NOT_ENOUGH_REPLICAS"));
  const producer = new Producer(cluster.client(), { retries: 2 });
  await assert.rejects(cluster.run(producer.send({ topic: "t", value: "x" })), {
    code: "NOT_ENOUGH_REPLICAS",
  });
  assert.equal(produce.errors.length, 0);
  const sent = await cluster.run(producer.send({ topic: "t", value: "y" }));
  assert.equal(sent.offset, 0);
});

test("records wait for a topic that is about to exist, in their order", async () => {
  const [cluster, produce] = await startLeaders();
  cluster.topics.delete("t");
  const producer = new Producer(cluster.client());
  const sends = words(3).map((value) => producer.send({ topic: "t", value }));
  cluster.sim.clock.schedule(2_000, () => cluster.topics.set("t", { leaders: [1] }));
  await cluster.run(Promise.all(sends));
  assert.deepEqual(produce.values, words(3));
});

test("a topic that never exists, a partition that does not, and a giant record are refused", async () => {
  const [cluster] = await startLeaders();
  const producer = new Producer(cluster.client(), { maxBlockMs: 3_000 });
  await assert.rejects(cluster.run(producer.send({ topic: "no", value: "x" })), {
    code: "UNKNOWN_TOPIC_OR_PARTITION",
  });
  await assert.rejects(cluster.run(producer.send({ topic: "t", partition: 4, value: "x" })), {
    message: /there is no partition 4, expected 0 to 0/,
  });
  await assert.rejects(producer.send({ topic: "t", value: new Uint8Array(1_048_576) }), {
    code: "MESSAGE_TOO_LARGE",
  });
});

test("a closed producer has delivered everything and takes nothing more", async () => {
  const [cluster, produce] = await startLeaders();
  const producer = new Producer(cluster.client(), { lingerMs: 10_000 });
  const sent = producer.send({ topic: "t", value: "x" });
  await cluster.run(producer.close());
  assert.equal((await sent).offset, 0);
  await assert.rejects(producer.send({ topic: "t", value: "y" }), { code: "CLOSED" });
  assert.deepEqual(produce.values, ["x"]);
});

test("a producer that is being closed can be given less time", async () => {
  const [cluster, produce] = await startLeaders();
  produce.errors.push("silent");
  const producer = new Producer(cluster.client());
  const late = producer.send({ topic: "t", value: "x" });
  const closed = Promise.all([producer.close(), producer.close({ timeoutMs: 1_000 })]);
  await assert.rejects(cluster.run(late), { code: "CLOSED", message: /within 1000 ms/ });
  await cluster.run(closed);
  assert.equal(Math.round(cluster.sim.clock.monotonicMs()), 1_000);
});

test("wrong options are all named at once", () => {
  const cluster = {} as never;
  assert.throws(() => new Producer(cluster, { lingerMs: -1, batchSize: Number.NaN }), {
    code: "INVALID_CONFIG",
    message: /lingerMs[\s\S]*batchSize/,
  });
});

test("a producer that closes without its brokers fails what is left, and does nothing after that", async () => {
  const [cluster, produce] = await startLeaders();
  const client = cluster.client({ connectTimeoutMs: 100 });
  const producer = new Producer(client);
  await cluster.run(producer.send({ topic: "t", value: "x" }));
  cluster.sim.links.crash("broker1");
  const late = producer.send({ topic: "t", value: "y" });
  const closed = producer.close({ timeoutMs: 2_000 });
  await assert.rejects(cluster.run(late), { code: "CLOSED" });
  await cluster.run(closed);
  client.close();
  assert.ok(cluster.sim.clock.monotonicMs() < 4_000);
  // Whoever goes on for ever never lets the clock come to rest.
  await cluster.sim.clock.runUntilIdle();
  assert.deepEqual(produce.written.get(0), ["x"]);
});

test("with acks 0 a close takes no longer than it may when the broker hangs", async () => {
  const [cluster] = await startLeaders();
  const producer = new Producer(cluster.client(), { acks: 0 });
  await cluster.run(producer.send({ topic: "t", value: "a" }));
  cluster.on(apis.Metadata, () => Promise.resolve("silent"));
  const beganMs = cluster.sim.clock.monotonicMs();
  await cluster.run(producer.close({ timeoutMs: 500 }));
  assert.equal(cluster.sim.clock.monotonicMs() - beganMs, 500);
});

test("a fence stops the retry of a record, which fails with its error", async () => {
  const [cluster, produce] = await startLeaders();
  const error = new Error("the partition has moved");
  const fence = (): Error | undefined => (produce.requests.length > 0 ? error : undefined);
  const producer = new Producer(cluster.client(), { fence });
  produce.errors.push("NOT_ENOUGH_REPLICAS");
  await assert.rejects(cluster.run(producer.send({ topic: "t", value: "v0" })), error);
  assert.equal(produce.requests.length, 1);
});

test("a fence that is no function is refused", async () => {
  const [cluster] = await startLeaders();
  assert.throws(
    () => new Producer(cluster.client(), { fence: true as never }),
    /fence is a boolean, expected a function/,
  );
});
