import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeOffsetMetadata, withTopicIds } from "../../consumer/offset-metadata.ts";
import { consumerResetEffect, shareResetEffect, type ResetEffect } from "./reset-effect.ts";

const LOG = { startOffset: 10, endOffset: 50 };
const ids = { clusterId: "cluster", topicId: "topic" };
const forward = { ids, keepsCompleted: true };

function countsOf({ skippedCount, reprocessedCount, isUpperBound }: ResetEffect): string {
  return `${isUpperBound ? "at most " : ""}${skippedCount} ${reprocessedCount}`;
}

test("only records that are in the log count, also without a commit", () => {
  for (const [committed, offset, counts] of [
    [undefined, 50, "40 0"],
    [undefined, 10, "0 0"],
    [2, 15, "5 0"],
    [90, 45, "0 5"],
  ] as const) {
    const commit = committed === undefined ? undefined : { offset: committed };
    assert.equal(countsOf(consumerResetEffect({ ...LOG, offset }, commit, forward)), counts);
  }
});

test("kept ranges have their leader epoch, and end with the log", () => {
  const metadata = encodeOffsetMetadata(20, [{ from: 21, to: 60 }], undefined, 7);
  assert.equal(
    consumerResetEffect({ ...LOG, offset: 25 }, { offset: 20, metadata }, forward).metadata,
    encodeOffsetMetadata(25, [{ from: 25, to: 50 }], undefined, 7),
  );
});

test("the ranges of a deleted topic or of another offset are not kept", () => {
  const ranges = encodeOffsetMetadata(20, [{ from: 21, to: 40 }]);
  const ofDeletedTopic = withTopicIds({ offset: 20, metadata: ranges }, { ...ids, topicId: "old" });
  for (const commit of [
    { offset: 20, metadata: ofDeletedTopic },
    { offset: 19, metadata: ranges },
  ])
    assert.equal(consumerResetEffect({ ...LOG, offset: 25 }, commit, forward).metadata, "");
});

test("a share group's counts are exact unless the new offset is among its unfinished records", () => {
  for (const [stored, offset, counts] of [
    [undefined, 50, "40 0"],
    [{ offset: 20, lag: 3 }, 15, "0 32"],
    [{ offset: 20, lag: 3 }, 50, "3 0"],
    [{ offset: 20, lag: 3 }, 40, "at most 3 10"],
    [{ offset: 20, lag: 0 }, 40, "0 10"],
    [{ offset: 20, lag: -1 }, 40, "20 0"],
  ] as const)
    assert.equal(countsOf(shareResetEffect({ ...LOG, offset }, stored)), counts);
});
