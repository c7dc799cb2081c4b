import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { LeaderEpochCache } from "../log/leader-epoch-cache.ts";
import { afterFetch, afterOutOfRange, type FollowedLog } from "./follower-rules.ts";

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
    assert.deepEqual(afterFetch(log, { error: "NONE", diverging: undefined }), { kind: "append" });
  });

  test("truncates to the leader's end offset of the diverging epoch", () => {
    const shorter = { epoch: 3, endOffset: 80 };
    assert.deepEqual(afterFetch(log, { error: "NONE", diverging: shorter }), {
      kind: "truncate",
      offset: 80,
    });
  });

  test("truncates to the end of its own earlier epoch if it lacks the diverging epoch", () => {
    const other = { epoch: 2, endOffset: 90 };
    assert.deepEqual(afterFetch(log, { error: "NONE", diverging: other }), {
      kind: "truncate",
      offset: 60,
    });
  });

  test("waits for new metadata after FENCED_LEADER_EPOCH", () => {
    const error = "FENCED_LEADER_EPOCH";
    assert.deepEqual(afterFetch(log, { error, diverging: undefined }), { kind: "wait" });
  });

  test("reports an error that new metadata cannot fix", () => {
    const error = "TOPIC_AUTHORIZATION_FAILED";
    assert.deepEqual(afterFetch(log, { error, diverging: undefined }), { kind: "report" });
  });

  test("after OFFSET_OUT_OF_RANGE, restarts at the leader's log start or truncates to its log end", () => {
    assert.deepEqual(afterFetch(log, { error: "OFFSET_OUT_OF_RANGE", diverging: undefined }), {
      kind: "find-start",
    });
    assert.deepEqual(afterOutOfRange(log, { startOffset: 200, endOffset: 300 }), {
      kind: "restart",
      offset: 200,
    });
    assert.deepEqual(afterOutOfRange(log, { startOffset: 0, endOffset: 50 }), {
      kind: "truncate",
      offset: 50,
    });
  });
});
