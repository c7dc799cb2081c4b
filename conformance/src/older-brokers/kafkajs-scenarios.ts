import assert from "node:assert/strict";
import { Kafka, logLevel } from "@naru/kafkajs";
import {
  eventually,
  VALUES,
  WAIT_LIMIT_MS,
  type Scenario,
  type ScenarioContext,
} from "./scenario.ts";

/** Scenarios of the KafkaJS drop-in. */
export const kafkajsScenarios: readonly Scenario[] = [
  { feature: "producer and consumer", since: "2.1", run: produceAndConsume },
  { feature: "transactions with offsets", since: "2.1", run: transaction },
  { feature: "admin for topics, configs and groups", since: "2.1", run: administer },
  { feature: "`listPartitionReassignments`", since: "2.4", run: listReassignments },
];

interface Connectable {
  connect(): Promise<void>;
  disconnect(): Promise<void>;
}

function kafkaOf({ bootstrapServers }: ScenarioContext): Kafka {
  const retry = { initialRetryTime: 50, retries: 12 };
  return new Kafka({
    brokers: bootstrapServers.split(","),
    logLevel: logLevel.NOTHING,
    connectionTimeout: WAIT_LIMIT_MS,
    retry,
  });
}

async function connectDisposable<Client extends Connectable>(
  client: Client,
): Promise<Client & AsyncDisposable> {
  await client.connect();
  return Object.assign(client, { [Symbol.asyncDispose]: () => client.disconnect() });
}

async function produceAndConsume(context: ScenarioContext): Promise<void> {
  const [kafka, topic] = [kafkaOf(context), await context.createTopic()];
  await using producer = await connectDisposable(kafka.producer());
  await producer.send({
    topic,
    messages: VALUES.map((value, at) => ({ value, partition: at % 2 })),
  });

  const values: string[] = [];
  await using consumer = await connectDisposable(
    kafka.consumer({ groupId: context.name, maxWaitTimeInMs: 100 }),
  );
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ message }) => void values.push(String(message.value)),
  });

  await context.untilCommitted([2, 2]);
  assert.deepEqual(values.toSorted(), VALUES);
}

async function transaction(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic();
  const options = { transactionalId: context.name, idempotent: true };
  await using producer = await connectDisposable(kafkaOf(context).producer(options));

  const tx = await producer.transaction();
  await tx.send({ topic, messages: [{ value: "a" }] });
  const topics = [{ topic, partitions: [{ partition: 0, offset: "1" }] }];
  await tx.sendOffsets({ consumerGroupId: context.name, topics });
  await tx.commit();

  assert.deepEqual(await context.read(topic, 1), ["a"]);
  await context.untilCommitted([1]);
}

async function administer(context: ScenarioContext): Promise<void> {
  const { name: topic, name: groupId } = context;
  await using admin = await connectDisposable(kafkaOf(context).admin());
  assert.ok((await admin.describeCluster()).brokers.length > 0);

  // The default of five seconds is too short for a ZooKeeper controller on a busy machine.
  const timeout = WAIT_LIMIT_MS;
  const topics = [{ topic, numPartitions: 2, replicationFactor: 1 }];
  assert.ok(await admin.createTopics({ topics, timeout }));
  await eventually(async () => assert.equal((await admin.fetchTopicOffsets(topic)).length, 2));

  const configEntries = [{ name: "retention.ms", value: "7654321" }];
  const resources = [{ type: 2, name: topic, configEntries }];
  await admin.alterConfigs({ resources, validateOnly: false });
  await eventually(async () => {
    const described = await admin.describeConfigs({ resources, includeSynonyms: false });
    assert.match(JSON.stringify(described), /7654321/);
  });

  const partitions = [{ partition: 0, offset: "7" }];
  await admin.setOffsets({ groupId, topic, partitions });
  assert.partialDeepStrictEqual(await admin.fetchOffsets({ groupId }), [{ topic, partitions }]);
  assert.partialDeepStrictEqual(await admin.listGroups(), { groups: [{ groupId }] });
  assert.partialDeepStrictEqual(await admin.describeGroups([groupId]), { groups: [{ groupId }] });

  await admin.deleteGroups([groupId]);
  await admin.deleteTopics({ topics: [topic], timeout });
}

async function listReassignments(context: ScenarioContext): Promise<void> {
  const topics = [{ topic: await context.createTopic(), partitions: [0] }];
  await using admin = await connectDisposable(kafkaOf(context).admin());
  assert.deepEqual(await admin.listPartitionReassignments({ topics }), { topics: [] });
}
