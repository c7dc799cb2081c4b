import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { clusterBehind, ShareConsumer } from "@naru/client/parts";
import { RawSession } from "@naru/harness/security/raw-session";
import { sample, slow } from "@naru/harness/test-size";
import type { ApiVersionsResponse } from "@naru/protocol/messages/api-versions";
import type { ShareGroupHeartbeatResponse } from "@naru/protocol/messages/share-group-heartbeat";
import { silentLogger } from "@naru/runtime";
import { startCluster, type Cluster, type ClusterOptions } from "@naru/testing";
import { sampleRequests, GROUP as groupId } from "./security/sample-requests.ts";

const topic = "jobs";
const join = { groupId, memberId: "a", memberEpoch: 0, subscribedTopicNames: [topic] };
const fromStart = [{ topic, partition: 0, startOffset: 0 }];

async function inCluster(
  options: ClusterOptions,
  script: (world: { cluster: Cluster; kafka: Kafka; raw: RawSession }) => Promise<void>,
): Promise<void> {
  await using cluster = await startCluster({ brokers: 1, time: "virtual", seed: 1, ...options });
  await cluster.run(async () => {
    await cluster.createTopic(topic, { numPartitions: 1 });
    await using kafka = new Kafka({
      bootstrapServers: cluster.bootstrapServers,
      runtime: cluster.runtime("app"),
      logger: silentLogger,
    });
    using raw = await RawSession.open(
      cluster.runtime("raw").network,
      cluster.bootstrapServers.split(",")[0]!,
    );
    await raw.send("FindCoordinator", { coordinatorKeys: [groupId] });
    await script({ cluster, kafka, raw });
  });
}

async function isFinalized(raw: RawSession): Promise<boolean> {
  const software = { clientSoftwareName: "test", clientSoftwareVersion: "1" };
  const { finalizedFeatures } = await raw.send<ApiVersionsResponse>("ApiVersions", software);
  return finalizedFeatures.some(({ name }) => name === "share.version");
}

async function setLevel(raw: RawSession, level: 0 | 1): Promise<void> {
  const update = { feature: "share.version", maxVersionLevel: level, upgradeType: 2 - level };
  assert.equal(await raw.errorsOf("UpdateFeatures", { featureUpdates: [update] }), "NONE");
}

async function assigned(raw: RawSession): Promise<unknown> {
  const { assignment } = await raw.send<ShareGroupHeartbeatResponse>("ShareGroupHeartbeat", join);
  return assignment?.topicPartitions.flatMap(({ partitions }) => partitions);
}

test("the first share group join enables share.version, but does not undo a later downgrade", () =>
  inCluster({}, async ({ kafka, raw }) => {
    await assert.rejects(kafka.admin().describeShareGroups([groupId]), /not found/);
    assert.deepEqual(await kafka.admin().listShareGroupOffsets(groupId), []);
    assert.equal(
      await raw.errorsOf("ShareGroupHeartbeat", { ...join, memberId: "" }),
      "INVALID_REQUEST",
    );
    assert.equal(await isFinalized(raw), false);
    assert.deepEqual(await assigned(raw), [0]);
    assert.equal(await isFinalized(raw), true);
    await setLevel(raw, 0);
    assert.equal(await raw.errorsOf("ShareGroupHeartbeat", join), "UNSUPPORTED_VERSION");
  }));

test("a partition leader accepts a ShareFetch before it has seen the automatic share.version upgrade", () =>
  inCluster({}, async ({ raw }) => {
    const [request] = sampleRequests.ShareFetch!(2, []);
    assert.equal(await raw.errorsOf("ShareFetch", { ...request, shareSessionEpoch: 0 }), "NONE");
  }));

test("with naru.share.groups.auto.enable=false, a join fails and the error names the upgrade command", () =>
  inCluster({ config: { "naru.share.groups.auto.enable": false } }, async ({ raw }) => {
    const { errorMessage } = await raw.send<ShareGroupHeartbeatResponse>(
      "ShareGroupHeartbeat",
      join,
    );
    assert.match(errorMessage!, /naru feature upgrade share\.version=1/);
    await setLevel(raw, 1);
    assert.deepEqual(await assigned(raw), [0]);
  }));

