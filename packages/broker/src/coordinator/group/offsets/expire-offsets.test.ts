import assert from "node:assert/strict";
import { test } from "node:test";
import { ZERO_UUID } from "@naru/protocol";
import type { OffsetCommitResponseDraft } from "@naru/protocol/messages/offset-commit";
import { GroupRig, untagged } from "../group.fixture.ts";
import { commitOffsets, failedCommit } from "./commit-offsets.ts";
import { deleteOffsetsOfTopics } from "./delete-offsets.ts";

/** Offsets of 40 partitions, whose tombstones do not fit into one batch. */
function rigWithOffsets(): GroupRig {
  const rig = new GroupRig();
  for (let index = 0; index < 40; index += 1) commit(rig, index);
  Object.assign(rig.log, { batchBytesMax: 300 });
  return rig;
}

function commit(rig: GroupRig, partitionIndex: number, groupId = "g"): void {
  const partitions = [
    { partitionIndex, committedOffset: 1, committedLeaderEpoch: -1, committedMetadata: null },
  ].map((one) => ({ ...one, ...untagged }));
  const request = {
    groupId,
    generationIdOrMemberEpoch: -1,
    memberId: "",
    groupInstanceId: null,
    retentionTimeMs: -1,
    topics: [{ name: "orders", topicId: ZERO_UUID, partitions, ...untagged }],
    ...untagged,
  };
  const call = { request, apiVersion: 9 };
  rig.submit<OffsetCommitResponseDraft>((context, to) => commitOffsets(context, { ...call, to }), {
    errorResponse: (error) => failedCommit(request, error),
    done: () => {},
  });
}

test("offsets expire even if their tombstones exceed one batch", async () => {
  const rig = rigWithOffsets();
  await rig.clock.advance(80_000);
  assert.equal(rig.state.offsets.keysOf("g").length, 0);
  assert.equal(rig.state.groups.size, 0);
  rig.checkReplay();
});

test("offsets are deleted with their topic even if their tombstones exceed one batch", () => {
  const rig = rigWithOffsets();
  rig.submit<string>(
    (context, to) => {
      deleteOffsetsOfTopics(context, new Set(["orders"]));
      context.step.reply(to, "done");
    },
    { errorResponse: (error) => error, done: (response) => assert.equal(response, "done") },
  );
  assert.equal(rig.state.offsets.keysOf("g").length, 0);
  rig.checkReplay();
});

test("expiry of many groups is split into short steps", async () => {
  const rig = new GroupRig();
  for (let index = 0; index < 500; index += 1) commit(rig, 0, `group-${index}`);
  const { groups } = rig.state;
  while (groups.size === 500) await rig.clock.advance(5);
  assert.ok(groups.size >= 400, `${500 - groups.size} groups expired in one step`);
  await rig.clock.advance(100);
  assert.equal(groups.size, 0);
  rig.checkReplay();
});

test("the deletion of a topic visits only the groups that have offsets for it", async () => {
  const rig = rigWithOffsets();
  const { offsets } = rig.state;
  assert.deepEqual([...offsets.groupsOf(["orders"])], ["g"]);
  assert.equal(offsets.groupsOf(["payments"]).size, 0);
  await rig.clock.advance(80_000);
  assert.equal(offsets.groupsOf(["orders"]).size, 0);
});

test("an expiry pass yields even if the groups that it visits have nothing to expire", async () => {
  const rig = new GroupRig();
  const commitAll = (): void => {
    for (let index = 0; index < 900; index += 1) commit(rig, 0, `group-${index}`);
  };
  commitAll();
  commit(rig, 0, "idle");
  await rig.clock.advance(5_000);
  commitAll();

  // After a restart, the first pass starts after exactly one check interval.
  await rig.clock.advance(47_000);
  rig.restart();
  await rig.clock.advance(rig.config.offsetsRetentionCheckIntervalMs);
  assert.equal(rig.state.groups.size, 901);
  await rig.clock.advance(100);
  assert.equal(rig.state.groups.size, 900);
});

test("a partition with a committed and a pending offset is listed once for deletion", () => {
  const rig = new GroupRig();
  commit(rig, 3);
  const keys = [3, 4].map((partition) => ({ group: "g", topic: "orders", partition }));
  const pending = { offset: 9, leaderEpoch: -1, metadata: "", commitTimestamp: 0 };

  for (const key of keys) rig.state.offsets.replayPending(77, key, pending);
  assert.deepEqual(rig.state.offsets.keysOf("g"), keys);
});
