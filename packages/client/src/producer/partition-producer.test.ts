// Goal: each write is appended atomically and reported exactly once.
// Method: scripted leaders on a network without latency, in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, codeOf, type ProtocolError } from "@naru/protocol";
import { encodeInitProducerIdResponse } from "@naru/protocol/messages/init-producer-id";
import { decodeMetadataRequest, encodeMetadataResponse } from "@naru/protocol/messages/metadata";
import { intervalsOf, script } from "../scripted-broker.fixture.ts";
import { ScriptedCoordinator } from "../transactions/scripted-transactions.fixture.ts";
import {
  PartitionProducer,
  type PartitionProducerOptions,
  type Written,
} from "./partition-producer.ts";
import { startLeaders } from "./scripted-leaders.fixture.ts";

const writeSettings = { acks: -1, timeoutMs: 1_000, compression: "none" } as const;

async function start(options: Partial<PartitionProducerOptions> = {}) {
  const [cluster, leaders] = await startLeaders([1, 1], { networkLatencyMsMax: 0 });
  const coordinator = options.transactionalId ? new ScriptedCoordinator(cluster) : undefined;
  const client = cluster.clientWithJitter(0.5);
  const producer = new PartitionProducer(client, { allowAutoTopicCreation: false, ...options });
  await cluster.run(client.updates.update(["t"]));
  /** The outcomes in order, as in "ab at 0" or "ab TIMED_OUT". */
  const outcomes: string[] = [];
  const results: Written[] = [];
  /** Writes one record for each letter. */
  const write = (letters: string, partition = 0): void => {
    const records = Array.from(letters, (each) => ({
      key: null,
      value: Buffer.from(each),
      timestamp: 0,
    }));
    producer.write({ topic: "t", partition }, records, writeSettings, {
      written(result) {
        results.push(result);
        outcomes.push(`${letters} at ${result.baseOffset}`);
      },
      failed: (error) =>
        outcomes.push(`${letters} ${(error as ProtocolError).code ?? error.message}`),
    });
  };
  return { cluster, leaders, coordinator, client, producer, write, outcomes, results };
}

test("acks=0 writes are compressed concurrently, and are sent in order", async () => {
  const { cluster, producer, outcomes } = await start({ enableIdempotence: false });
  const compress = (bytes: Uint8Array) => cluster.sim.clock.after(1_000).then(() => bytes);
  const settings = { ...writeSettings, acks: 0, compress } as const;

  for (const value of "abc") {
    const records = [{ timestamp: 0, key: null, value }];
    producer.write({ topic: "t", partition: 0 }, records, settings, {
      written: () => outcomes.push(value),
      failed: assert.ifError,
    });
  }
  await cluster.pass(1_500);

  assert.deepEqual(outcomes, ["a", "b", "c"]);
});

test("writes share a batch, and each write reports its own base offset once", async () => {
  const { cluster, leaders, write, outcomes, results } = await start();
  await cluster.pass(1_000);
  leaders.partitionFields = { logStartOffset: 1, logAppendTimeMs: 77 };
  write("ab");
  write("cde");
  write("f", 1);
  await cluster.pass(1);
  assert.deepEqual(leaders.batches, ["1/0#0 a b c d e", "1/0#0 f"]);
  assert.deepEqual(outcomes, ["ab at 0", "cde at 2", "f at 0"]);
  const position = { baseOffset: 2, logAppendTimeMs: 77, logStartOffset: 1 };
  assert.deepEqual(results[1], { topic: "t", partition: 0, ...position });
});

test("a write with acks=0 has no position", async () => {
  const { cluster, producer } = await start({ enableIdempotence: false });
  const where = { topic: "t", partition: 0 };
  const written = new Promise((resolve, failed) => {
    const records = [{ key: null, value: null, timestamp: 0 }];
    producer.write(where, records, { ...writeSettings, acks: 0 }, { written: resolve, failed });
  });
  const position = { baseOffset: -1, logAppendTimeMs: -1, logStartOffset: -1 };
  assert.deepEqual(await cluster.run(written), { ...where, ...position });
});

test("an invalid record fails the whole write that contains it, but no other write in the batch", async () => {
  const { cluster, leaders, write, outcomes } = await start({ enableIdempotence: false });
  leaders.errors.push("INVALID_RECORD", "INVALID_RECORD");
  write("ab");
  write("cd");
  await cluster.pass(1_000);
  assert.deepEqual(outcomes, ["ab INVALID_RECORD", "cd at 0"]);
});

