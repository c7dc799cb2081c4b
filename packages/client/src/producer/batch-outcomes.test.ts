// Goal: a batch is retried, expired and reported at the right time, and a batch with an unknown
// outcome never causes a later one to be lost or duplicated.
// Method: scripted leaders on a network without latency, in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, codeOf, type ProtocolError } from "@naru/protocol";
import { diagnostics, type BatchMessage } from "../diagnostics.ts";
import { ErrorReporter } from "../error-reporter.ts";
import { intervalsOf, TOPIC_ID } from "../scripted-broker.fixture.ts";
import { BatchOutcomes } from "./batch-outcomes.ts";
import { noIdentity } from "./producer-identity.ts";
import { ProducerCounts } from "./producer-metrics.ts";
import { producerSettings, type ProducerOptions } from "./producer-options.ts";
import { Producer } from "./producer.ts";
import { RecordAccumulator } from "./record-accumulator.ts";
import { startLeaders, type Fault } from "./scripted-leaders.fixture.ts";

/** Starts a producer that has written "a" to partition 0, one second ago. */
async function start(options: ProducerOptions = {}, jitter = 0.5) {
  const [cluster, leaders] = await startLeaders([1, 1], { networkLatencyMsMax: 0 });
  const client = cluster.clientWithJitter(jitter);
  const producer = new Producer(client, { lingerMs: 0, ...options });
  const send = (value: string, partition = 0) => producer.send({ topic: "t", partition, value });
  await cluster.run(send("a"));
  await cluster.pass(1_000);
  for (const list of [leaders.batches, leaders.arrivalsMs, cluster.requests]) list.length = 0;
  /** Returns the delivered, retried and failed records, and the bytes of buffer.memory in use. */
  const totals = () => {
    const metrics = producer.metrics();
    return {
      sent: metrics["record-send-total"],
      retried: metrics["record-retry-total"],
      failed: metrics["record-error-total"],
      usedBytes: metrics["buffer-total-bytes"] - metrics["buffer-available-bytes"],
    };
  };
  return { cluster, leaders, client, producer, send, totals };
}

const shortTimeouts = { requestTimeoutMs: 1_000, deliveryTimeoutMs: 1_000 };
const notEnough = (count: number): Fault[] => Array<Fault>(count).fill("NOT_ENOUGH_REPLICAS");

test("the retry backoff doubles up to retry.backoff.max.ms, and varies by 20% (KIP-580)", async () => {
  for (const [jitter, expectedMs] of [
    [0, [80, 160, 320, 640, 800, 800]],
    [0.75, [110, 220, 440, 880, 1_100, 1_100]],
  ] as const) {
    const { cluster, leaders, send, totals } = await start({}, jitter);
    leaders.errors.push(...notEnough(6));
    await cluster.run(send("b"));
    assert.deepEqual(intervalsOf(leaders.arrivalsMs), expectedMs);
    assert.deepEqual(totals(), { sent: 2, retried: 6, failed: 0, usedBytes: 0 });
  }
});

test("a batch is retried at once on the leader named in the response, without a refresh (KIP-951)", async () => {
  const { cluster, leaders, send } = await start();
  await cluster.listen(2, "broker2");
  leaders.errors.push("NOT_LEADER_OR_FOLLOWER");
  leaders.partitionFields = { currentLeader: { leaderId: 2, leaderEpoch: 4 } };
  leaders.responseFields = { nodeEndpoints: [{ nodeId: 2, host: "broker2", port: 9092 }] };
  await cluster.run(send("b"));
  assert.deepEqual(cluster.requests, ["Produce@1", "Produce@2"]);
  assert.deepEqual(intervalsOf(leaders.arrivalsMs), [0]);
});

