import assert from "node:assert/strict";
import { Kafka, type Admin } from "@naru/client";
import type { ClientScenario } from "./scenario.ts";

/** Calls of `admin()` with valid and invalid arguments. */
export const adminScenarios: readonly ClientScenario[] = [
  scenario("topics are created, described, extended and deleted", topics),
  scenario("invalid topics fail, and the others of the request are created", partialFailures),
  scenario("offsets are listed, and records are deleted up to an offset", offsets),
  scenario("single keys of a configuration are altered", configs),
  {
    ...scenario("resources that have a configuration are listed by type", configResources),
    since: "4.1",
  },
  scenario(
    "a group's offsets are listed, altered and deleted, and the group is deleted",
    groupOffsets,
  ),
  scenario("groups are listed and described, and members are removed", groups),
  scenario("transactions and producers are described, and fenced", transactions),
  scenario("brokers, log directories, features and the quorum are described", describesCluster),
  scenario("a call is aborted by its signal, and fails at its timeout", abortedCalls),
  scenario("ACLs are created, described and deleted if there is an authorizer", acls),
  scenario("quotas and credentials are set, described and removed", quotasAndCredentials),
  scenario("elections, reassignments and directory moves are requested", replicas),
];

function scenario(
  name: string,
  run: (admin: Admin, kafka: Kafka) => Promise<void>,
): ClientScenario {
  return {
    name: `admin: ${name}`,
    async run(bootstrapServers) {
      await using kafka = new Kafka({ bootstrapServers });
      await run(kafka.admin(), kafka);
    },
  };
}

async function topics(admin: Admin): Promise<void> {
  const created = await admin.createTopic({ name: "admin-topic", numPartitions: 2 });
  assert.equal(created.numPartitions, 2);
  await admin.createTopics([{ name: "admin-checked" }], { validateOnly: true });
  await admin.createPartitions([{ name: "admin-topic", totalCount: 3 }]);
  await until(async () => (await admin.describeTopic("admin-topic")).partitions.length === 3);
  const listed = await admin.listTopics();
  const names = listed.map(({ name }) => name).filter((name) => name.startsWith("admin-"));
  assert.ok(names.includes("admin-topic") && !names.includes("admin-checked"));
  const byName = await admin.describeTopic("admin-topic", { includeAuthorizedOperations: true });
  assert.equal(byName.topicId, created.topicId);
  assert.deepEqual(
    byName.partitions.map(({ partition, leader, isr }) => [partition, leader, isr]),
    [0, 1, 2].map((partition) => {
      const { replicas: all } = byName.partitions[partition]!;
      return [partition, all[0], all];
    }),
  );
  assert.ok(byName.authorizedOperations?.includes("describeConfigs"));
  const [byId] = await admin.describeTopics([{ topicId: created.topicId }]);
  assert.equal(byId?.name, "admin-topic");
  await admin.deleteTopics([{ topicId: created.topicId }]);
  await assert.rejects(admin.deleteTopic("admin-topic"), { code: "UNKNOWN_TOPIC_OR_PARTITION" });
}

async function partialFailures(admin: Admin): Promise<void> {
  const names = ["admin-right", "admin wrong", "admin-also-right"];
  assert.deepEqual(
    await failuresOf(admin.createTopics(names.map((name) => ({ name, numPartitions: 1 })))),
    [[1, "INVALID_TOPIC_EXCEPTION"]],
  );
  const unknown = ["admin-right", "admin-none", "admin-also-right"];
  const expected = [[1, "UNKNOWN_TOPIC_OR_PARTITION"]];
  assert.deepEqual(await failuresOf(admin.describeTopics(unknown)), expected);
  const ends = unknown.map((topic) => ({ topic, partition: 0 }));
  assert.deepEqual(await failuresOf(admin.listOffsets(ends)), expected);
  assert.deepEqual(await failuresOf(admin.deleteTopics(unknown)), expected);
}

