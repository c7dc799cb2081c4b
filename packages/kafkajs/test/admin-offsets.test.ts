import assert from "node:assert/strict";
import { test } from "node:test";
import { AssignerProtocol, logLevel, type Admin } from "@naru/kafkajs";
import { groupId, collectInto, withTestCluster, topic, type TestCluster } from "./test-cluster.ts";

const at = (partition: number, offset: string) => ({ partition, offset });

async function rangesOf(admin: Admin): Promise<string[]> {
  return (await admin.fetchTopicOffsets(topic)).map(({ low, high }) => `${low}-${high}`);
}

/** Leaves the partitions with the offset ranges 3-9, 7-7, 0-5 and 0-0. */
async function fillAndDelete(world: TestCluster, admin: Admin): Promise<void> {
  for (const [partition, count] of [9, 7, 5].entries())
    await world.send("x".repeat(count), partition);
  await admin.deleteTopicRecords({ topic, partitions: [at(0, "3"), at(1, "-1")] });
}

test("deleteTopicRecords deletes only the requested records, at each leader", () =>
  withTestCluster(
    async (world) => {
      const warned: unknown[] = [];
      const kafka = world.newKafka({
        logLevel: logLevel.WARN,
        logCreator:
          () =>
          ({ log }) =>
            void warned.push(log["offset"]),
      });
      const admin = kafka.admin();
      await fillAndDelete(world, admin);

      for (const offset of ["3", "2"])
        await admin.deleteTopicRecords({ topic, partitions: [at(0, offset)] });
      assert.deepEqual(warned, ["2"]);
      await assert.rejects(
        admin.deleteTopicRecords({ topic, partitions: [at(2, "4"), at(8, "1")] }),
        { name: "KafkaJSDeleteTopicRecordsError", retriable: false },
      );
      await assert.rejects(admin.deleteTopicRecords({ topic, partitions: [at(2, "6")] }), {
        name: "KafkaJSNonRetriableError",
      });
      assert.deepEqual(await rangesOf(admin), ["3-9", "7-7", "0-5", "0-0"]);
    },
    { brokers: 3 },
  ));

test("fetchTopicOffsetsByTimestamp returns the first later record, or else the end", () =>
  withTestCluster(async (world) => {
    const admin = world.kafka.admin();
    await fillAndDelete(world, admin);
    await world.clock.after(1_000);
    const timeMs = world.clock.nowMs();
    await world.send("abc", 2);

    const found = await admin.fetchTopicOffsetsByTimestamp(topic, timeMs);
    assert.deepEqual(found, [at(0, "9"), at(1, "7"), at(2, "5"), at(3, "0")]);
  }));

for (const [earliest, marker, resolved] of [
  [true, "-2", ["3", "7", "4", "0"]],
  [false, "-1", ["9", "7", "4", "0"]],
] as const) {
  test(`resetOffsets commits ${marker}, which resolveOffsets replaces`, () =>
    withTestCluster(async (world) => {
      const admin = world.kafka.admin();
      await fillAndDelete(world, admin);
      await admin.setOffsets({ groupId, topic, partitions: [at(0, "6")] });
      assert.deepEqual(await world.committedOffsets(), ["6", "-1", "-1", "-1"]);

      await admin.resetOffsets({ groupId, topic, earliest });
      const noted = { ...at(2, "4"), metadata: "note" };
      await admin.setOffsets({ groupId, topic, partitions: [noted] });
      assert.deepEqual(await world.committedOffsets(), [marker, marker, "4", marker]);

      const partitions = resolved.map((offset, index) =>
        index === 2 ? noted : { ...at(index, offset), metadata: null },
      );
      assert.deepEqual(await admin.fetchOffsets({ groupId, resolveOffsets: true }), [
        { topic, partitions },
      ]);
      assert.deepEqual(await world.committedOffsets(), resolved);
    }));
}

test("resetOffsets defaults to the latest offset", () =>
  withTestCluster(async (world) => {
    const admin = world.kafka.admin();
    await admin.setOffsets({ groupId, topic, partitions: [at(0, "6")] });

    // @ts-expect-error The types require `earliest`, but JavaScript programs omit it.
    await admin.resetOffsets({ groupId, topic });
    assert.deepEqual(await world.committedOffsets(), ["-1", "-1", "-1", "-1"]);
  }));

