import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { LeaderEpochCache } from "../log/leader-epoch-cache.ts";
import { stepAfterFetch, stepAfterOutOfRange, type FollowedLog } from "./follower-rules.ts";

function logOf(logEndOffset: number, epochs: readonly (readonly [number, number])[]): FollowedLog {
  const cache = new LeaderEpochCache();
  for (const [epoch, startOffset] of epochs) cache.assign(epoch, startOffset);
  return { logEndOffset, endOffsetForEpoch: (epoch) => cache.endOffsetFor(epoch, logEndOffset) };
}

describe("a follower", () => {
  const log = logOf(100, [
    [1, 0],
    [3, 60],
  ]);

  test("appends the records of a successful response", () => {
    assert.deepEqual(stepAfterFetch(log, { error: "NONE", diverging: undefined }), {
      kind: "append",
    });
  });

  test("truncates to the leader's end offset of the diverging epoch", () => {
    const shorter = { epoch: 3, endOffset: 80 };
    assert.deepEqual(stepAfterFetch(log, { error: "NONE", diverging: shorter }), {
      kind: "truncate",
      offset: 80,
    });
  });

  test("truncates to the end of its own earlier epoch if it lacks the diverging epoch", () => {
    const other = { epoch: 2, endOffset: 90 };
    assert.deepEqual(stepAfterFetch(log, { error: "NONE", diverging: other }), {
      kind: "truncate",
      offset: 60,
    });
  });

  test("appends if the diverging epoch has its default value of -1", () => {
    const diverging = { epoch: -1, endOffset: -1 };
    assert.deepEqual(stepAfterFetch(log, { error: "NONE", diverging }), { kind: "append" });
  });

  // The expected offsets follow Kafka's AbstractFetcherThread.getOffsetTruncationState.
  const fromEpochZero = logOf(100, [
    [0, 0],
    [3, 60],
  ]);
  for (const [what, own, epoch, endOffset, offset] of [
    ["its own end of an epoch that is longer on the leader", log, 1, 70, 60],
    ["the leader's end of epoch 0", fromEpochZero, 0, 40, 40],
    ["its own end of epoch 0 if it lacks the diverging epoch", fromEpochZero, 2, 40, 60],
    ["offset 0 if all its epochs are newer", log, 0, 40, 0],
    ["the leader's end offset if all its epochs are older", log, 5, 80, 80],
    ["no more than its log end offset", log, 5, 120, 100],
  ] as const) {
    test(`truncates to ${what}`, () => {
      const step = stepAfterFetch(own, { error: "NONE", diverging: { epoch, endOffset } });
      assert.deepEqual(step, { kind: "truncate", offset });
    });
  }

  for (const error of [
    "NOT_LEADER_OR_FOLLOWER",
    "FENCED_LEADER_EPOCH",
    "UNKNOWN_LEADER_EPOCH",
    "UNKNOWN_TOPIC_OR_PARTITION",
    "UNKNOWN_TOPIC_ID",
    "INCONSISTENT_TOPIC_ID",
  ] as const) {
    test(`waits for new metadata after ${error}`, () => {
      assert.deepEqual(stepAfterFetch(log, { error, diverging: undefined }), { kind: "wait" });
    });
  }

  test("keeps its records after OFFSET_OUT_OF_RANGE if its offset is back in the leader's range", () => {
    for (const leader of [
      { startOffset: 100, endOffset: 300 },
      { startOffset: 0, endOffset: 100 },
    ]) {
      assert.deepEqual(stepAfterOutOfRange(log, leader), { kind: "truncate", offset: 100 });
    }
  });

  test("reports an error that new metadata cannot fix", () => {
    const error = "TOPIC_AUTHORIZATION_FAILED";
    assert.deepEqual(stepAfterFetch(log, { error, diverging: undefined }), { kind: "report" });
  });

  test("after OFFSET_OUT_OF_RANGE, restarts at the leader's log start or truncates to its log end", () => {
    assert.deepEqual(stepAfterFetch(log, { error: "OFFSET_OUT_OF_RANGE", diverging: undefined }), {
      kind: "find-start",
    });
    assert.deepEqual(stepAfterOutOfRange(log, { startOffset: 200, endOffset: 300 }), {
      kind: "restart",
      offset: 200,
    });
    assert.deepEqual(stepAfterOutOfRange(log, { startOffset: 0, endOffset: 50 }), {
      kind: "truncate",
      offset: 50,
    });
  });
});
