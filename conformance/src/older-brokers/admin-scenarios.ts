import assert from "node:assert/strict";
import { eventually, partitionsOf, type Scenario, type ScenarioContext } from "./scenario.ts";

/** Scenarios of the admin client. */
export const adminScenarios: readonly Scenario[] = [
  { feature: "topics", since: "2.1", run: topics },
  { feature: "groups and their offsets", since: "2.1", run: groups },
  { feature: "describing brokers", since: "2.1", run: brokers },
  { feature: "`electLeaders`", since: "2.2", run: electLeaders },
  { feature: "`incrementalAlterConfigs`", since: "2.3", run: alterConfigs },
  { feature: "reassignments", since: "2.4", run: reassignments },
  { feature: "`deleteConsumerGroupOffsets`", since: "2.4", run: deleteOffsets },
  { feature: "client quotas", since: "2.6", run: quotas },
  { feature: "SCRAM credentials", since: "2.7", run: scramCredentials },
  { feature: "`describeProducers`", since: "2.8", run: describeProducers },
  { feature: "`listTransactions`", since: "3.0", run: listTransactions },
  { feature: "`maxTimestamp` offsets", since: "3.0", run: maxTimestamp },
  { feature: "`listConfigResources`", since: "4.1", run: listConfigResources },
];

async function topics(context: ScenarioContext): Promise<void> {
  const { admin } = context;
  const name = await context.seed();
  const [deleted] = await admin.deleteRecords([{ topic: name, partition: 0, beforeOffset: 1 }]);
  assert.equal(deleted?.lowWatermark, 1);

  await admin.createPartitions([{ name, totalCount: 3 }]);
  await eventually(async () =>
    assert.equal((await admin.describeTopic(name)).partitions.length, 3),
  );

  await admin.deleteTopic(name);
  await eventually(async () =>
    assert.ok((await admin.listTopics()).every((topic) => topic.name !== name)),
  );
}

async function groups(context: ScenarioContext): Promise<void> {
  const { admin, name } = context;
  await context.seedGroup();
  await context.untilCommitted([1, 1]);
  assert.ok((await admin.listGroups()).some(({ groupId }) => groupId === name));
  assert.partialDeepStrictEqual(await admin.describeConsumerGroups([name]), [
    { groupState: "Empty" },
  ]);

  await admin.deleteConsumerGroups([name]);
  assert.ok((await admin.listGroups()).every(({ groupId }) => groupId !== name));
}

async function brokers({ admin, bootstrapServers }: ScenarioContext): Promise<void> {
  const { nodes } = await admin.describeCluster();
  const { nodeId } = nodes.find(({ port }) => bootstrapServers.endsWith(`:${port}`))!;

  assert.partialDeepStrictEqual(await admin.describeLogDirs([nodeId]), [{ brokerId: nodeId }]);
  const [config] = await admin.describeConfigs([{ type: "broker", name: `${nodeId}` }]);
  assert.equal(config?.entries.get("broker.id")?.value, `${nodeId}`);
}

async function electLeaders(context: ScenarioContext): Promise<void> {
  const partitions = partitionsOf(await context.createTopic());
  assert.partialDeepStrictEqual(
    await context.admin.electLeaders("preferred", partitions),
    partitions,
  );
}

async function alterConfigs(context: ScenarioContext): Promise<void> {
  const resource = { type: "topic", name: await context.createTopic() } as const;
  await context.admin.incrementalAlterConfigs([
    { ...resource, set: { "retention.ms": "7654321" } },
  ]);

  await eventually(async () => {
    const [config] = await context.admin.describeConfigs([resource]);
    assert.equal(config?.entries.get("retention.ms")?.value, "7654321");
  });
}

async function reassignments(context: ScenarioContext): Promise<void> {
  const { admin } = context;
  const topic = await context.seed();
  const targetReplicas = (await admin.describeTopic(topic)).partitions[1]!.replicas;
  await admin.alterPartitionReassignments([{ topic, partition: 0, targetReplicas }]);

  await eventually(async () => {
    assert.deepEqual(await admin.listPartitionReassignments(partitionsOf(topic)), []);
    assert.deepEqual((await admin.describeTopic(topic)).partitions[0]?.replicas, targetReplicas);
  });
}

async function deleteOffsets(context: ScenarioContext): Promise<void> {
  const { admin, name } = context;
  await context.seedGroup();
  await admin.deleteConsumerGroupOffsets(name, [{ topic: name, partition: 0 }]);
  await context.untilCommitted([1]);
}

async function quotas({ admin, name }: ScenarioContext): Promise<void> {
  const quota = { entity: { user: name }, quotas: { producer_byte_rate: 1_000 } };
  await admin.alterClientQuotas([quota]);
  await eventually(async () => assert.deepEqual(await admin.describeClientQuotas(), [quota]));
}

async function scramCredentials({ admin, name: user }: ScenarioContext): Promise<void> {
  await admin.alterUserScramCredentials([{ user, mechanism: "SCRAM-SHA-256", password: "secret" }]);
  await eventually(async () =>
    assert.partialDeepStrictEqual(await admin.describeUserScramCredentials([user]), [{ user }]),
  );
}

async function describeProducers(context: ScenarioContext): Promise<void> {
  const partition = { topic: await context.createTopic(), partition: 0 };
  const producer = context.kafka.producer({ transactionalId: context.name });
  await using tx = await producer.beginTransaction();
  await tx.send({ ...partition, value: "a" });

  const [described] = await context.admin.describeProducers([partition]);
  assert.equal(described?.producers.length, 1);
}

async function listTransactions({ admin, name: transactionalId }: ScenarioContext): Promise<void> {
  await admin.fenceProducers([transactionalId]);
  assert.partialDeepStrictEqual(await admin.listTransactions(), [{ transactionalId }]);
}

async function maxTimestamp(context: ScenarioContext): Promise<void> {
  const partition = { topic: await context.createTopic(), partition: 0 };
  const [producer, nowMs] = [context.kafka.producer(), Date.now()];
  for (const ageMs of [2, 0, 1])
    await producer.send({ ...partition, value: "a", timestamp: nowMs - ageMs });

  const [listed] = await context.admin.listOffsets([{ ...partition, spec: "maxTimestamp" }]);
  assert.equal(listed?.offset, 1);
}

async function listConfigResources(context: ScenarioContext): Promise<void> {
  const name = await context.seed();
  assert.partialDeepStrictEqual(await context.admin.listConfigResources(["topic"]), [{ name }]);
}
