// Goal: the producer's guarantees for ordering, batching, memory and timeouts hold for any broker
// response.
// Method: scripted brokers on a simulated network, in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis } from "@naru/protocol";
import { silentLogger } from "@naru/runtime";
import type { PartitionedRecord } from "./partitioners/simple-partitioners.ts";
import { Producer } from "./producer.ts";
import { startLeaders, sampleValues, type Fault } from "./scripted-leaders.fixture.ts";

test("records sent in the same tick share one request, with one batch per partition", async () => {
  const [cluster, produce] = await startLeaders([1, 1]);
  const producer = new Producer(cluster.client());
  const sends = sampleValues(4).map((value, index) =>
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

test("concurrent first sends of a new producer get distinct offsets, even if a response is lost", async () => {
  const [cluster, produce] = await startLeaders();
  // A batch for each record, and the first response is lost.
  const producer = new Producer(cluster.client(), { batchSize: 1, lingerMs: 0 });
  produce.errors.push("lost");
  const sends = sampleValues(20).map((value) => producer.send({ topic: "t", value }));
  const sent = await cluster.run(Promise.all(sends));
  assert.deepEqual(
    sent.map(({ offset }) => offset),
    [...sampleValues(20).keys()],
  );
  assert.deepEqual(produce.written.get(0), sampleValues(20));
});

test("a record sent after a long idle period is not mistaken for a duplicate", async () => {
  const [cluster, produce] = await startLeaders();
  const producer = new Producer(cluster.client());
  await cluster.run(producer.send({ topic: "t", value: "before" }));
  // The producer drops topics that it has not sent to for five minutes.
  await cluster.run(cluster.sim.clock.after(1_000_000));
  await cluster.run(producer.send({ topic: "t", value: "after" }));
  assert.deepEqual(produce.written.get(0), ["before", "after"]);
});

test("a key maps to the same partition as in Kafka's clients", async () => {
  const [cluster] = await startLeaders([1, 1, 1, 1, 1, 1]);
  const producer = new Producer(cluster.client());
  const { partition } = await cluster.run(producer.send({ topic: "t", key: "21", value: "x" }));
  // murmur2 of "21" is -973932308 in Kafka's own test.
  assert.equal(partition, (-973_932_308 & 0x7fff_ffff) % 6);
});

test("a custom partitioner is called once per record, unless the record has an explicit partition", async () => {
  const [cluster, produce] = await startLeaders([1, 1, 1]);
  const calls: unknown[] = [];
  const partitionerClass = (record: PartitionedRecord): number => {
    calls.push(record);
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
  assert.equal(calls.length, 1);
});

test("a batch waits for linger.ms, unless flush is called", async () => {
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

test("at most five batches of a partition are in flight, and their order is preserved", async () => {
  const [cluster, produce] = await startLeaders();
  produce.delayMs = 1_000;
  const producer = new Producer(cluster.client(), { batchSize: 100, lingerMs: 0 });
  const sends = sampleValues(60).map((value) => producer.send({ topic: "t", value }));
  await cluster.run(Promise.all(sends));
  assert.deepEqual(produce.values, sampleValues(60));
  const rounds = Math.ceil(produce.requests.length / 5);
  assert.ok(rounds > 1);
  assert.ok(cluster.sim.clock.monotonicMs() >= rounds * 1_000);
});

test("a batch expires at its deadline, even if it was created at a fractional millisecond", async () => {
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

test("a batch that follows an expired batch is written once the leader recovers", async () => {
  const [cluster, produce] = await startLeaders();
  const options = { requestTimeoutMs: 1_000, deliveryTimeoutMs: 3_000, lingerMs: 0 };
  const producer = new Producer(cluster.client(), options);
  await cluster.run(producer.send({ topic: "t", value: "first" }));
  // Both batches are in flight when their connection times out.
  produce.errors.push("silent", "silent", ...Array<Fault>(50).fill("NOT_ENOUGH_REPLICAS"));
  const abandoned = assert.rejects(producer.send({ topic: "t", value: "a" }), {
    code: "TIMED_OUT",
  });
  await cluster.run(cluster.sim.clock.after(900));
  const sent = producer.send({ topic: "t", value: "b" });
  await cluster.run(abandoned);
  produce.errors.length = 0;
  await cluster.run(sent);
  assert.deepEqual(produce.written.get(0), ["first", "b"]);
});

test("without idempotence, a max.in.flight limit of 1 sends one batch at a time", async () => {
  const [cluster, produce] = await startLeaders();
  produce.delayMs = 1_000;
  const options = { batchSize: 100, lingerMs: 0, maxInFlightRequestsPerConnection: 1 };
  const producer = new Producer(cluster.client(), { ...options, enableIdempotence: false });
  const sends = sampleValues(20).map((value) => producer.send({ topic: "t", value }));
  await cluster.run(Promise.all(sends));
  assert.deepEqual(produce.values, sampleValues(20));
  assert.ok(cluster.sim.clock.monotonicMs() >= produce.requests.length * 1_000);
});

test("sequentially awaited sends do not linger", async () => {
  const [cluster, produce] = await startLeaders();
  const producer = new Producer(cluster.client());
  await cluster.run(producer.send({ topic: "t", value: "first" }));
  const startMs = cluster.sim.clock.monotonicMs();
  for (const value of sampleValues(10)) await cluster.run(producer.send({ topic: "t", value }));
  assert.equal(produce.requests.length, 11);
  // The one-way latency is at most 2 ms on this network. Lingering would add 5 ms per record.
  assert.ok(cluster.sim.clock.monotonicMs() - startMs <= 10 * 2 * 2);
});

test("a retriable error is retried on the new leader, and order is preserved", async () => {
  const [cluster, produce] = await startLeaders([1], { brokerCount: 2 });
  const client = cluster.client();
  const producer = new Producer(client, { batchSize: 100, lingerMs: 0 });
  await cluster.run(producer.send({ topic: "t", value: "before" }));
  cluster.topics.set("t", { leaders: [2] });
  produce.errors.push("NOT_LEADER_OR_FOLLOWER", "NOT_ENOUGH_REPLICAS");
  await cluster.run(
    Promise.all(sampleValues(9).map((value) => producer.send({ topic: "t", value }))),
  );
  const produceRequests = cluster.requests.filter((name) => name.startsWith("Produce"));
  assert.equal(produceRequests[0], "Produce@1");
  assert.equal(produceRequests.at(-1), "Produce@2");
  assert.deepEqual(produce.written.get(0), ["before", ...sampleValues(9)]);
});

test("a response completes its batch even if the topic has since left the metadata", async () => {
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

test("a batch is retried after a disconnect and after a request timeout", async () => {
  const [cluster, produce] = await startLeaders();
  produce.errors.push("hang-up", "silent");
  const logged: string[] = [];
  const logger = { ...silentLogger, warn: (line: string) => void logged.push(line) };
  const client = cluster.client({ requestTimeoutMs: 3_000, logger });
  const producer = new Producer(client, { requestTimeoutMs: 3_000 });
  const { offset } = await cluster.run(producer.send({ topic: "t", value: "x" }));
  assert.equal(offset, 0);
  assert.equal(logged.length, 2);
  assert.match(logged[0] ?? "", /^producer: broker1:9092: .* Retrying\.$/);
  assert.equal(logged[1], "producer: recovered.");
  assert.deepEqual(produce.values, ["x", "x", "x"]);
});

test("a non-retriable error fails the records with the broker's error code", async () => {
  const [cluster, produce] = await startLeaders();
  produce.errors.push("TOPIC_AUTHORIZATION_FAILED");
  const producer = new Producer(cluster.client());
  const failed = producer.send({ topic: "t", value: "x" });
  await assert.rejects(cluster.run(failed), { code: "TOPIC_AUTHORIZATION_FAILED" });
  await cluster.run(producer.send({ topic: "t", value: "y" }));
  assert.deepEqual(produce.values, ["x", "y"]);
});

test("a batch fails with TIMED_OUT after delivery.timeout.ms", async () => {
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

test("a batch rejected with MESSAGE_TOO_LARGE is split in two", async () => {
  const [cluster, produce] = await startLeaders();
  produce.errors.push("MESSAGE_TOO_LARGE", "MESSAGE_TOO_LARGE");
  const producer = new Producer(cluster.client());
  const sends = sampleValues(4).map((value) => producer.send({ topic: "t", value }));
  const metadata = await cluster.run(Promise.all(sends));
  assert.deepEqual(
    produce.requests.map(([batch]) => batch?.values),
    [sampleValues(4), ["v0", "v1"], ["v0"], ["v1"], ["v2", "v3"]],
  );
  assert.deepEqual(
    metadata.map(({ offset }) => offset),
    [0, 1, 2, 3],
  );
});

test("send blocks while buffer.memory is full, and fails after max.block.ms", async () => {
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

test("a blocked record gets the memory of an expired batch once that batch's response arrives", async () => {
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

test("flush also waits for records that are blocked on buffer.memory", async () => {
  const [cluster, produce] = await startLeaders();
  const options = {
    batchSize: 200,
    bufferMemory: 400,
    lingerMs: 60_000,
    deliveryTimeoutMs: 200_000,
  };
  const producer = new Producer(cluster.client(), options);
  const sends = sampleValues(40).map((value) =>
    producer.send({ topic: "t", value: value.padEnd(60) }),
  );
  await cluster.run(producer.flush());
  assert.equal(produce.values.length, 40);
  await Promise.all(sends);
});

test("with acks=0, a record completes when it is sent, and has no offset", async () => {
  const [cluster, produce] = await startLeaders();
  const producer = new Producer(cluster.client(), { acks: 0 });
  const { offset } = await cluster.run(producer.send({ topic: "t", value: "x" }));
  assert.equal(offset, -1);
  await cluster.run(cluster.sim.clock.after(100));
  assert.deepEqual(produce.values, ["x"]);
});

test("with acks=0, close waits until the broker has read the records", async () => {
  const [cluster, produce] = await startLeaders();
  const client = cluster.client();
  const producer = new Producer(client, { acks: 0 });
  const sent = producer.send({ topic: "t", value: "x" });
  await cluster.run(producer.close());
  client.close();
  await sent;
  assert.deepEqual(produce.values, ["x"]);
});

test("a record fails after the configured number of retries", async () => {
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

test("records wait in order for a topic that does not exist yet", async () => {
  const [cluster, produce] = await startLeaders();
  cluster.topics.delete("t");
  const producer = new Producer(cluster.client());
  const sends = sampleValues(3).map((value) => producer.send({ topic: "t", value }));
  cluster.sim.clock.schedule(2_000, () => cluster.topics.set("t", { leaders: [1] }));
  await cluster.run(Promise.all(sends));
  assert.deepEqual(produce.values, sampleValues(3));
});

test("a missing topic, a missing partition and an oversized record are rejected", async () => {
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
    message: /\(max\.request\.size\)\.$/,
  });
  const compressing = new Producer(cluster.client(), { compressionType: "gzip" });
  await assert.rejects(compressing.send({ topic: "t", value: new Uint8Array(1_048_576) }), {
    message: /max\.request\.size.* before compression/,
  });
});

test("close delivers pending records, and later sends are rejected", async () => {
  const [cluster, produce] = await startLeaders();
  const producer = new Producer(cluster.client(), { lingerMs: 10_000 });
  const sent = producer.send({ topic: "t", value: "x" });
  await cluster.run(producer.close());
  assert.equal((await sent).offset, 0);
  await assert.rejects(producer.send({ topic: "t", value: "y" }), { code: "CLOSED" });
  assert.deepEqual(produce.values, ["x"]);
});

test("a second close call can shorten the timeout", async () => {
  const [cluster, produce] = await startLeaders();
  produce.errors.push("silent");
  const producer = new Producer(cluster.client());
  const late = producer.send({ topic: "t", value: "x" });
  const closed = Promise.all([producer.close(), producer.close({ timeoutMs: 1_000 })]);
  await assert.rejects(cluster.run(late), { code: "CLOSED", message: /within 1000 ms/ });
  await cluster.run(closed);
  assert.equal(Math.round(cluster.sim.clock.monotonicMs()), 1_000);
});

test("all invalid options are reported in one error", () => {
  const cluster = {} as never;
  assert.throws(() => new Producer(cluster, { lingerMs: -1, batchSize: Number.NaN }), {
    code: "INVALID_CONFIG",
    message: /lingerMs[\s\S]*batchSize/,
  });
});

test("close fails pending records when the brokers are unreachable, and leaves no background work", async () => {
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
  // An endless retry loop would keep the clock from becoming idle.
  await cluster.sim.clock.runUntilIdle();
  assert.deepEqual(produce.written.get(0), ["x"]);
});

test("with acks=0, close respects its timeout when the broker is unresponsive", async () => {
  const [cluster] = await startLeaders();
  const producer = new Producer(cluster.client(), { acks: 0 });
  await cluster.run(producer.send({ topic: "t", value: "a" }));
  cluster.on(apis.Metadata, () => Promise.resolve("silent"));
  const beganMs = cluster.sim.clock.monotonicMs();
  await cluster.run(producer.close({ timeoutMs: 500 }));
  assert.equal(cluster.sim.clock.monotonicMs() - beganMs, 500);
});

test("when the fence callback returns an error, a record fails with it instead of being retried", async () => {
  const [cluster, produce] = await startLeaders();
  const error = new Error("the partition has moved");
  const fence = (): Error | undefined => (produce.requests.length > 0 ? error : undefined);
  const producer = new Producer(cluster.client(), { fence });
  produce.errors.push("NOT_ENOUGH_REPLICAS");
  await assert.rejects(cluster.run(producer.send({ topic: "t", value: "v0" })), error);
  assert.equal(produce.requests.length, 1);
});

test("a fence option that is not a function is rejected", async () => {
  const [cluster] = await startLeaders();
  assert.throws(
    () => new Producer(cluster.client(), { fence: true as never }),
    /fence is a boolean, expected a function/,
  );
});