test("fetchOffsets defaults to every topic, and neither resolves nor changes an offset", () =>
  withTestCluster(async (world) => {
    const admin = world.kafka.admin();
    await admin.setOffsets({ groupId, topic, partitions: [at(0, "-2")] });

    const partitions = [{ ...at(0, "-2"), metadata: null }];
    assert.deepEqual(await admin.fetchOffsets({ groupId }), [{ topic, partitions }]);
    assert.deepEqual(await world.committedOffsets(), ["-2", "-1", "-1", "-1"]);
  }));

test("offset calls follow a coordinator that moves, and report other errors", () =>
  withTestCluster(async ({ kafka, cluster }) => {
    const admin = kafka.admin();
    for (const [api, call] of [
      ["OffsetCommit", () => admin.setOffsets({ groupId, topic, partitions: [at(0, "6")] })],
      ["OffsetFetch", () => admin.fetchOffsets({ groupId })],
    ] as const) {
      cluster.failNext({ api, error: "NOT_COORDINATOR" });
      await call();
      cluster.failNext({ api, error: "GROUP_AUTHORIZATION_FAILED" });
      await assert.rejects(call(), { type: "GROUP_AUTHORIZATION_FAILED" });
    }
  }));

test("a group is reset or deleted only without members, and other groups are kept", () =>
  withTestCluster(
    async (world) => {
      const admin = world.kafka.admin();
      await admin.setOffsets({ groupId: "other", topic, partitions: [at(0, "6")] });
      const consumer = await world.startConsumer(collectInto([]));
      const { groups } = await admin.describeGroups([groupId, "other", "missing"]);
      assert.deepEqual(
        groups.map(({ state }) => state),
        ["Stable", "Empty", "Dead"],
      );
      const assigned = AssignerProtocol.MemberAssignment.decode(
        groups[0]!.members[0]!.memberAssignment,
      );
      assert.deepEqual(assigned?.assignment, { [topic]: [0, 1, 2, 3] });

      await assert.rejects(admin.resetOffsets({ groupId, topic, earliest: true }), /state: Stable/);
      await assert.rejects(admin.deleteGroups([groupId]), (error) => {
        assert.partialDeepStrictEqual(
          { ...(error as object) },
          { groups: [{ groupId, errorCode: 68 }] },
        );
        return true;
      });

      await consumer.disconnect();
      assert.deepEqual(await admin.deleteGroups([groupId]), [{ groupId, errorCode: 0 }]);
      assert.deepEqual(await admin.listGroups(), {
        groups: [{ groupId: "other", protocolType: "" }],
      });
    },
    { brokers: 3 },
  ));

test("describeGroups returns the subscription and assignment of a KIP-848 group's member", () =>
  withTestCluster(async (world) => {
    const values: string[] = [];
    await world.send("a");
    await world.startConsumer(collectInto(values), { groupProtocol: "consumer" });
    await world.until(() => values.length > 0);

    const { groups } = await world.kafka.admin().describeGroups([groupId]);
    assert.partialDeepStrictEqual(groups, [{ groupId, state: "Stable", protocol: "uniform" }]);
    const { memberMetadata, memberAssignment } = groups[0]!.members[0]!;
    assert.deepEqual(AssignerProtocol.MemberMetadata.decode(memberMetadata)?.topics, [topic]);
    assert.deepEqual(AssignerProtocol.MemberAssignment.decode(memberAssignment)?.assignment, {
      [topic]: [0, 1, 2, 3],
    });
  }));

for (const autoCommit of [true, false]) {
  test(`an offset of -2 overrides fromBeginning for its partition (autoCommit: ${autoCommit})`, () =>
    withTestCluster(async (world) => {
      await world.send("ab", 0);
      await world.send("cd", 1);
      await world.kafka.admin().setOffsets({ groupId, topic, partitions: [at(0, "-2")] });

      const values: string[] = [];
      const consumer = world.kafka.consumer({ groupId });
      await consumer.subscribe({ topic });
      await consumer.run({ ...collectInto(values), autoCommit });
      await world.clock.after(10_000);

      assert.deepEqual(values, ["a", "b"]);
    }));
}

test("resetOffsets logs no warning", () =>
  withTestCluster(async (world) => {
    const lines: string[] = [];
    const kafka = world.newKafka({
      logLevel: logLevel.WARN,
      logCreator: () => (entry) => void lines.push(entry.log.message),
    });

    for (const earliest of [true, false])
      await kafka.admin().resetOffsets({ groupId, topic, earliest });

    assert.deepEqual(lines, []);
  }));