test("a disconnect refreshes the metadata, and the batch is retried up to the retries limit", async () => {
  const { cluster, leaders, send, totals } = await start({ retries: 2 });
  leaders.errors.push("hang-up", "hang-up", "lost");
  await assert.rejects(cluster.run(send("b")), { code: "CONNECTION_FAILED" });
  assert.ok(cluster.countOf(apis.Metadata) > 0);
  assert.deepEqual(totals(), { sent: 1, retried: 2, failed: 1, usedBytes: 0 });
  await cluster.run(send("c"));
  // Under the old epoch and sequence, the leader would drop "c" as a duplicate of "b".
  assert.deepEqual(leaders.batches, ["1/0#1 b", "1/0#1 b", "1/0#1 b", "1/1#0 c"]);
});

test("a request that cannot be sent fails its batch without a retry or a warning", async () => {
  const [cluster] = await startLeaders();
  cluster.scripts.delete(apis.Produce.key);
  const producer = new Producer(cluster.client());
  const sent = producer.send({ topic: "t", value: "a" });
  await assert.rejects(cluster.run(sent), { code: "UNSUPPORTED_VERSION" });
  assert.equal(producer.metrics()["record-retry-total"], 0);
  assert.deepEqual(cluster.warnings, []);
});

test("a response without the partition fails the batch", async () => {
  const { cluster, leaders, client, send } = await start();
  leaders.responseFields = { responses: [] };
  await assert.rejects(cluster.run(send("b")), {
    code: "UNKNOWN_SERVER_ERROR",
    message: "t-0: the partition is missing from the broker's Produce response.",
    broker: "broker1:9092",
  });
  assert.equal(client.metadata.partition("t", 0)?.leaderEpoch, 3);
});

test("the records of a rejected batch get the broker's error for each record (KIP-467)", async () => {
  const { cluster, leaders, send, totals } = await start();
  leaders.errors.push("INVALID_RECORD");
  leaders.partitionFields = { recordErrors: [{ batchIndex: 1, batchIndexErrorMessage: "no key" }] };
  await cluster.run(
    Promise.all([
      assert.rejects(send("b"), /another record in its batch was invalid/),
      assert.rejects(send("c"), { message: "t-0: no key" }),
    ]),
  );
  assert.deepEqual(totals(), { sent: 1, retried: 0, failed: 2, usedBytes: 0 });
});

test("the batches behind a rejected batch are renumbered, and the epoch is bumped only once", async () => {
  const { cluster, leaders, send } = await start({ batchSize: 1 });
  leaders.errors.push("INVALID_RECORD");
  await cluster.run(Promise.allSettled([send("b"), send("c"), send("d")]));
  await cluster.run(send("e"));
  await cluster.run(send("f", 1));
  assert.deepEqual(leaders.batches.slice(3), ["1/1#0 c", "1/1#1 d", "1/1#2 e", "1/1#0 f"]);
});

test("the epoch is not bumped after a batch runs out of retries, if the next batch is accepted", async () => {
  const { cluster, leaders, send } = await start({ retries: 1 });
  leaders.errors.push("lost", "REQUEST_TIMED_OUT", "REQUEST_TIMED_OUT");
  leaders.delayMs = 10;
  const failed = assert.rejects(send("b"), { code: "REQUEST_TIMED_OUT" });
  await cluster.pass(105);
  await cluster.run(Promise.all([failed, send("c")]));
  await cluster.run(send("d"));
  assert.deepEqual(leaders.batches, ["1/0#1 b", "1/0#1 b", "1/0#2 c", "1/0#2 c", "1/0#3 d"]);
  assert.deepEqual(leaders.written.get(0), ["a", "b", "c", "d"]);
});

test("a queued batch expires exactly at delivery.timeout.ms, with its last error", async () => {
  const { cluster, leaders, send, totals } = await start(shortTimeouts);
  leaders.errors.push(...notEnough(4));
  const sentMs = cluster.nowMs;
  await assert.rejects(cluster.run(send("b")), (error: ProtocolError) => {
    assert.match(
      error.message,
      /^t-0: 1 records .* 1000 ms .* 4 attempts.* Last error: .*REPLICAS/,
    );
    assert.equal((error.cause as ProtocolError).code, "NOT_ENOUGH_REPLICAS");
    return true;
  });
  assert.equal(cluster.nowMs - sentMs, 1_000);
  assert.deepEqual(totals(), { sent: 1, retried: 4, failed: 1, usedBytes: 0 });
});

