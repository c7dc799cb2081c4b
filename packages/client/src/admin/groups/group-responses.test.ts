// Responses that Naru's broker cannot be made to send on demand.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, codeOf, type ErrorName } from "@naru/protocol";
import { encodeAlterShareGroupOffsetsResponse } from "@naru/protocol/messages/alter-share-group-offsets";
import { encodeDeleteGroupsResponse } from "@naru/protocol/messages/delete-groups";
import { encodeDescribeShareGroupOffsetsResponse } from "@naru/protocol/messages/describe-share-group-offsets";
import { encodeFindCoordinatorResponse } from "@naru/protocol/messages/find-coordinator";
import {
  decodeListOffsetsRequest,
  encodeListOffsetsResponse,
} from "@naru/protocol/messages/list-offsets";
import { script, ScriptedCluster, TOPIC_ID } from "../../scripted-broker.fixture.ts";
import { Admin } from "../admin.ts";
import { deleteGroups } from "./delete-groups.ts";
import { planOffsetReset } from "./offset-reset-plan.ts";

const topicPartition = { topic: "t", partition: 0 };
const ignore = (): void => {};

/** Starts the coordinator of "g", whose start offset is 9. It first returns each of the errors. */
async function start(errors: ErrorName[] = [], lag = 11): Promise<ScriptedCluster> {
  const cluster = await ScriptedCluster.start();
  const coordinators = [
    { key: "g", nodeId: 1, host: "broker1", port: 9092, errorCode: 0, errorMessage: null },
  ];
  const topics = () => {
    const errorCode = codeOf(errors.shift() ?? "NONE");
    const partitions = [{ partitionIndex: 0, startOffset: 9, leaderEpoch: 2, lag, errorCode }];
    return [{ topicName: "t", topicId: TOPIC_ID, partitions }];
  };

  cluster.topics.set("t", { leaders: [1] });
  cluster.on(
    apis.FindCoordinator,
    script(ignore, encodeFindCoordinatorResponse, () => ({ coordinators })),
  );
  cluster.on(
    apis.DescribeShareGroupOffsets,
    script(ignore, encodeDescribeShareGroupOffsetsResponse, () => ({
      throttleTimeMs: 0,
      groups: [{ groupId: "g", errorCode: 0, topics: topics() }],
    })),
  );
  cluster.on(
    apis.AlterShareGroupOffsets,
    script(ignore, encodeAlterShareGroupOffsetsResponse, () => ({
      throttleTimeMs: 0,
      errorCode: 0,
      responses: topics(),
    })),
  );
  return cluster;
}

test("listing share group offsets retries the errors of coordinators and leaders, and no other", async () => {
  const code = "TOPIC_AUTHORIZATION_FAILED";
  const cluster = await start(["NOT_COORDINATOR", "NOT_LEADER_OR_FOLLOWER", code]);
  await assert.rejects(cluster.run(new Admin(cluster.client()).listShareGroupOffsets("g")), {
    code,
  });
});

test("altering share group offsets retries a topic that the coordinator does not know yet", async () => {
  const cluster = await start(["UNKNOWN_TOPIC_OR_PARTITION"]);
  await cluster.run(
    new Admin(cluster.client()).alterShareGroupOffsets("g", [
      { ...topicPartition, startOffset: 4 },
    ]),
  );
  assert.equal(cluster.countOf(apis.AlterShareGroupOffsets), 2);
});

test("a group that the response omits is not reported as deleted", async () => {
  const cluster = await start();
  const results = [{ groupId: "other", errorCode: 0, errorMessage: null }];
  cluster.on(
    apis.DeleteGroups,
    script(ignore, encodeDeleteGroupsResponse, () => ({ throttleTimeMs: 0, results })),
  );
  const [outcome] = await cluster.run(deleteGroups(cluster.client(), ["g"]));
  assert.equal(outcome?.error, "UNKNOWN_SERVER_ERROR");
});

test("a share group shifts from the end of the log only if it has no lag", async () => {
  const from3To20 = script(decodeListOffsetsRequest, encodeListOffsetsResponse, ({ topics }) => {
    const offset = topics[0]!.partitions[0]!.timestamp === -2 ? 3 : 20;
    return { topics: [{ name: "t", partitions: [{ partitionIndex: 0, errorCode: 0, offset }] }] };
  });
  const shift = { to: "shift", by: -2 } as const;
  for (const [lag, target, committed, offset] of [
    [0, shift, 20, 18],
    [5, shift, 15, 7],
    [-1, shift, 9, 7],
    [0, { to: "current" }, 20, 9],
  ] as const) {
    const cluster = await start([], lag);
    cluster.on(apis.ListOffsets, from3To20);
    const request = { groupId: "g", partitions: [topicPartition], target, isShareGroup: true };
    const { offsets } = await cluster.run(planOffsetReset(cluster.client(), request));
    assert.partialDeepStrictEqual(offsets, [
      { ...topicPartition, startOffset: 3, endOffset: 20, committed, offset },
    ]);
  }
});