test("identify waits for the producer id, and does nothing without idempotence", async () => {
  for (const enableIdempotence of [true, false]) {
    const { cluster, producer } = await start({ enableIdempotence });
    await cluster.run(producer.identify());
    assert.equal(cluster.countOf(apis.InitProducerId), Number(enableIdempotence));
    assert.equal(producer.transactions, undefined);
  }
});

test("identify rejects if the broker denies a producer id", async () => {
  const { cluster, producer } = await start();
  const code = "CLUSTER_AUTHORIZATION_FAILED";
  const denied = { throttleTimeMs: 0, errorCode: codeOf(code), producerEpoch: -1 };
  cluster.on(
    apis.InitProducerId,
    script(
      () => {},
      encodeInitProducerIdResponse,
      () => denied,
    ),
  );
  await assert.rejects(cluster.run(producer.identify()), { code });
});

test("a transactional write uses the transaction's producer id, and commit rejects after close()", async () => {
  const { cluster, leaders, coordinator, producer, write } = await start({ transactionalId: "tx" });
  await cluster.run(producer.transactions!.begin());
  write("a");
  await cluster.pass(1);
  assert.deepEqual(coordinator!.received, ["InitProducerId 5 -1/-1", "AddPartitionsToTxn 3"]);
  assert.deepEqual(leaders.batches, ["7/0#0 a"]);
  await cluster.run(producer.close(new Error("closed")));
  await assert.rejects(cluster.run(producer.transactions!.commit()), { code: "CLOSED" });
});

test("backoffMsAfter replaces the retry backoff", async () => {
  const { cluster, leaders, write } = await start({ backoffMsAfter: (attempt) => 7 + attempt });
  leaders.errors.push("NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS");
  write("a");
  await cluster.pass(1_000);
  assert.deepEqual(intervalsOf(leaders.arrivalsMs), [7, 8]);
});

test("with countsUnreachable, queued writes use up their retries while there is no leader", async () => {
  const options = { countsUnreachable: true, retries: 2, batchSize: 1 };
  const { cluster, client, write, outcomes } = await start({ ...options, retryBackoffMs: 500 });
  cluster.topics.set("t", { leaders: [-1] });
  await cluster.run(client.updates.update(["t"]));
  for (const letter of "abc") write(letter);
  await cluster.pass(1_499);
  assert.deepEqual(outcomes, []);
  await cluster.pass(2);
  assert.deepEqual(
    outcomes,
    ["a", "b", "c"].map((each) => `${each} LEADER_NOT_AVAILABLE`),
  );
});

test("with countsUnreachable, a later write does not inherit the attempts of an earlier one", async () => {
  const options = { countsUnreachable: true, retries: 1, retryBackoffMs: 500 };
  const { cluster, client, write, outcomes } = await start(options);
  cluster.topics.set("t", { leaders: [-1] });
  await cluster.run(client.updates.update(["t"]));
  write("a");
  await cluster.pass(100);
  write("b");
  await cluster.pass(401);
  assert.deepEqual(outcomes, ["a LEADER_NOT_AVAILABLE"]);
});

test("with countsUnreachable, a non-retriable topic error fails a write at once", async () => {
  const { cluster, client, write, outcomes } = await start({ countsUnreachable: true });
  cluster.topics.set("t", { leaders: [], error: "TOPIC_AUTHORIZATION_FAILED" });
  await cluster.run(client.updates.update(["t"]));
  write("a");
  await cluster.pass(1);
  assert.deepEqual(outcomes, ["a TOPIC_AUTHORIZATION_FAILED"]);
});

for (const [what, topic] of [
  ["deleted", undefined],
  ["recreated with fewer partitions", { leaders: [1] }],
] as const) {
  test(`a write fails after missingPartitionTimeoutMs if its topic was ${what}`, async () => {
    const { cluster, client, write, outcomes } = await start({ missingPartitionTimeoutMs: 500 });
    if (topic === undefined) cluster.topics.delete("t");
    else cluster.topics.set("t", { leaders: [...topic.leaders] });
    await cluster.run(client.updates.update(["t"]));
    write("a", 1);
    // The metadata is refreshed every 100 ms, and the first refresh starts the timeout.
    await cluster.pass(599);
    assert.deepEqual(outcomes, []);
    await cluster.pass(2);
    assert.deepEqual(outcomes, ["a UNKNOWN_TOPIC_OR_PARTITION"]);
    assert.deepEqual(cluster.warnings, [
      "producer: t-1: the partition no longer exists. Retrying.",
    ]);
  });
}