test("a batch without a leader expires unsent, and the producer epoch is not bumped", async () => {
  const { cluster, leaders, client, send } = await start(shortTimeouts);
  cluster.topics.set("t", { leaders: [-1, 1] });
  await cluster.run(client.updates.update());
  const expired = {
    message: /The records have expired\. Last error: t-0: the partition has no leader/,
    topic: "t",
    partition: 0,
  };
  await assert.rejects(cluster.run(send("b")), expired);
  cluster.topics.set("t", { leaders: [1, 1] });
  await cluster.run(send("c"));
  assert.deepEqual(leaders.batches, ["1/0#1 c"]);
});

test("the error of an expired batch names an unreachable leader", async () => {
  const { cluster, send } = await start(shortTimeouts);
  cluster.sim.links.crash("broker1");
  await assert.rejects(cluster.run(send("b")), /Last error: .*broker1:9092/);
});

for (const [partition, source] of [
  [1, "another partition"],
  [0, "an earlier batch that was written"],
] as const) {
  test(`an expired batch does not report the error of ${source}`, async () => {
    const { cluster, leaders, send } = await start(shortTimeouts);
    leaders.errors.push("NOT_ENOUGH_REPLICAS");
    await cluster.run(send("b", partition));
    leaders.delayMs = 1_500;
    await assert.rejects(cluster.run(send("c")), { message: /They may have been written\.$/ });
  });
}

for (const [late, next] of [
  ["NONE", "1/0#2 c"],
  ["NOT_ENOUGH_REPLICAS", "1/1#0 c"],
  ["silent", "1/1#0 c"],
] as const) {
  test(`after a batch expires in flight, its late response decides whether the epoch is bumped: ${late}`, async () => {
    const { cluster, leaders, send, totals } = await start(shortTimeouts);
    leaders.errors.push("NOT_ENOUGH_REPLICAS", late);
    leaders.delayMs = 600;
    const sentMs = cluster.nowMs;
    await assert.rejects(cluster.run(send("b")), { code: "TIMED_OUT" });
    assert.equal(cluster.nowMs - sentMs, 1_000);
    assert.ok(totals().usedBytes > 0, "the request still holds the batch's memory");
    await cluster.pass(1_000);
    assert.deepEqual(totals(), { sent: 1, retried: 1, failed: 1, usedBytes: 0 });
    await cluster.run(send("c"));
    assert.deepEqual(leaders.batches, ["1/0#1 b", "1/0#1 b", next]);
  });
}

test("a batch that expires in flight is counted once, however often the sender runs", async () => {
  const { cluster, leaders, send, totals } = await start(shortTimeouts);
  leaders.errors.push("NOT_ENOUGH_REPLICAS");
  leaders.delayMs = 600;
  await assert.rejects(cluster.run(send("b")), { code: "TIMED_OUT" });
  await cluster.run(send("c", 1));
  assert.deepEqual(totals(), { sent: 2, retried: 1, failed: 1, usedBytes: 0 });
});

test("without idempotence, batches have no producer id, even after a failure", async () => {
  const options = { enableIdempotence: false, retries: 0, maxInFlightRequestsPerConnection: 1 };
  const { cluster, leaders, send } = await start(options);
  leaders.errors.push("NOT_ENOUGH_REPLICAS", "hang-up");
  await assert.rejects(cluster.run(send("b")), { code: "NOT_ENOUGH_REPLICAS" });
  await assert.rejects(cluster.run(send("c")), { code: "CONNECTION_FAILED" });
  await cluster.run(send("d"));
  assert.deepEqual(leaders.batches, ["-1/-1#-1 b", "-1/-1#-1 c", "-1/-1#-1 d"]);
});

test("with acks=0, a sent batch is counted and released, and keeps its own timestamp", async () => {
  const options = { acks: 0, maxInFlightRequestsPerConnection: 1 } as const;
  const { cluster, producer, totals } = await start(options);
  const sent = await cluster.run(producer.send({ topic: "t", value: "b", timestamp: 7 }));
  assert.deepEqual([sent.offset, sent.timestamp], [-1, 7]);
  await cluster.run(producer.send({ topic: "t", partition: 0, value: "c" }));
  assert.deepEqual(totals(), { sent: 3, retried: 0, failed: 0, usedBytes: 0 });
});

