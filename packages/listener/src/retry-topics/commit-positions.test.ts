import assert from "node:assert/strict";
import { test } from "node:test";
import type { TopicPartition } from "@naru/client";
import { errorWithCode, ListenerScene } from "../listener-scene.fixture.ts";
import { awaitPositions, commitPositions } from "./commit-positions.ts";

const group = { groupId: "g", topics: new Map(Object.entries({ a: 2, b: 1 })) };
const member = () => ({ groupId: "g", memberId: "m", generationId: 1, groupInstanceId: null });
const nameOf = ({ topic, partition }: TopicPartition): string => `${topic}-${partition}`;

/** Each log starts at 3, has its last stable offset at 8, and ends at 9. */
function setUp(scene: ListenerScene, offsets: Record<string, number>) {
  const state = { offsets, calls: [] as string[], error: undefined as Error | undefined };
  const admin = {
    async listOffsets(queries: { spec: string }[], { isolationLevel = "" }) {
      state.calls.push("log offsets");
      const end = isolationLevel === "read_committed" ? 8 : 9;
      return queries.map((query) => ({ ...query, offset: query.spec === "earliest" ? 3 : end }));
    },
    async listConsumerGroupOffsets(query: { groupId: string; partitions: TopicPartition[] }) {
      state.calls.push(`offsets of ${query.groupId}`);
      return query.partitions.map((topicPartition) =>
        nameOf(topicPartition) in offsets
          ? { ...topicPartition, offset: offsets[nameOf(topicPartition)] }
          : undefined,
      );
    },
    async alterConsumerGroupOffsets(
      id: string,
      committed: (TopicPartition & { offset: number })[],
    ) {
      state.calls.push(`commit for ${id}`);
      if (state.error !== undefined) throw state.error;
      for (const each of committed) offsets[nameOf(each)] = each.offset;
    },
  };
  return { state, kafka: scene.kafka({ admin: () => admin }) };
}

test("commitPositions lists the log offsets first, and commits only partitions without an offset", () =>
  ListenerScene.run(async (scene) => {
    for (const [spec, offset] of [
      ["earliest", 3],
      ["latest", 8],
    ] as const) {
      const { state, kafka } = setUp(scene, { "a-0": 0, "a-1": -1 });
      assert.equal(await commitPositions(kafka, group, spec), true);
      assert.deepEqual(state.offsets, { "a-0": 0, "a-1": offset, "b-0": offset });
      assert.deepEqual(state.calls.splice(0), ["log offsets", "offsets of g", "commit for g"]);
      assert.equal(await commitPositions(kafka, group, spec), true);
      assert.deepEqual(state.calls, ["log offsets", "offsets of g"]);
    }
  }));

test("commitPositions returns false if the group has members, and throws any other error", () =>
  ListenerScene.run(async (scene) => {
    const { state, kafka } = setUp(scene, {});
    state.error = errorWithCode("UNKNOWN_MEMBER_ID");
    assert.equal(await commitPositions(kafka, group, "latest"), false);
    state.error = errorWithCode("GROUP_AUTHORIZATION_FAILED");
    await assert.rejects(commitPositions(kafka, group, "latest"), state.error);
  }));

test("awaitPositions returns when every partition has a committed offset, or when it is stopped", () =>
  ListenerScene.run(async (scene) => {
    const { state, kafka } = setUp(scene, { "a-0": 0, "a-1": 5 });
    await awaitPositions(kafka, group, { member, isStopped: () => state.calls.length === 2 });
    assert.equal(scene.clock.monotonicMs(), 1_200);
    scene.clock.schedule(250, () => (state.offsets["b-0"] = 0));
    await awaitPositions(kafka, group, { member, isStopped: () => false });
    assert.deepEqual([scene.clock.monotonicMs(), scene.logs()], [1_500, []]);
  }));

test("awaitPositions commits the log start after 30 s, and retries during a rebalance", () =>
  ListenerScene.run(async (scene) => {
    const { state, kafka } = setUp(scene, { "a-0": 5 });
    state.error = errorWithCode("ILLEGAL_GENERATION");
    scene.clock.schedule(30_050, () => (state.error = undefined));
    await awaitPositions(kafka, group, { member, isStopped: () => false });
    assert.deepEqual([scene.clock.monotonicMs(), scene.logs()], [31_100, []]);
    assert.deepEqual(state.offsets, { "a-0": 5, "a-1": 3, "b-0": 3 });
  }));
