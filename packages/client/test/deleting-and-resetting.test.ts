// Each call must change what it names and nothing else. No two offsets of the fixture are equal.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, type Admin } from "@naru/client";
import { clusterBehind } from "@naru/client/parts";
import { ToolAdmin, planOffsetReset, type ResetTarget } from "@naru/client/tools";
import { silentLogger } from "@naru/runtime";
import { startCluster, type Cluster } from "@naru/testing";

const first = { topic: "t", partition: 0 };
const second = { topic: "t", partition: 1 };
const other = { topic: "u", partition: 0 };

/** `first` has the offsets 3 to 20, `second` has 5 to 12. A record's time is 10 × its offset. */
async function withRecords(
  program: (admin: Admin, kafka: Kafka, cluster: Cluster) => Promise<void>,
): Promise<void> {
  const topics = [{ name: "t", numPartitions: 2, configs: { "retention.ms": "-1" } }, "u"];
  await using cluster = await startCluster({ time: "virtual", seed: 1, brokers: 1, topics });
  await cluster.run(async () => {
    await using kafka = new Kafka({
      ...cluster.clientOptions(),
      runtime: cluster.runtime("app"),
      logger: silentLogger,
    });
    const admin = kafka.admin();
    for (const [topicPartition, beforeOffset, length] of [
      [first, 3, 20],
      [second, 5, 12],
    ] as const) {
      await kafka.producer().send(
        Array.from({ length }, (_, index) => ({
          ...topicPartition,
          value: "",
          timestamp: 10 * index,
        })),
      );
      const deleted = await admin.deleteRecords([{ ...topicPartition, beforeOffset }]);
      assert.deepEqual(deleted, [{ ...topicPartition, lowWatermark: beforeOffset }]);
    }
    await program(admin, kafka, cluster);
  });
}

const groupsOf = async (admin: Admin) => (await admin.listGroups()).map(({ groupId }) => groupId);

const resets: [ResetTarget, offsets: number[], notes?: RegExp][] = [
  [{ to: "earliest" }, [3, 5]],
  [{ to: "latest" }, [20, 12]],
  [{ to: "current" }, [9, 7]],
  [{ to: "offset", offset: 15 }, [15, 12], /^warning .*15.* higher than latest .* t-1\D* 12$/],
  [{ to: "shift", by: -3 }, [6, 5], /^warning .*4.* lower than earliest .* t-1\D* 5$/],
  [{ to: "time", timestampMs: 135 }, [14, 12], /^note Partition 1 from topic t is empty/],
  [{ to: "time", timestampMs: -1 }, [3, 5]],
  [
    {
      to: "offsets",
      offsets: [
        { ...second, offset: 8 },
        { ...first, offset: 17 },
      ],
    },
    [17, 8],
  ],
];

for (const isShareGroup of [false, true]) {
  test(`a reset of a ${isShareGroup ? "share" : "consumer"} group is planned for each target`, () =>
    withRecords(async (admin, kafka) => {
      const plan = (target: ResetTarget) =>
        planOffsetReset(clusterBehind(kafka), {
          groupId: "g",
          partitions: [second, first],
          target,
          ...(isShareGroup && { isShareGroup }),
        });
      const commit = (topicPartition: typeof first, offset: number) =>
        isShareGroup
          ? admin.alterShareGroupOffsets("g", [{ ...topicPartition, startOffset: offset }])
          : admin.alterConsumerGroupOffsets("g", [{ ...topicPartition, offset }]);

      await commit(first, 9);
      assert.partialDeepStrictEqual((await plan({ to: "current" })).offsets, [
        { ...first, startOffset: 3, endOffset: 20, committed: 9, offset: 9 },
        { ...second, startOffset: 5, endOffset: 12, committed: null, offset: 12 },
      ]);
      await assert.rejects(plan({ to: "shift", by: 1 }), { code: "NOTHING_TO_SHIFT" });
      const named = [first, { ...first, partition: 2 }, { ...first, topic: "x" }];
      await assert.rejects(
        plan({ to: "offsets", offsets: named.map((each) => ({ ...each, offset: 4 })) }),
        /"t-2,x-0" do not exist/,
      );

      await commit(second, 7);
      for (const [target, expected, noted = /^$/] of resets) {
        const { offsets, notes } = await plan(target);
        assert.deepEqual(
          offsets.map(({ offset }) => offset),
          expected,
          target.to,
        );
        const lines = notes.map(
          ({ isWarning, text }) => `${isWarning ? "warning" : "note"} ${text}`,
        );
        assert.match(lines.join("\n"), noted);
      }
    }));
}

test("topics are deleted by name or by id, and a failure names only its own topic", () =>
  withRecords(async (admin) => {
    await admin.createTopic({ name: "kept" });
    const { topicId } = await admin.describeTopic("t");
    await admin.deleteTopics([{ topicId }]);
    await assert.rejects(admin.deleteTopics([{ topicId }, "u"]), /1 of 2 topics were not deleted/);
    assert.deepEqual(
      (await admin.listTopics()).map(({ name }) => name),
      ["kept"],
    );
  }));