test("the outcome of each batch is published on naru:client:batch", async (t) => {
  const { cluster, leaders, send } = await start({ retries: 1 });
  const published: unknown[] = [];
  const onBatch = ({ error, ...fields }: BatchMessage): void =>
    void published.push({ ...fields, code: (error as ProtocolError | undefined)?.code });
  diagnostics["naru:client:batch"].subscribe(onBatch);
  t.after(() => diagnostics["naru:client:batch"].unsubscribe(onBatch));
  leaders.errors.push("NOT_ENOUGH_REPLICAS", "NONE", "INVALID_RECORD", ...notEnough(2));
  for (const value of ["b", "c", "d"]) await cluster.run(Promise.allSettled([send(value)]));
  // A batch header has 61 bytes, and a record with a one-byte value has 8.
  const batch = { topic: "t", partition: 0, records: 1, bytes: 69 };
  assert.deepEqual(published, [
    { ...batch, baseOffset: 1, durationMs: 100, attempts: 2, code: undefined },
    { ...batch, baseOffset: -1, durationMs: 0, attempts: 1, code: "INVALID_RECORD" },
    { ...batch, baseOffset: -1, durationMs: 100, attempts: 2, code: "NOT_ENOUGH_REPLICAS" },
  ]);
});

test("a stale-leader error for one partition of a response triggers a metadata refresh", async () => {
  const { cluster, leaders, send } = await start({ retries: 1 });
  const partitionResponses = (["NOT_LEADER_OR_FOLLOWER", "NONE"] as const).map((error, index) => ({
    index,
    errorCode: codeOf(error),
    baseOffset: 0,
  }));
  leaders.responseFields = { responses: [{ name: "t", topicId: TOPIC_ID, partitionResponses }] };
  void send("b", 0).catch(() => {});
  await cluster.run(send("c", 1));
  await cluster.pass(1);
  assert.deepEqual(cluster.requests, ["Produce@1", "Metadata@1"]);
});

// The simulated network copies bytes when they are written, and a real socket does not.
test("the buffer of a batch without a response is not reused, because a socket may still read it", async () => {
  const [brokers] = await startLeaders();
  const cluster = brokers.client();
  const settings = producerSettings({ enableIdempotence: false });
  const accumulator = new RecordAccumulator({ ...settings, batch: {} });
  const outcomes = new BatchOutcomes({
    cluster,
    settings,
    accumulator,
    identity: noIdentity,
    errorReporter: new ErrorReporter(cluster.logger, "producer", cluster.runtime.clock),
    counts: new ProducerCounts(),
    onBufferAvailable() {},
  });
  const queue = accumulator.queue("t", 0);
  const writeSettings = { acks: 0, timeoutMs: 0, compression: "none" } as const;
  const send = () => {
    accumulator.batchFor(queue, [], writeSettings, brokers.sim.clock);
    return accumulator.take(queue)!;
  };
  const first = send();
  outcomes.completeWithoutAcks([first]);
  const second = send();
  outcomes.handleRequestFailure([second], new Error("failed"));
  assert.equal(new Set([first, second, send()].map(({ builder }) => builder)).size, 3);
});

test("a lasting lack of a leader is logged once, and so is the recovery", async () => {
  const [cluster] = await startLeaders([-1]);
  const sent = new Producer(cluster.client()).send({ topic: "t", partition: 0, value: "v" });
  await cluster.pass(5_000);
  assert.equal(cluster.warnings.length, 0);

  await cluster.pass(30_000);
  cluster.topics.set("t", { leaders: [1] });
  await cluster.run(sent);
  assert.deepEqual(cluster.warnings, [
    "producer: t-0: the partition has no leader (LEADER_NOT_AVAILABLE). Retrying.",
    "producer: recovered.",
  ]);
});
