import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { ZERO_UUID, errorByCode } from "@naru/protocol";
import type { OffsetCommitResponseDraft } from "@naru/protocol/messages/offset-commit";
import type { SyncGroupResponseDraft } from "@naru/protocol/messages/sync-group";
import { ConsumerClient, type MemberSettings } from "./consumer/consumer.fixture.ts";
import { GroupRig, untagged } from "./group.fixture.ts";
import { commitOffsets, failedCommit } from "./offsets/commit-offsets.ts";

// Appending an oversized batch fails and forces the shard to reload all its groups. An oversized
// request must therefore be rejected up front, so that only its sender is affected.
describe("data that exceeds the batch size", () => {
  test("in a leader's assignments fails the pending SyncGroup requests and starts a rebalance", async () => {
    const rig = new GroupRig({ initialRebalanceDelayMs: 0 });
    const group = { groupId: "g", memberId: "" };
    let memberId = "";
    rig.join("a", group, (response) => (memberId = response.memberId ?? ""));
    rig.join("a", { ...group, memberId }, () => {});
    await rig.clock.advance(1);
    const { state } = rig;
    const generationId = rig.classicGroup("g")!.generationId;
    const responses: SyncGroupResponseDraft[] = [];
    const sync = (bytes: number): void =>
      rig.sync(
        { ...group, memberId, generationId },
        new Map([[memberId, "x".repeat(bytes)]]),
        (a) => responses.push(a),
      );
    sync(1_000_000);
    assert.deepEqual(
      responses.map(({ errorCode }) => errorByCode(errorCode ?? 0)),
      ["UNKNOWN_SERVER_ERROR"],
    );
    assert.equal(rig.classicGroup("g")?.state, "PreparingRebalance");
    assert.match(rig.warnings.join(), /group g with 1 members is too large.*max\.message\.bytes/);
    assert.equal(rig.state, state, "the shard was not reloaded");
    rig.checkReplay();
  });

  test("in a subscription is rejected, and leaves the group unchanged", () => {
    const rig = new GroupRig();
    rig.topics.create("orders", 2);
    const { state } = rig;
    const errors: string[] = [];
    const join = (memberId: string, settings: MemberSettings): void =>
      new ConsumerClient(rig, memberId, settings).join(({ errorCode }) =>
        errors.push(errorByCode(errorCode ?? 0)),
      );
    join("small", { topics: ["orders"] });
    const names = Array.from({ length: 40 }, (_, index) => `${index}${"x".repeat(30_000)}`);
    join("large", { topics: ["orders", ...names] });
    assert.deepEqual(errors, ["NONE", "UNKNOWN_SERVER_ERROR"]);
    assert.match(rig.warnings.join(), /member large of group g is too large/);
    assert.equal(rig.state, state, "the shard was not reloaded");
    assert.deepEqual([...rig.state.getOrCreateConsumerGroup("g").members.keys()], ["small"]);
    rig.checkReplay();
  });

  test("in an offset commit is rejected with INVALID_COMMIT_OFFSET_SIZE", () => {
    for (const [batchBytesMax, fitting] of [
      [100, 0],
      [500, 5],
    ] as const) {
      const rig = new GroupRig();
      Object.assign(rig.log, { batchBytesMax });
      const { state } = rig;
      for (let count = 1; count <= 10; count += 1) {
        const expected = count <= fitting ? "NONE" : "INVALID_COMMIT_OFFSET_SIZE";
        assert.deepEqual(commitErrors(rig, count), [expected]);
      }
      assert.equal(rig.state, state, "the shard was not reloaded");
      assert.equal(state.offsets.keysOf("g").length, fitting);
    }
  });
});

/** Commits offsets for `count` partitions and returns the distinct errors. */
function commitErrors(rig: GroupRig, count: number): string[] {
  const partitions = Array.from({ length: count }, (_, partitionIndex) => ({
    partitionIndex,
    committedOffset: 1,
    committedLeaderEpoch: -1,
    committedMetadata: "",
    ...untagged,
  }));
  const request = {
    groupId: "g",
    generationIdOrMemberEpoch: -1,
    memberId: "",
    groupInstanceId: null,
    retentionTimeMs: -1,
    topics: [{ name: "orders", topicId: ZERO_UUID, partitions, ...untagged }],
    ...untagged,
  };
  const errors = new Set<string>();
  rig.submit<OffsetCommitResponseDraft>(
    (context, to) => commitOffsets(context, { request, apiVersion: 9, to }),
    {
      errorResponse: (error) => failedCommit(request, error),
      done: ({ topics }) => {
        for (const { errorCode } of topics[0]!.partitions) errors.add(errorByCode(errorCode ?? 0));
      },
    },
  );
  return [...errors];
}