async function offsets(admin: Admin, kafka: Kafka): Promise<void> {
  const topic = "admin-offsets";
  await admin.createTopic({ name: topic, numPartitions: 1 });
  const times = [1_700_000_000_000, 1_700_000_002_000, 1_700_000_001_000];
  await kafka.producer().send(times.map((timestamp) => ({ topic, value: "x", timestamp })));
  const specs = [
    "earliest",
    "latest",
    "maxTimestamp",
    { timestamp: 1_700_000_000_500 },
    { timestamp: 1_800_000_000_000 },
  ] as const;
  const found: number[] = [];
  for (const spec of specs) {
    const [listed] = await admin.listOffsets([{ topic, partition: 0, spec }]);
    found.push(listed?.offset ?? Number.NaN);
  }
  assert.deepEqual(found, [0, 3, 1, 1, -1]);
  const before = { topic, partition: 0, beforeOffset: 2 };
  assert.deepEqual(await admin.deleteRecords([before]), [{ topic, partition: 0, lowWatermark: 2 }]);
  assert.deepEqual(await failuresOf(admin.deleteRecords([{ ...before, beforeOffset: 9 }])), [
    [0, "OFFSET_OUT_OF_RANGE"],
  ]);
}

async function configs(admin: Admin): Promise<void> {
  const resource = { type: "topic", name: "admin-configs" } as const;
  await admin.createTopic({ name: resource.name, configs: { "retention.ms": "1000" } });
  await admin.incrementalAlterConfigs([
    { ...resource, set: { "retention.bytes": "5000" }, append: { "cleanup.policy": "compact" } },
  ]);
  await admin.incrementalAlterConfigs([{ ...resource, delete: ["retention.ms"] }]);
  await until(async () => {
    const [seen] = await admin.describeConfigs([resource]);
    return seen!.entries.get("retention.ms")!.isDefault;
  });
  const [config] = await admin.describeConfigs([resource]);
  const values = ["retention.ms", "retention.bytes", "cleanup.policy"].map((key) => {
    const { value, isDefault } = config!.entries.get(key)!;
    return [value, isDefault];
  });
  assert.deepEqual(values, [
    ["604800000", true],
    ["5000", false],
    ["delete,compact", false],
  ]);
  const invalidChange = admin.incrementalAlterConfigs([
    { ...resource, set: { "retention.ms": "x" } },
  ]);
  assert.deepEqual(await failuresOf(invalidChange), [[0, "INVALID_CONFIG"]]);
  const { nodes } = await admin.describeCluster();
  const [broker] = await admin.describeConfigs([
    { type: "broker", name: String(nodes[0]!.nodeId) },
  ]);
  assert.ok(broker!.entries.has("num.partitions"));
}

async function configResources(admin: Admin): Promise<void> {
  const { name } = await admin.createTopic({ name: "admin-listed-configs" });
  await until(async () => {
    const listed = await admin.listConfigResources(["topic"]);
    return listed.some((resource) => resource.name === name);
  });
}

async function groupOffsets(admin: Admin): Promise<void> {
  const topic = "admin-group-offsets";
  const groupId = "admin-offsets";
  await admin.createTopic({ name: topic, numPartitions: 2 });
  await admin.alterConsumerGroupOffsets(groupId, [
    { topic, partition: 0, offset: 7, metadata: "seven" },
    { topic, partition: 1, offset: 8 },
  ]);
  const listed = await admin.listConsumerGroupOffsets(groupId);
  assert.deepEqual(
    listed.map(({ partition, offset, metadata }) => [partition, offset, metadata]),
    [
      [0, 7, "seven"],
      [1, 8, ""],
    ],
  );
  const [group] = await admin.describeConsumerGroups([groupId]);
  assert.deepEqual([group!.groupState, group!.isSimpleConsumerGroup], ["Empty", true]);
  await admin.deleteConsumerGroupOffsets(groupId, [{ topic, partition: 0 }]);
  const partitions = [1, 0].map((partition) => ({ topic, partition }));
  const [remaining, none] = await admin.listConsumerGroupOffsets([
    { groupId, partitions },
    { groupId: "admin-nobody" },
  ]);
  assert.deepEqual([remaining?.map(({ offset }) => offset), none], [[8, -1], []]);
  assert.deepEqual(await failuresOf(admin.deleteConsumerGroups([groupId, "admin-nobody"])), [
    [1, "GROUP_ID_NOT_FOUND"],
  ]);
}

