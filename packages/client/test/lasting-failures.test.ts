import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import { silentLogger } from "@naru/runtime";
import { startCluster, type Cluster, type ClusterOptions } from "@naru/testing";

const fromStart = { topics: ["t"], autoOffsetReset: "earliest" } as const;

/** Runs a program on a cluster with a topic "t", and returns the client's warnings. */
async function warningsOf(
  options: ClusterOptions,
  program: (kafka: Kafka, cluster: Cluster) => Promise<unknown>,
): Promise<string[]> {
  await using cluster = await startCluster({ brokers: 1, ...options, time: "virtual" });
  await cluster.createTopic("t");
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (line: string) => void warnings.push(line) };

  await cluster.run(async () => {
    const { bootstrapServers } = cluster;
    await using kafka = new Kafka({
      bootstrapServers,
      runtime: cluster.runtime("app"),
      logger,
      metadataMaxAgeMs: 5_000,
    });
    await program(kafka, cluster);
  });
  return warnings;
}

test("a consumer logs why a single broker has no group coordinator", async () => {
  const config = { "offsets.topic.replication.factor": 3 };

  const warnings = await warningsOf({ config }, (kafka) =>
    kafka.consumer({ ...fromStart, groupId: "g" }).poll({ timeoutMs: 15_000 }),
  );

  assert.equal(warnings.length, 1);
  assert.match(warnings[0]!, /COORDINATOR_NOT_AVAILABLE.*offsets\.topic\.replication\.factor/);
});

test("a lasting auto-commit failure and its recovery are logged once", async () => {
  const warnings = await warningsOf({}, async (kafka, cluster) => {
    cluster.failNext({ api: "OffsetCommit", error: "TOPIC_AUTHORIZATION_FAILED", times: 5 });
    await kafka.consumer({ ...fromStart, groupId: "g" }).poll({ timeoutMs: 35_000 });
  });

  assert.match(warnings.join("\n"), /^.*auto-commit.*TOPIC_AUTHORIZATION_FAILED.*\n.*recovered\.$/);
});

test("a failing lookup of the starting offsets is logged long before the API timeout", async () => {
  const warnings = await warningsOf({}, async (kafka, cluster) => {
    cluster.failNext({ api: "ListOffsets", error: "OFFSET_NOT_AVAILABLE", times: 50 });
    await kafka.consumer(fromStart).poll({ timeoutMs: 45_000 });
  });

  assert.match(warnings.join("\n"), /^.*OFFSET_NOT_AVAILABLE.*\n.*recovered\.$/);
});

test("a consumer without a group keeps its position after a metadata error", async () => {
  const warnings = await warningsOf({}, async (kafka, cluster) => {
    await cluster.send({ topic: "t", value: "v" });
    const consumer = kafka.consumer(fromStart);
    assert.equal((await consumer.poll()).length, 1);

    const fault = cluster.failNext({ api: "Metadata", error: "UNKNOWN_SERVER_ERROR" });
    assert.deepEqual(await consumer.poll({ timeoutMs: 10_000 }), []);
    assert.equal(fault.count, 1);
  });

  assert.deepEqual(warnings, []);
});

for (const kind of ["consumer", "shareConsumer"] as const) {
  test(`a ${kind} logs offline partitions once, and their recovery`, slow, async () => {
    const config = {
      "offsets.topic.num.partitions": 1,
      "share.coordinator.state.topic.num.partitions": 1,
    };

    const warnings = await warningsOf({ brokers: 3, config }, async (kafka, cluster) => {
      await kafka.admin().createTopic({ name: "u", numPartitions: 9, replicationFactor: 1 });
      const consumer = kafka[kind]({ groupId: "g", topics: ["u"] });
      await consumer.poll({ timeoutMs: 3_000 });
      await cluster.brokers[2]!.stop();
      await consumer.poll({ timeoutMs: 15_000 });
      await cluster.brokers[2]!.start();
      await consumer.poll({ timeoutMs: 5_000 });
    });

    assert.equal(
      warnings.filter((line) => line.includes("no leader")).length,
      1,
      warnings.join("\n"),
    );
    assert.match(warnings.at(-1)!, /recovered\.$/);
  });
}