test("assignments and offsets follow a topic that gains partitions, is deleted and is recreated", () =>
  inCluster({ config: { "group.share.assignment.interval.ms": 0 } }, async ({ kafka, raw }) => {
    const admin = kafka.admin();
    const starts = async (): Promise<number[]> =>
      (await admin.listShareGroupOffsets(groupId))
        .map(({ startOffset }) => startOffset)
        .filter((offset) => offset >= 0);
    await admin.alterShareGroupOffsets(groupId, fromStart);
    assert.deepEqual(await assigned(raw), [0]);
    await raw.send("CreatePartitions", {
      topics: [{ name: topic, count: 2, assignments: null }],
      timeoutMs: 5_000,
      validateOnly: false,
    });
    assert.deepEqual(
      [await assigned(raw), await starts()],
      [
        [0, 1],
        [0, 0],
      ],
    );
    await admin.deleteTopics([topic]);
    assert.deepEqual([await assigned(raw), await starts()], [[], []]);
    await admin.createTopic({ name: topic, numPartitions: 1 });
    assert.deepEqual([await assigned(raw), await starts()], [[0], [0]]);
    await admin.deleteTopics([topic]);
    await raw.send("ShareGroupHeartbeat", { ...join, memberEpoch: -1 });
    await admin.deleteShareGroups([groupId]);
    assert.deepEqual(await admin.listGroups(), []);
  }));

test("requests of the other group protocols cannot take over an empty share group", () =>
  inCluster({}, async ({ kafka, raw }) => {
    await kafka.admin().alterShareGroupOffsets(groupId, fromStart);
    const topics = [await kafka.admin().describeTopic(topic)];
    const joining = { memberEpoch: 0, rebalanceTimeoutMs: 9_000, topicPartitions: [] };
    for (const [api, version, expected] of [
      ["JoinGroup", 9, "INCONSISTENT_GROUP_PROTOCOL"],
      ["Heartbeat", 4, "UNKNOWN_MEMBER_ID"],
      ["ConsumerGroupHeartbeat", 1, "GROUP_ID_NOT_FOUND"],
      ["OffsetCommit", 9, "GROUP_ID_NOT_FOUND"],
      ["OffsetDelete", 0, "GROUP_ID_NOT_FOUND"],
    ] as const) {
      const [request] = sampleRequests[api]!(version, topics);
      assert.equal(await raw.errorsOf(api, { ...request, ...joining }, version), expected, api);
    }
  }));

for (const brokers of sample([1, 3])) {
  test(`confirmed acknowledgements survive pruning and a power loss of ${brokers} brokers`, () =>
    inCluster(
      {
        brokers,
        config: {
          "share.coordinator.state.topic.num.partitions": 1,
          "share.coordinator.snapshot.update.records.per.snapshot": 1,
          "share.coordinator.state.topic.prune.interval.ms": 1_000,
        },
      },
      async ({ cluster, kafka }) => {
        await kafka.admin().alterShareGroupOffsets(groupId, fromStart);
        await kafka.producer().send(["a", "b", "c", "d"].map((value) => ({ topic, value })));
        const consumer = kafka.shareConsumer({
          groupId,
          topics: [topic],
          shareAcknowledgementMode: "explicit",
        });
        const [, b, , d] = await consumer.poll({ timeoutMs: 60_000 });
        await consumer.accept(b!);
        await cluster.runtime("raw").clock.after(2_000);
        const [first] = await kafka
          .admin()
          .listOffsets([{ topic: "__share_group_state", partition: 0, spec: "earliest" }]);
        assert.ok(first!.offset > 0);
        await consumer.accept(d!);
        await cluster.losePower();
        await cluster.heal();
        const again = await consumer.poll({ timeoutMs: 120_000 });
        assert.deepEqual(
          again.map(({ offset }) => offset),
          [0, 2],
        );
        assert.equal((await kafka.admin().listShareGroupOffsets(groupId))[0]?.lag, 2);
      },
    ));
}

test("resetting one partition does not replay the other partitions of the topic", () =>
  inCluster({}, async ({ kafka, raw }) => {
    await kafka.admin().createPartitions([{ name: topic, totalCount: 2 }]);
    await kafka.producer().send({ topic, partition: 1, value: "old" });
    await kafka.admin().alterShareGroupOffsets(groupId, fromStart);
    await assigned(raw);
    assert.equal((await kafka.admin().listShareGroupOffsets(groupId))[1]?.startOffset, 1);
  }));