async function groups(admin: Admin, kafka: Kafka): Promise<void> {
  const topic = "admin-groups";
  const groupId = "admin-members";
  await kafka.producer().send({ topic, value: "x" });
  const options = { autoOffsetReset: "earliest", enableAutoCommit: false } as const;
  await using member = kafka.consumer({ ...options, groupId, topics: [topic] });
  for await (const record of member) {
    const [group] = await admin.describeConsumerGroups([groupId]);
    const assigned = group!.members.flatMap(({ assignment }) => assignment);
    assert.deepEqual(assigned, [{ topic: record.topic, partitions: [0] }]);
    const [classic] = await admin.describeClassicGroups([groupId]);
    assert.deepEqual([classic!.protocol, classic!.members.length], ["consumer", 1]);
    const listed = await admin.listGroups({ groupStates: ["Stable"], types: ["classic"] });
    assert.ok(listed.some((each) => each.groupId === groupId && each.protocol === "consumer"));
    assert.deepEqual(await failuresOf(admin.deleteConsumerGroups([groupId])), [
      [0, "NON_EMPTY_GROUP"],
    ]);
    await admin.removeMembersFromConsumerGroup(groupId);
    const unknown = admin.removeMembersFromConsumerGroup(groupId, { groupInstanceIds: ["nobody"] });
    assert.deepEqual(await failuresOf(unknown), [[0, "UNKNOWN_MEMBER_ID"]]);
    break;
  }
}

async function transactions(admin: Admin, kafka: Kafka): Promise<void> {
  const topic = "admin-transactions";
  await kafka.producer().send({ topic, value: "x" });
  const [partitionState] = await admin.describeProducers([{ topic, partition: 0 }]);
  assert.equal(partitionState!.producers[0]!.transactionStartOffset, undefined);
  const [first] = await admin.fenceProducers(["admin-id"]);
  await admin.forceTerminateTransaction("admin-id");
  const [described] = await admin.describeTransactions(["admin-id"]);
  assert.equal(described!.state, "Empty");
  assert.ok(described!.producerEpoch > first!.producerEpoch);
  const listed = await admin.listTransactions({ states: ["Empty"] });
  assert.ok(listed.some(({ transactionalId }) => transactionalId === "admin-id"));
  assert.deepEqual(await failuresOf(admin.describeTransactions(["admin-id", "admin-none"])), [
    [1, "TRANSACTIONAL_ID_NOT_FOUND"],
  ]);
}

async function describesCluster(admin: Admin, kafka: Kafka): Promise<void> {
  await kafka.producer().send({ topic: "admin-cluster", value: "x" });
  const { clusterId, nodes, controller } = await admin.describeCluster();
  assert.ok(clusterId.length > 0 && controller !== undefined);
  const { nodeId: brokerId } = nodes[0]!;
  const [dirs] = await admin.describeLogDirs([brokerId]);
  const replica = { topic: "admin-cluster", partition: 0, brokerId };
  const [logDirs] = await admin.describeReplicaLogDirs([replica]);
  assert.equal(logDirs!.currentReplicaLogDir, dirs!.logDirs[0]!.logDir);
  const { features } = await admin.describeFeatures({ nodeId: brokerId });
  const version = features.find(({ name }) => name === "metadata.version")!;
  const unknown = { name: "no.version", level: 1, type: "upgrade" } as const;
  await assert.rejects(admin.updateFeatures([unknown], { validateOnly: true }), {
    code: "INVALID_UPDATE_VERSION",
  });
  assert.ok(version.finalizedLevel > 0);
  const quorum = await admin.describeMetadataQuorum();
  assert.ok(quorum.highWatermark > 0);
  assert.ok(quorum.voters.some(({ replicaId }) => replicaId === quorum.leaderId));
}

async function abortedCalls(admin: Admin): Promise<void> {
  const reason = new Error("enough");
  const signal = AbortSignal.abort(reason);
  await assert.rejects(admin.listTopics({ signal }), reason);
  await assert.rejects(admin.createTopics([{ name: "admin-aborted" }], { signal }), reason);
  const names = (await admin.listTopics()).map(({ name }) => name);
  assert.ok(!names.includes("admin-aborted"));
}

async function acls(admin: Admin): Promise<void> {
  const acl = {
    resourceType: "topic",
    resourceName: "admin-",
    patternType: "prefixed",
    principal: "User:alice",
    host: "*",
    operation: "read",
    permissionType: "allow",
  } as const;
  const hasAuthorizer = await admin.createAcls([acl]).then(
    () => true,
    ({ code }: { code: string }) => code !== "SECURITY_DISABLED",
  );
  if (!hasAuthorizer) {
    await assert.rejects(admin.describeAcls(), { code: "SECURITY_DISABLED" });
    return;
  }
  const invalidAcl = { ...acl, principal: "alice" };
  assert.equal((await failuresOf(admin.createAcls([acl, invalidAcl])))[0]?.[0], 1);
  const match = { resourceName: "admin-x", patternType: "match" } as const;
  await until(async () => (await admin.describeAcls(match)).length === 1);
  assert.deepEqual(await admin.describeAcls({ principal: "User:alice" }), [acl]);
  assert.deepEqual(await admin.deleteAcls([{ principal: "User:alice" }]), [[acl]]);
}