test("the offsets of a consumer group are deleted by partition, or with the group", () =>
  withRecords(async (admin) => {
    const kept = { ...first, offset: 9, leaderEpoch: 4, metadata: "note" };
    const deleted = { ...second, offset: 7 };
    for (const groupId of ["g", "kept"])
      await admin.alterConsumerGroupOffsets(groupId, [kept, deleted]);

    await admin.deleteConsumerGroupOffsets("g", [second]);
    assert.deepEqual(
      await admin.listConsumerGroupOffsets([
        { groupId: "g", partitions: [second, first] },
        { groupId: "kept" },
      ]),
      [
        [{ ...second, offset: -1, leaderEpoch: -1, metadata: "" }, kept],
        [kept, { ...deleted, leaderEpoch: -1, metadata: "" }],
      ],
    );

    await assert.rejects(admin.deleteConsumerGroups(["missing", "g"]), /1 of 2 .*group missing/s);
    await assert.rejects(admin.deleteConsumerGroupOffsets("g", [first]), {
      code: "GROUP_ID_NOT_FOUND",
    });
    assert.deepEqual(await groupsOf(admin), ["kept"]);
  }));

test("the tools' admin returns an outcome for each item, and retries a loading coordinator", () =>
  withRecords(async (admin, kafka, cluster) => {
    const tool = new ToolAdmin(clusterBehind(kafka));
    const errorsOf = (outcomes: readonly { error: string }[]) => outcomes.map(({ error }) => error);
    const offsets = [0, 7, 1].map((offset, partition) => ({ topic: "t", partition, offset }));
    cluster.failNext({ api: "OffsetCommit", error: "COORDINATOR_LOAD_IN_PROGRESS" });
    assert.deepEqual(errorsOf(await tool.alterGroupOffsets("g", offsets)).toSorted(), [
      "NONE",
      "NONE",
      "UNKNOWN_TOPIC_OR_PARTITION",
    ]);

    assert.deepEqual(await tool.deleteGroupOffsets("g", [second]), [{ ...second, error: "NONE" }]);
    assert.deepEqual(await tool.listGroupOffsets("g"), [
      { ...first, offset: 0, leaderEpoch: -1, metadata: "" },
    ]);
    cluster.failNext({ api: "OffsetFetch", error: "GROUP_AUTHORIZATION_FAILED" });
    await assert.rejects(tool.listGroupOffsets("g"), { code: "GROUP_AUTHORIZATION_FAILED" });

    assert.deepEqual(errorsOf(await tool.deleteGroups(["missing", "g"])), [
      "GROUP_ID_NOT_FOUND",
      "NONE",
    ]);
    await assert.rejects(tool.deleteGroupOffsets("g", [first]), { code: "GROUP_ID_NOT_FOUND" });
    assert.deepEqual(await groupsOf(admin), []);
  }));

test("the offsets of a share group are deleted by topic, or with the group", () =>
  withRecords(async (admin, _, cluster) => {
    await admin.alterShareGroupOffsets("g", [
      { ...first, startOffset: 9 },
      { ...other, startOffset: 0 },
    ]);

    await assert.rejects(
      admin.deleteShareGroupOffsets("g", ["missing", "u"]),
      /1 of 2 .*topic missing/s,
    );
    await cluster.brokers[0]!.stop();
    const listing = admin.listShareGroupOffsets({ groupId: "g", partitions: [other, first] });
    await cluster.brokers[0]!.start();
    assert.partialDeepStrictEqual(await listing, [
      { ...other, startOffset: -1, leaderEpoch: -1, lag: -1 },
      { ...first, startOffset: 9, lag: 11 },
    ]);

    await admin.deleteShareGroups(["g"]);
    await assert.rejects(admin.deleteShareGroupOffsets("g", ["t"]), { code: "GROUP_ID_NOT_FOUND" });
  }));

test("members are removed from a group by instance id, or all at once", () =>
  withRecords(async (admin, kafka, cluster) => {
    const members = async () =>
      (await admin.describeConsumerGroups(["g"]))[0]!.members
        .map((each) => String(each.groupInstanceId))
        .toSorted();
    const polls = ["a", "b", undefined].map((groupInstanceId) =>
      kafka.consumer({ groupId: "g", topics: ["u"], groupInstanceId }).poll({ timeoutMs: 20_000 }),
    );
    await Promise.all([...polls, cluster.waitForGroup("g", { members: 3 })]);

    await assert.rejects(
      admin.removeMembersFromConsumerGroup("g", { groupInstanceIds: ["missing", "b"] }),
      /1 of 2 .*member missing/s,
    );
    assert.deepEqual(await members(), ["a", "null"]);
    await admin.removeMembersFromConsumerGroup("g");
    assert.deepEqual(await members(), []);
  }));
