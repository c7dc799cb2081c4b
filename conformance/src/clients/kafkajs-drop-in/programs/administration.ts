import { quickRetry, type Programs } from "../program-context.ts";
import { resultOrError } from "../../../../../packages/kafkajs/test/observations.ts";

const sortByPartition = <Item extends { partition: number }>(items: Item[]): Item[] =>
  items.toSorted((a, b) => a.partition - b.partition);

export const administration: Programs = {
  async "topics and their partitions"(fixture) {
    const admin = fixture.kafka.admin({ retry: quickRetry });
    const topic = `${fixture.name}-new`;
    const create = (config: object = {}, options: object = {}) =>
      resultOrError(() =>
        admin.createTopics({
          waitForLeaders: false,
          timeout: 30_000,
          topics: [{ topic, ...config }],
          ...options,
        }),
      );
    const addPartitions = (count: number) =>
      resultOrError(() =>
        admin.createPartitions({ timeout: 30_000, topicPartitions: [{ topic, count }] }),
      );
    const remove = () =>
      resultOrError(() => admin.deleteTopics({ timeout: 30_000, topics: [topic] }));
    const created = [
      await create({ replicationFactor: 9 }),
      await create({}, { validateOnly: true }),
      await create(),
      await create(),
    ];
    await fixture.until(async () => (await admin.listTopics()).includes(topic));
    return {
      created,
      metadata: await admin.fetchTopicMetadata({ topics: [topic] }),
      missing: [
        await resultOrError(() => admin.fetchTopicMetadata({ topics: ["missing"] })),
        await resultOrError(() => admin.fetchTopicOffsets("missing")),
      ],
      grown: [await addPartitions(3), await addPartitions(2)],
      moves: await admin.listPartitionReassignments({}),
      deleted: [await remove(), await remove()],
    };
  },

  async "offsets of a topic, and deleting its records"({ admin, producer, name: topic }) {
    const nowMs = Date.now();
    await producer.send({
      topic,
      messages: [0, 10, 20].map((ms) => ({
        value: "x",
        partition: 0,
        timestamp: String(nowMs + ms),
      })),
    });
    const remove = (partition: number, offset: string) =>
      resultOrError(() => admin.deleteTopicRecords({ topic, partitions: [{ partition, offset }] }));
    return {
      byTime: [
        sortByPartition(await admin.fetchTopicOffsetsByTimestamp(topic, nowMs + 5)),
        sortByPartition(await admin.fetchTopicOffsetsByTimestamp(topic, nowMs + 99)),
      ],
      deleted: [await remove(0, "2"), await remove(0, "99"), await remove(7, "1")],
      offsets: sortByPartition(await admin.fetchTopicOffsets(topic)),
    };
  },

  async "a group and its offsets"(fixture) {
    const { admin, name: topic, name: groupId } = fixture;
    await fixture.send("abc");
    const consumer = await fixture.consumer();
    await consumer.run({ eachMessage: async () => {} });
    const reset = () => resultOrError(() => admin.resetOffsets({ groupId, topic, earliest: true }));
    const whileRunning = [await reset(), await resultOrError(() => admin.deleteGroups([groupId]))];
    await consumer.disconnect();
    await reset();
    return {
      whileRunning,
      reset: await fixture.committed(),
      listed: (await admin.listGroups()).groups.filter((group) => group.groupId === groupId),
      described: await admin.describeGroups([groupId, "unknown"]),
      deleted: await admin.deleteGroups([groupId]),
    };
  },

  async "offsets that are resolved"(fixture) {
    await fixture.send("abc");
    const [list] = await fixture.admin.fetchOffsets({
      groupId: fixture.name,
      topics: [fixture.name],
      resolveOffsets: true,
    });
    return { resolved: sortByPartition(list!.partitions), committed: await fixture.committed() };
  },

  async configurations(fixture) {
    const resource = { type: fixture.kafkajs.ConfigResourceTypes.TOPIC, name: fixture.name };
    const alter = (value: string) =>
      resultOrError(() =>
        fixture.admin.alterConfigs({
          validateOnly: false,
          resources: [{ ...resource, configEntries: [{ name: "cleanup.policy", value }] }],
        }),
      );
    const describe = (target = resource, key = "cleanup.policy") =>
      fixture.admin.describeConfigs({
        includeSynonyms: true,
        resources: [{ ...target, configNames: [key] }],
      });
    const altered = [await alter("never"), await alter("compact")];
    await fixture.until(async () => JSON.stringify(await describe()).includes("compact"));
    return {
      altered,
      topic: await describe(),
      broker: await describe(
        { type: fixture.kafkajs.ConfigResourceTypes.BROKER, name: "1" },
        "num.partitions",
      ),
    };
  },

  async ACLs(fixture) {
    const { admin, kafkajs } = fixture;
    const filter = {
      resourceName: `${fixture.name}-guarded`,
      resourceType: kafkajs.AclResourceTypes.TOPIC,
      resourcePatternType: kafkajs.ResourcePatternTypes.LITERAL,
      operation: kafkajs.AclOperationTypes.READ,
      permissionType: kafkajs.AclPermissionTypes.ALLOW,
    };
    const created = await admin.createAcls({
      acl: [{ ...filter, principal: "User:alice", host: "*" }],
    });
    await fixture.until(async () => (await admin.describeAcls(filter)).resources.length);
    return {
      created,
      described: await admin.describeAcls(filter),
      denied: await resultOrError(() =>
        fixture.kafka.consumer({ groupId: "g" }).subscribe({ topic: filter.resourceName }),
      ),
      deleted: await admin.deleteAcls({ filters: [filter] }),
    };
  },
};