test("new records at the offsets of lost records are delivered, even if written before the first fetch", () =>
  inCluster({ writeBackMs: 600_000 }, async ({ cluster, kafka }) => {
    const consumeAll = async (): Promise<string> => {
      await using consumer = kafka.shareConsumer({ groupId, topics: [topic] });
      const records = await consumer.poll({ timeoutMs: 60_000 });
      await consumer.commit();
      return records.map(({ value }) => String(value)).join();
    };
    await kafka.admin().alterShareGroupOffsets(groupId, fromStart);
    await kafka.producer({ acks: 1, enableIdempotence: false }).send({ topic, value: "lost" });
    assert.equal(await consumeAll(), "lost");
    await cluster.losePower();
    await cluster.heal();
    await kafka.producer().send(["a", "b"].map((value) => ({ topic, value })));
    assert.deepEqual([await cluster.values(topic), await consumeAll()], [["a", "b"], "a,b"]);
  }));

for (const compressionType of ["none", "gzip"] as const) {
  test(`offsets that compaction removed inside a batch are not acquired (compression: ${compressionType})`, () =>
    inCluster({}, async ({ cluster, kafka }) => {
      const set = { "cleanup.policy": "compact", "segment.ms": "1000" };
      await kafka.admin().incrementalAlterConfigs([{ type: "topic", name: topic, set }]);
      for (const keys of ["aaaabcccc", "c", "d"]) {
        await kafka
          .producer({ compressionType })
          .send(Array.from(keys, (key) => ({ topic, key, value: key.repeat(500) })));
        await cluster.runtime("raw").clock.after(20_000);
      }
      await kafka.admin().alterShareGroupOffsets(groupId, fromStart);
      const records = await kafka
        .shareConsumer({ groupId, topics: [topic] })
        .poll({ maxRecords: 3 });
      assert.equal(records.map(({ key }) => String(key)).join(), "a,b,c");
    }));
}

/** Returns a member that leaves the start offsets to the broker, as Java's does. */
function unpreparedConsumer(kafka: Kafka, id: string, name: string): ShareConsumer {
  return new ShareConsumer(clusterBehind(kafka), { groupId: id, topics: [name] });
}

test(
  "earliest applies once it is acknowledged, even if other brokers have stale metadata",
  slow,
  () =>
    inCluster({ brokers: 3 }, async ({ cluster, kafka, raw }) => {
      const consume = async (id: string): Promise<string> => {
        await using consumer = unpreparedConsumer(kafka, id, "backlog");
        return (await consumer.poll({ timeoutMs: 20_000 }))
          .map(({ value }) => String(value))
          .join();
      };
      await kafka.admin().createTopic({ name: "backlog", replicasAssignments: [[2]] });
      await kafka.producer().send({ topic: "backlog", value: "old" });
      assert.equal(await consume("creates-the-internal-topics"), "");

      // These groups are spread over all three coordinators, and only broker 1 sees their config.
      const groupIds = ["a", "b", "c", "d", "e", "f"];
      cluster.disconnect([2, 3], ["controller"]);
      const configs = [{ name: "share.auto.offset.reset", configOperation: 0, value: "earliest" }];
      const resources = groupIds.map((resourceName) => ({
        resourceType: 32,
        resourceName,
        configs,
      }));
      const request = { resources, validateOnly: false };
      assert.equal(await raw.errorsOf("IncrementalAlterConfigs", request), "NONE");
      const consumed = Promise.all(groupIds.map(consume));
      await cluster.runtime("test").clock.after(2_000);
      await cluster.heal();
      assert.deepEqual(await consumed, ["old", "old", "old", "old", "old", "old"]);
    }),
);

test("a share group starts at the latest offset while the controller is unreachable", slow, () =>
  inCluster({ brokers: 3 }, async ({ cluster, kafka }) => {
    const producer = kafka.producer();
    await producer.send({ topic, value: "old" });
    await using first = unpreparedConsumer(kafka, "creates-the-internal-topics", topic);
    await first.poll({ timeoutMs: 5_000 });
    cluster.disconnect([1, 2, 3], ["controller"]);
    await using consumer = unpreparedConsumer(kafka, groupId, topic);
    const polled = consumer.poll({ timeoutMs: 120_000 });
    await cluster.runtime("test").clock.after(1_000);
    await producer.send({ topic, value: "new" });
    assert.deepEqual(
      (await polled).map(({ value }) => String(value)),
      ["new"],
    );
  }),
);