test("a write waits for a partition that has no leader, or whose topic is not loaded yet", async () => {
  const { cluster, client, write, outcomes } = await start({ missingPartitionTimeoutMs: 0 });
  client.metadata.forget("t");
  cluster.topics.set("t", { leaders: [], error: "LEADER_NOT_AVAILABLE" });
  write("a", 1);
  await cluster.pass(300);
  cluster.topics.set("t", { leaders: [1, -1] });
  await cluster.pass(300);
  cluster.topics.set("t", { leaders: [1, 1] });
  await cluster.pass(300);
  assert.deepEqual([outcomes, cluster.warnings], [["a at 0"], []]);
});

for (const allowAutoTopicCreation of [true, false]) {
  test(`a write waits until its deleted topic exists again: allowAutoTopicCreation ${allowAutoTopicCreation}`, async () => {
    const { cluster, client, write, outcomes } = await start({ allowAutoTopicCreation });
    const metadata = cluster.scripts.get(apis.Metadata.key)!;
    const creatable = new Set<string | null>();
    const errorCode = codeOf("UNKNOWN_TOPIC_OR_PARTITION");
    cluster.on(
      apis.Metadata,
      script(decodeMetadataRequest, encodeMetadataResponse, (request) => {
        if (request.allowAutoTopicCreation) creatable.add(request.topics![0]!.name);
        return {
          brokers: [{ nodeId: 1, host: "broker1", port: 9092 }],
          clusterId: "scripted",
          topics: [{ name: "t", errorCode, partitions: [] }],
        };
      }),
    );
    await cluster.run(client.updates.update(["t"]));
    write("a");
    await cluster.pass(500);
    assert.deepEqual([...creatable], allowAutoTopicCreation ? ["t"] : []);
    cluster.on(apis.Metadata, metadata);
    await cluster.pass(200);
    assert.deepEqual(outcomes, ["a at 0"]);
  });
}

test("the metadata is refreshed every metadata.max.age.ms, until the producer is closed", async () => {
  const [cluster] = await startLeaders();
  const client = cluster.client({ metadataMaxAgeMs: 1_000 });
  const producer = new PartitionProducer(client, { allowAutoTopicCreation: false });
  await cluster.pass(2_500);
  assert.equal(cluster.countOf(apis.Metadata), 3);
  await cluster.run(producer.close(new Error("closed")));
  await cluster.pass(2_500);
  assert.equal(cluster.countOf(apis.Metadata), 3);
});

test("giveUp fails the queued writes, and waits for those in flight without retrying them", async () => {
  const options = { maxInFlightRequestsPerConnection: 1 };
  const { cluster, leaders, producer, write, outcomes } = await start(options);
  leaders.errors.push("NOT_ENOUGH_REPLICAS");
  leaders.delayMs = 100;
  write("a");
  await cluster.pass(10);
  write("b");
  await cluster.run(producer.abort(new Error("abandoned")));
  assert.deepEqual(outcomes, ["b abandoned", "a NOT_ENOUGH_REPLICAS"]);
});

test("close fails all pending writes, sends nothing more and closes its own connection only", async () => {
  const { cluster, leaders, client, producer, write, outcomes } = await start();
  const other = new PartitionProducer(client, { allowAutoTopicCreation: false });
  leaders.errors.push("silent");
  write("a");
  await cluster.pass(10);
  const written = new Promise((resolve, failed) => {
    const records = [{ key: null, value: Buffer.from("other"), timestamp: 0 }];
    other.write({ topic: "t", partition: 1 }, records, writeSettings, { written: resolve, failed });
  });
  await cluster.run(written);
  write("b", 1);
  await cluster.run(producer.close(new Error("closed")));
  await cluster.pass(1_000);
  assert.deepEqual(outcomes, ["a closed", "b closed"]);
  assert.deepEqual(leaders.values, ["a", "other"]);
  assert.equal(cluster.closedCount, 1);
});

test("a partition beyond the topic's count is reported as unknown, not as leaderless", async () => {
  const { cluster, write, outcomes } = await start({ countsUnreachable: true, retries: 0 });
  write("a", 2);
  await cluster.pass(1);
  assert.deepEqual(outcomes, ["a UNKNOWN_TOPIC_OR_PARTITION"]);
});
