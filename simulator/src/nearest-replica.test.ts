// Tests fetching from followers (KIP-392) with raw requests. Broker 1 is the leader, and the racks
// are a, b and c.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { openConnection } from "@naru/connection";
import { slow } from "@naru/harness/test-size";
import { apis, batchesIn, errorByCode } from "@naru/protocol";
import { fetchCall } from "@naru/protocol/messages/fetch";
import { silentLogger } from "@naru/runtime";
import { startCluster, type Cluster } from "@naru/testing";

const WAIT_MS = 5_000;
const config = {
  "replica.selector.class": "org.apache.kafka.common.replica.RackAwareReplicaSelector",
  // Longer than the consumer's wait, so the tests fail unless the leader propagates a new high
  // watermark immediately.
  "replica.fetch.wait.max.ms": 2 * WAIT_MS,
};

async function withOneRecord(
  play: (cluster: Cluster, kafka: Kafka) => Promise<void>,
): Promise<void> {
  await using cluster = await startCluster({ time: "virtual", racks: ["a", "b", "c"], config });
  await cluster.createTopic("orders", { replicasAssignments: [[1, 2, 3]] });
  await cluster.run(async () => {
    await using kafka = new Kafka({
      bootstrapServers: cluster.bootstrapServers,
      runtime: cluster.runtime("shop"),
      logger: silentLogger,
    });
    await kafka.producer().send({ topic: "orders", value: "book" });
    await play(cluster, kafka);
  });
}

/** Sends one Fetch and summarizes the response. Returns "waited" if it took the full wait time. */
async function fetchFrom(
  cluster: Cluster,
  nodeId: number,
  { rackId = "b", fetchOffset = 0, version = 12 } = {},
): Promise<string> {
  const runtime = cluster.runtime("shop");
  const [host = "", port] = cluster.clientSettings().brokers[nodeId - 1]!.split(":");
  const options = {
    runtime,
    clientId: "test",
    connectTimeoutMs: WAIT_MS,
    requestTimeoutMs: 2 * WAIT_MS,
  };
  const connection = await openConnection({ host, port: Number(port) }, options);
  const call = {
    ...fetchCall,
    api: { ...apis.Fetch, maxVersion: version, maxStableVersion: version },
  };
  const topics = [
    { topic: "orders", partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 1_000 }] },
  ];
  const startMs = runtime.clock.monotonicMs();
  const { responses } = await connection.request(call, {
    maxWaitMs: WAIT_MS,
    minBytes: 1,
    rackId,
    topics,
  });
  connection.close();
  const { errorCode, preferredReadReplica, records } = responses[0]!.partitions[0]!;
  if (runtime.clock.monotonicMs() - startMs >= WAIT_MS) return "waited";
  if (errorCode !== 0) return errorByCode(errorCode);
  if (preferredReadReplica >= 0) return `go to ${preferredReadReplica}`;
  return `offsets ${Array.from(batchesIn(records!), ({ baseOffset }) => baseOffset).join()}`;
}

test(
  "the leader redirects a consumer to its rack at once (KAFKA-13767), and a follower never does (KAFKA-13778)",
  slow,
  () =>
    withOneRecord(async (cluster) => {
      assert.equal(await fetchFrom(cluster, 1), "go to 2");
      assert.equal(await fetchFrom(cluster, 3), "offsets 0");
      for (const rackId of ["a", "elsewhere", ""])
        assert.equal(await fetchFrom(cluster, 1, { rackId }), "offsets 0");
    }),
);

test("a follower completes a waiting fetch as soon as the high watermark advances", () =>
  withOneRecord(async (cluster, kafka) => {
    const waiting = fetchFrom(cluster, 2, { fetchOffset: 1 });
    await kafka.producer({ lingerMs: 100 }).send({ topic: "orders", value: "pen" });
    assert.equal(await waiting, "offsets 1");
  }));

test("a follower returns nothing above the high watermark, and rejects invalid offsets and old versions", () =>
  withOneRecord(async (cluster, kafka) => {
    cluster.disconnect([3], [1]);
    await kafka
      .producer({ acks: 1, enableIdempotence: false })
      .send({ topic: "orders", value: "pen" });
    assert.equal(await fetchFrom(cluster, 2, { fetchOffset: 1 }), "waited");
    assert.equal(await fetchFrom(cluster, 2, { fetchOffset: 2 }), "waited");
    assert.equal(await fetchFrom(cluster, 2, { fetchOffset: 3 }), "OFFSET_OUT_OF_RANGE");
    assert.equal(await fetchFrom(cluster, 1, { fetchOffset: 3 }), "OFFSET_OUT_OF_RANGE");
    assert.equal(await fetchFrom(cluster, 2, { version: 10 }), "NOT_LEADER_OR_FOLLOWER");
  }));

test("an out-of-sync follower rejects consumers, and the leader stops redirecting to it (KAFKA-14372)", () =>
  withOneRecord(async (cluster, kafka) => {
    cluster.disconnect([2], [1]);
    await kafka.producer().send({ topic: "orders", value: "pen" });
    assert.equal(await fetchFrom(cluster, 2, { fetchOffset: 1 }), "NOT_LEADER_OR_FOLLOWER");
    assert.equal(await fetchFrom(cluster, 1, { fetchOffset: 1 }), "offsets 1");
  }));

test("an unsupported replica.selector.class is rejected with the name of the supported one", async () => {
  await assert.rejects(
    startBroker({ config: { "replica.selector.class": "com.example.Nearest" } }),
    /RackAwareReplicaSelector/,
  );
});

test("a consumer refreshes its metadata when it is redirected to an unknown broker", slow, () =>
  withOneRecord(async (cluster, writer) => {
    await cluster.brokers[1]!.stop();
    await using kafka = new Kafka({
      bootstrapServers: "broker-1:9092",
      runtime: cluster.runtime("reader"),
      logger: silentLogger,
    });
    const consumer = kafka.consumer({
      topics: ["orders"],
      autoOffsetReset: "earliest",
      clientRack: "b",
    });
    const records = consumer[Symbol.asyncIterator]();
    await records.next();
    await cluster.heal();
    await cluster.until((state) => state.topic("orders").isInSync);
    await cluster.advance(1_000);
    await writer.producer().send({ topic: "orders", value: "pen" });
    const next = await Promise.race([records.next(), cluster.advance(WAIT_MS)]);
    consumer.stop();
    await records.return?.();
    assert.equal(next?.done, false);
  }),
);
