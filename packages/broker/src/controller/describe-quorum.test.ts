import assert from "node:assert/strict";
import { test } from "node:test";
import { describeQuorum } from "./describe-quorum.ts";

const voter = {
  nodeId: 1,
  directoryId: "sZ0bUBZpSUyqy2OsNa__QQ",
  epoch: 3,
  endOffset: 42,
  listeners: [{ name: "CONTROLLER", host: "localhost", port: 9093 }],
  nowMs: 7,
};

type RequestedTopic = readonly [topic: string, ...partitions: number[]];

function describe(...requested: readonly RequestedTopic[]): string {
  const topics = requested.map(([topicName, ...partitions]) => ({
    topicName,
    partitions: partitions.map((partitionIndex) => ({ partitionIndex })),
  }));
  const response = describeQuorum({ voter: () => voter }, { topics }).response;
  assert.equal(response.errorMessage, "");
  const partitions = response.topics.flatMap((topic) => topic.partitions);
  const errors = partitions.map(({ errorCode, errorMessage }) => `${errorCode}:${errorMessage}`);
  return [...errors, `${response.nodes.length} nodes`].join(" ");
}

test("the quorum is described if the request names only the metadata partition", () => {
  assert.equal(describe(["__cluster_metadata", 0]), "0: 1 nodes");
});

// The expected responses match Apache Kafka 4.3.1.
test("a request for anything but the metadata partition gets UNKNOWN_TOPIC_OR_PARTITION and no nodes", () => {
  const unknown = "3:This server does not host this topic-partition.";
  assert.equal(describe(), "0 nodes");
  assert.equal(describe(["__cluster_metadata"]), "0 nodes");
  assert.equal(describe(["__cluster_metadata", 1]), `${unknown} 0 nodes`);
  assert.equal(describe(["__cluster_metadata", 0, 1]), `${unknown} ${unknown} 0 nodes`);
  assert.equal(describe(["__cluster_metadata", 0], ["orders", 0]), `${unknown} ${unknown} 0 nodes`);
});
