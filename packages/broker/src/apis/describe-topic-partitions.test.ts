import assert from "node:assert/strict";
import { test } from "node:test";

import {
  describeTopicPartitionsCall,
  type DescribeTopicPartitionsRequestDraft,
} from "@naru/protocol/messages/describe-topic-partitions";

import { call, testBroker, withTopic } from "./api.fixture.ts";
import { describeTopicPartitionsApi } from "./describe-topic-partitions.ts";

function send(request: DescribeTopicPartitionsRequestDraft) {
  const broker = testBroker();
  for (const [name, count] of [
    ["apples", 3],
    ["bananas", 0],
    ["cherries", 2],
  ] as const) {
    const partitions = Array.from({ length: count }, () => ({ elr: [4], lastKnownElr: [5] }));
    broker.metadata = withTopic(broker.metadata, name, partitions);
  }
  return call(describeTopicPartitionsApi(broker), describeTopicPartitionsCall, {
    version: 0,
    request,
  });
}

function names(...topics: string[]) {
  return topics.map((name) => ({ name }));
}

/** Formats each topic with its partition indexes, such as `apples 0 1 2`. */
function shown(response: Awaited<ReturnType<typeof send>>): string[] {
  return response.topics.map(({ name, partitions }) =>
    [name, ...partitions.map(({ partitionIndex }) => partitionIndex)].join(" "),
  );
}

test("an empty topic list describes all topics, sorted by name, with their eligible leader replicas", async () => {
  const response = await send({ topics: [] });
  assert.deepEqual(shown(response), ["apples 0 1 2", "bananas", "cherries 0 1"]);
  assert.equal(response.nextCursor, null);
  const [partition] = response.topics[0]!.partitions;
  assert.deepEqual(partition?.eligibleLeaderReplicas, [4]);
  assert.deepEqual(partition.lastKnownElr, [5]);
  assert.equal(response.topics[0]?.topicAuthorizedOperations, 3_576);
});

test("following the cursor with a limit of 1 returns every partition once", async () => {
  const pages: string[] = [];
  let cursor: DescribeTopicPartitionsRequestDraft["cursor"] = null;
  for (let page = 0; page < 10; page += 1) {
    const response = await send({ topics: [], responsePartitionLimit: 1, cursor });
    pages.push(shown(response).join(", "));
    cursor = response.nextCursor;
    if (cursor === null) break;
  }
  assert.deepEqual(pages, [
    "apples 0",
    "apples 1",
    "apples 2",
    "bananas, cherries 0",
    "cherries 1",
  ]);
});

test("the cursor points to the next topic when the limit is reached at the end of a topic", async () => {
  const response = await send({ topics: [], responsePartitionLimit: 3 });
  assert.deepEqual(response.nextCursor, { topicName: "bananas", partitionIndex: 0 });
});

test("returns errors for unknown topics and invalid topic names", async () => {
  const response = await send({ topics: names("dates", "cherries", "no/name") });
  assert.deepEqual(
    response.topics.map(({ name, errorCode }) => [name, errorCode]),
    [
      ["cherries", 0],
      ["dates", 3],
      ["no/name", 17],
    ],
  );
});

test("a request for all topics accepts a cursor on a topic that no longer exists", async () => {
  const response = await send({ topics: [], cursor: { topicName: "bb", partitionIndex: 7 } });
  assert.deepEqual(shown(response), ["cherries 0 1"]);
});

test("rejects a cursor on a topic that is not in the request", async () => {
  const cursor = { topicName: "bananas", partitionIndex: 0 };
  const response = await send({ topics: names("cherries"), cursor });
  assert.deepEqual(
    response.topics.map(({ errorCode }) => errorCode),
    [42],
  );
});
