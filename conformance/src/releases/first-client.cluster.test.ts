// Tests the deprecated client classes as programs written for the first release use them.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { parseProperties, startBroker } from "@naru/broker";
import {
  Admin,
  Cluster,
  GroupMembership,
  PartitionReader,
  Producer,
  scramMechanisms,
} from "@naru/client";
import type { FetchedRecord } from "@naru/client";
import { ConfigError } from "@naru/protocol";
import { memoryRuntime, nodeRuntime } from "@naru/runtime/node";

const broker = await startBroker({
  dataDir: "/data",
  runtime: memoryRuntime(),
  config: { "group.initial.rebalance.delay.ms": 0, "offsets.topic.num.partitions": 1 },
});
const cluster = new Cluster({ runtime: nodeRuntime(), bootstrapServers: broker.bootstrapServers });
const admin = new Admin(cluster);
after(async () => {
  cluster.close();
  await broker[Symbol.asyncDispose]();
});

const text = (bytes: Uint8Array | null) => (bytes === null ? null : Buffer.from(bytes).toString());

async function read(reader: PartitionReader, count: number) {
  const records: FetchedRecord[] = [];
  while (records.length < count) records.push(...(await reader.poll()));
  return records;
}

test("Admin creates, grows, configures and deletes topics, and returns outcomes", async () => {
  await admin.createTopic({ name: "a", partitionCount: 2 });
  await assert.rejects(admin.createTopic({ name: "a" }), { code: "TOPIC_ALREADY_EXISTS" });
  const outcomes = await admin.createTopics([{ name: "a" }, { name: "b" }], { validateOnly: true });
  assert.deepEqual(
    outcomes.map(({ error }) => error),
    ["TOPIC_ALREADY_EXISTS", "NONE"],
  );
  await admin.createPartitions({ name: "a", count: 3 });
  const [a, b] = await admin.describeTopics(["a", "b"]);
  assert.deepEqual([a?.partitions.length, b?.error], [3, "UNKNOWN_TOPIC_OR_PARTITION"]);
  const resource = { type: "topic", name: "a" } as const;
  await admin.alterConfigs(resource, [{ key: "retention.ms", operation: "set", value: "5000" }]);
  const [described] = await admin.describeConfigs([resource]);
  assert.equal(described?.configs.find(({ name }) => name === "retention.ms")?.value, "5000");
  const bad = await admin.alterConfigsOf(resource, [{ key: "no", operation: "set", value: "1" }]);
  assert.equal(bad.error, "INVALID_CONFIG");
  await admin.deleteTopic("a");
  await assert.rejects(admin.deleteTopic("a"), { code: "UNKNOWN_TOPIC_OR_PARTITION" });
});

test("Admin creates topics from partitionCount or assignments", async () => {
  await admin.createTopics([
    { name: "counted", partitionCount: 2 },
    { name: "assigned", assignments: [[broker.nodeId], [broker.nodeId], [broker.nodeId]] },
  ]);
  const topics = await admin.describeTopics(["counted", "assigned"]);
  assert.deepEqual(
    topics.map(({ partitions }) => partitions.length),
    [2, 3],
  );
});

test("Admin accepts quotas as maps, and SCRAM credentials that are already salted", async () => {
  const entity = new Map([["user", "ann"]]);
  const values = new Map([["producer_byte_rate", 1_000]]);
  await admin.alterClientQuotas(entity, values);
  const quotas = await admin.describeClientQuotas([{ entityType: "user", name: undefined }]);
  assert.deepEqual(quotas, [{ entity, values }]);
  const info = { mechanism: "SCRAM-SHA-256", iterations: 4_096 } as const;
  const secret = { salt: new Uint8Array(16).fill(1), saltedPassword: new Uint8Array(32).fill(2) };
  await admin.alterScramCredentials("ann", { upsertions: [{ ...info, ...secret }], deletions: [] });
  const [ann] = await admin.describeScramCredentials(null);
  assert.deepEqual([ann?.name, ann?.credentials], ["ann", [info]]);
  assert.equal(scramMechanisms["SCRAM-SHA-512"], 2);
});

test("PartitionReader reads what Producer sent, with headers as objects", async () => {
  await admin.createTopic({ name: "records", partitionCount: 1 });
  const where = { topic: "records", partition: 0 };
  const options = { compressionType: "gzip", compressionLevel: 1, metadataMaxAgeMs: 1 } as const;
  await using producer = new Producer(cluster, { ...options, maxInFlightRequestsPerConnection: 9 });
  const headers = [
    { key: "h", value: "1" },
    { key: "h", value: null },
  ];
  const sent = await producer.send({ ...where, key: "k", value: "v", headers, timestamp: 7 });
  assert.deepEqual({ ...sent }, { ...where, offset: 0, timestamp: 7 });
  await producer.send({ topic: "records", value: null });

  const reader = new PartitionReader(cluster, [{ ...where, offset: 0 }], { maxPollRecords: 1 });
  assert.equal(reader.highWatermark(where), -1);
  const [first, ...others] = await read(reader, 1);
  assert.deepEqual(
    [text(first!.key), text(first!.value), first!.timestamp, others],
    ["k", "v", 7, []],
  );
  assert.deepEqual(
    first!.headers.map(({ key, value }) => ({ key, value: text(value) })),
    headers,
  );
  assert.deepEqual([reader.position(where), reader.highWatermark(where)], [1, 2]);
  assert.equal((await read(reader, 1))[0]?.value, null);
  assert.deepEqual(await reader.poll({ timeoutMs: 10 }), []);
  reader.seek(where, 0);
  assert.equal((await read(reader, 1))[0]?.offset, 0);
  reader.seek(where, 99);
  await assert.rejects(read(reader, 1), { code: "OFFSET_OUT_OF_RANGE" });
  reader.close();
  await assert.rejects(reader.poll(), { name: "ClosedError" });
});

test("PartitionReader throws for a topic that does not exist", async () => {
  const reader = new PartitionReader(cluster, [{ topic: "missing", partition: 0, offset: 0 }]);
  await assert.rejects(read(reader, 1), { code: "UNKNOWN_TOPIC_OR_PARTITION" });
  reader.close();
});

test("GroupMembership assigns partitions by range, commits offsets and leaves the group", async () => {
  await admin.createTopic({ name: "shared", partitionCount: 3 });
  const options = { groupId: "g", topics: ["shared"] };
  const [one, two] = [new GroupMembership(cluster, options), new GroupMembership(cluster, options)];
  assert.deepEqual(
    (await one.join()).map(({ partitions }) => partitions),
    [[0, 1, 2]],
  );
  assert.equal(await one.commit([{ topic: "shared", partition: 1, offset: 4 }]), true);
  const joining = two.join();
  while (await one.heartbeat());
  const assigned = (await Promise.all([one.join(), joining])).flat();
  assert.deepEqual(assigned.map(({ partitions }) => partitions.join()).toSorted(), ["0,1", "2"]);
  await Promise.all([one.leave(), two.leave()]);
  assert.equal((await admin.describeGroups(["g"]))[0]?.state, "Empty");
  assert.equal((await admin.listGroupOffsets("g"))[0]?.offset, 4);
});

test("invalid options throw the ConfigError of @naru/protocol", () => {
  assert.throws(() => new Producer(cluster, { lingerMs: -1 }), ConfigError);
});

test("parseProperties is exported by the broker", () => {
  assert.deepEqual(
    parseProperties("a = 1").map(({ key, value }) => [key, value]),
    [["a", "1"]],
  );
});
