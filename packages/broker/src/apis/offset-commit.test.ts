import assert from "node:assert/strict";
import { test } from "node:test";
import { codeOf } from "@naru/protocol";
import {
  offsetCommitCall,
  type OffsetCommitResponseDraft,
} from "@naru/protocol/messages/offset-commit";
import type { GroupRequest } from "../coordinator/group/group-coordinator.ts";
import type { ApiBroker } from "./api-broker.ts";
import { call, testBroker, topicId, withTopic } from "./api.fixture.ts";
import { offsetCommitApi } from "./offset-commit.ts";

/** A coordinator stub that returns 1000, 1001, ... as the error codes of its partitions. */
function run(_groupId: string, request: GroupRequest<OffsetCommitResponseDraft>): void {
  let errorCode = 1_000;
  const topics = request.errorResponse("NONE").topics.map((topic) => ({
    ...topic,
    partitions: topic.partitions.map((one) => ({ ...one, errorCode: errorCode++ })),
  }));
  request.done({ topics });
}

for (const [version, unknownTopic] of [
  [9, codeOf("UNKNOWN_TOPIC_OR_PARTITION")],
  [10, codeOf("UNKNOWN_TOPIC_ID")],
] as const) {
  test(`OffsetCommit v${version} maps each result to its partition when some partitions are unknown`, async () => {
    const image = withTopic(withTopic(testBroker().metadata, "orders", [{}, {}]), "bills", [{}]);
    const groups = { shards: { run } } as unknown as ApiBroker["groups"];
    const requested = [
      ["gone", 0],
      ["bills", 7],
      ["orders", 1, 9, 0],
      ["bills", 0],
      ["orders", 1],
    ] as const;
    const topics = requested.map(([name, ...indexes]) => ({
      name,
      topicId: topicId(name[0]!),
      partitions: indexes.map((partitionIndex) => ({
        partitionIndex,
        committedOffset: 5,
        committedMetadata: null,
      })),
    }));
    const api = offsetCommitApi({ groups, image: () => image });
    const response = await call(api, offsetCommitCall, {
      version,
      request: { groupId: "g", memberId: "", topics },
    });
    const unknown = codeOf("UNKNOWN_TOPIC_OR_PARTITION");
    assert.deepEqual(
      response.topics.map(({ partitions }) => partitions.map(({ errorCode }) => errorCode)),
      [[unknownTopic], [unknown], [1_000, unknown, 1_001], [1_002], [1_003]],
    );
  });
}
