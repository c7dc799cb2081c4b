import assert from "node:assert/strict";
import { test } from "node:test";
import { apis } from "@naru/protocol";
import {
  decodeFindCoordinatorRequest,
  encodeFindCoordinatorResponse,
} from "@naru/protocol/messages/find-coordinator";
import {
  decodeOffsetCommitRequest,
  encodeOffsetCommitResponse,
  type OffsetCommitRequest,
} from "@naru/protocol/messages/offset-commit";
import { script, ScriptedCluster } from "../../scripted-broker.fixture.ts";
import { Admin } from "../admin.ts";

const offsets = [{ topic: "t", partition: 0, offset: 7, metadata: "note" }];
const member = { groupId: "g", memberId: "m", generationId: 3, groupInstanceId: "static" };

interface Commits {
  readonly cluster: ScriptedCluster;
  readonly admin: Admin;
  readonly requests: { readonly request: OffsetCommitRequest; readonly version: number }[];
}

async function start(): Promise<Commits> {
  const cluster = await ScriptedCluster.start();
  const endpoint = { nodeId: 1, host: "broker1", port: 9092 };
  cluster.on(
    apis.FindCoordinator,
    script(decodeFindCoordinatorRequest, encodeFindCoordinatorResponse, () => ({
      coordinators: [{ key: "g", ...endpoint, errorCode: 0, errorMessage: null }],
    })),
  );
  const requests: Commits["requests"] = [];
  cluster.on(
    apis.OffsetCommit,
    script(decodeOffsetCommitRequest, encodeOffsetCommitResponse, (request, version) => {
      requests.push({ request, version });
      return { topics: [{ name: "t", partitions: [{ partitionIndex: 0, errorCode: 0 }] }] };
    }),
  );
  return { cluster, admin: new Admin(cluster.client()), requests };
}

test("retentionMs is sent with OffsetCommit version 4, the last version that has the field", async () => {
  const { cluster, admin, requests } = await start();
  const options = { member, retentionMs: 1_000 };
  await cluster.run(admin.alterConsumerGroupOffsets("g", offsets, options));
  await cluster.run(admin.alterConsumerGroupOffsets("g", offsets, { member }));
  const found = requests.map(({ version, request }) => {
    const { retentionTimeMs, memberId, generationIdOrMemberEpoch, groupInstanceId } = request;
    return [version, retentionTimeMs, memberId, generationIdOrMemberEpoch, groupInstanceId];
  });
  assert.deepEqual(found, [
    [4, 1_000, "m", 3, null],
    [9, -1, "m", 3, "static"],
  ]);
});

test("retentionMs fails with UNSUPPORTED_VERSION if the broker does not support version 4", async () => {
  const { cluster, admin, requests } = await start();
  cluster.versions.set(apis.OffsetCommit.key, { min: 5, max: 10 });
  const commit = admin.alterConsumerGroupOffsets("g", offsets, { retentionMs: 1_000 });
  await assert.rejects(cluster.run(commit), { code: "UNSUPPORTED_VERSION" });
  assert.equal(requests.length, 0);
});