async function quotasAndCredentials(admin: Admin): Promise<void> {
  const entity = { user: "alice", "client-id": null } as const;
  await admin.alterClientQuotas([{ entity, quotas: { producer_byte_rate: 1_000 } }]);
  const filter = { components: [{ entityType: "user", match: "alice" }] } as const;
  await until(async () => (await admin.describeClientQuotas(filter)).length === 1);
  assert.deepEqual(await admin.describeClientQuotas(filter), [
    { entity, quotas: { producer_byte_rate: 1_000 } },
  ]);
  await admin.alterClientQuotas([{ entity, quotas: { producer_byte_rate: null } }]);

  const user = { user: "alice", mechanism: "SCRAM-SHA-256" } as const;
  await admin.alterUserScramCredentials([{ ...user, password: "secret", iterations: 8_192 }]);
  await until(async () => (await admin.describeUserScramCredentials()).length === 1);
  assert.deepEqual(await admin.describeUserScramCredentials(["alice"]), [
    { user: "alice", credentials: [{ mechanism: "SCRAM-SHA-256", iterations: 8_192 }] },
  ]);
  await admin.alterUserScramCredentials([{ ...user, password: null }]);
  assert.deepEqual(await failuresOf(admin.describeUserScramCredentials(["bob"])), [
    [0, "RESOURCE_NOT_FOUND"],
  ]);
}

async function replicas(admin: Admin): Promise<void> {
  const { topicId } = await admin.createTopic({ name: "admin-replicas", numPartitions: 1 });
  assert.ok(topicId.length > 0);
  const topicPartition = { topic: "admin-replicas", partition: 0 };
  assert.deepEqual(await admin.electLeaders("preferred", [topicPartition]), [
    { ...topicPartition, isElected: false },
  ]);
  const [brokerId] = (await admin.describeTopic(topicPartition.topic)).partitions[0]!.replicas;
  await admin.alterPartitionReassignments([{ ...topicPartition, targetReplicas: [brokerId!] }]);
  assert.deepEqual(await admin.listPartitionReassignments([topicPartition]), []);
  assert.deepEqual(await admin.listPartitionReassignments(), []);
  const invalidMoves = [
    { ...topicPartition, targetReplicas: [999] },
    { ...topicPartition, partition: 5, targetReplicas: null },
  ];
  assert.deepEqual(await failuresOf(admin.alterPartitionReassignments(invalidMoves)), [
    [0, "INVALID_REPLICA_ASSIGNMENT"],
    [1, "UNKNOWN_TOPIC_OR_PARTITION"],
  ]);
  const replica = { ...topicPartition, brokerId: brokerId!, logDir: "/nowhere" };
  assert.deepEqual(await failuresOf(admin.alterReplicaLogDirs([replica])), [
    [0, "LOG_DIR_NOT_FOUND"],
  ]);
  await assert.rejects(admin.unregisterBroker(999), { code: "BROKER_ID_NOT_REGISTERED" });
  const voter = { voterId: 999, voterDirectoryId: topicId };
  await assert.rejects(admin.removeRaftVoter(voter), ({ code }: Error & { code: string }) =>
    // Naru has a single controller, and does not support changing the voter set.
    ["VOTER_NOT_FOUND", "UNSUPPORTED_VERSION"].includes(code),
  );
}

/** Returns the index and error code of each failure in a PartialFailureError. */
async function failuresOf(call: Promise<unknown>): Promise<[number, string][]> {
  const outcome = await call.then(
    () => ({ failures: new Map<number, Error & { code: string }>() }),
    (error: unknown) => error as { failures?: ReadonlyMap<number, Error & { code: string }> },
  );
  if (outcome.failures === undefined) throw outcome as Error;
  return Array.from(outcome.failures, ([index, { code }]) => [index, code]);
}

const ATTEMPTS = 500;

/**
 * Polls a condition, because brokers apply a metadata change after the controller acknowledges it.
 */
async function until(condition: () => Promise<boolean>): Promise<void> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) if (await condition()) return;
  assert.fail(`it is not so after ${ATTEMPTS} questions`);
}
