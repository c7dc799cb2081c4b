import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeCreateTopicsRequest,
  encodeCreateTopicsResponse,
} from "@naru/protocol/messages/create-topics";
import {
  decodeDeleteGroupsRequest,
  encodeDeleteGroupsResponse,
} from "@naru/protocol/messages/delete-groups";
import {
  decodeDeleteRecordsRequest,
  encodeDeleteRecordsResponse,
} from "@naru/protocol/messages/delete-records";
import {
  decodeFindCoordinatorRequest,
  encodeFindCoordinatorResponse,
} from "@naru/protocol/messages/find-coordinator";
import type { PartialFailureError } from "../partial-failure-error.ts";
import { script, ScriptedCluster } from "../scripted-broker.fixture.ts";
import { Admin } from "./admin.ts";

async function start(): Promise<{ cluster: ScriptedCluster; admin: Admin }> {
  const cluster = await ScriptedCluster.start({ brokerCount: 2 });
  return { cluster, admin: new Admin(cluster.client()) };
}

test("only the failed partitions are retried, on their new leader", async () => {
  const { cluster, admin } = await start();
  cluster.topics.set("t", { leaders: [1, 1] });
  const requests: (readonly number[])[] = [];
  cluster.on(
    apis.DeleteRecords,
    script(decodeDeleteRecordsRequest, encodeDeleteRecordsResponse, ({ topics }) => {
      const isFirst = requests.length === 0;
      requests.push(
        topics.flatMap(({ partitions }) => partitions.map((each) => each.partitionIndex)),
      );
      if (isFirst) cluster.topics.set("t", { leaders: [1, 2] });
      const results = topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex, offset }) => ({
          partitionIndex,
          lowWatermark: offset,
          errorCode: codeOf(isFirst && partitionIndex === 1 ? "NOT_LEADER_OR_FOLLOWER" : "NONE"),
        })),
      }));
      return { throttleTimeMs: 0, topics: results };
    }),
  );
  const partitions = [0, 1].map((partition) => ({ topic: "t", partition, beforeOffset: 5 }));
  const deleted = await cluster.run(admin.deleteRecords(partitions));
  assert.deepEqual(
    deleted.map(({ partition, lowWatermark }) => [partition, lowWatermark]),
    [
      [0, 5],
      [1, 5],
    ],
  );
  assert.deepEqual(requests, [[0, 1], [1]]);
  const names = cluster.requests.filter((each) => each.startsWith("DeleteRecords"));
  assert.deepEqual(names, ["DeleteRecords@1", "DeleteRecords@2"]);
});

test("deleting a group is retried on the new coordinator after NOT_COORDINATOR", async () => {
  const { cluster, admin } = await start();
  let coordinator = 1;
  cluster.on(
    apis.FindCoordinator,
    script(decodeFindCoordinatorRequest, encodeFindCoordinatorResponse, ({ coordinatorKeys }) => ({
      coordinators: coordinatorKeys.map((key) => ({
        key,
        nodeId: coordinator,
        host: `broker${coordinator}`,
        port: 9092,
        errorCode: 0,
        errorMessage: null,
      })),
    })),
  );
  cluster.on(
    apis.DeleteGroups,
    script(decodeDeleteGroupsRequest, encodeDeleteGroupsResponse, ({ groupsNames }) => {
      const error: ErrorName = coordinator === 1 ? "NOT_COORDINATOR" : "NONE";
      coordinator = 2;
      const results = groupsNames.map((groupId) => ({ groupId, errorCode: codeOf(error) }));
      return { throttleTimeMs: 0, results };
    }),
  );
  await cluster.run(admin.deleteConsumerGroups(["g"]));
  const names = cluster.requests.filter((each) => each.startsWith("DeleteGroups"));
  assert.deepEqual(names, ["DeleteGroups@1", "DeleteGroups@2"]);
});

test("a call rejects after timeoutMs even if the broker never responds", async () => {
  const { cluster, admin } = await start();
  let isRequested = false;
  cluster.on(
    apis.CreateTopics,
    script(decodeCreateTopicsRequest, encodeCreateTopicsResponse, () => {
      isRequested = true;
      return "silent";
    }),
  );
  const beganMs = cluster.sim.clock.monotonicMs();
  const created = admin.createTopic({ name: "t" }, { timeoutMs: 500.5 });
  await assert.rejects(cluster.run(created), { code: "TIMED_OUT" });
  assert.equal(Math.floor(cluster.sim.clock.monotonicMs() - beganMs), 500);
  assert.equal(isRequested, true);
});

test("when one broker times out, only its partitions are reported as failed", async () => {
  const { cluster, admin } = await start();
  cluster.topics.set("t", { leaders: [2, 1] });
  cluster.on(
    apis.DeleteRecords,
    script(decodeDeleteRecordsRequest, encodeDeleteRecordsResponse, ({ topics }) => {
      const { name, partitions } = topics[0]!;
      const results = partitions.map(({ partitionIndex, offset }) => {
        return { partitionIndex, lowWatermark: offset, errorCode: 0 };
      });
      const isSilent = partitions[0]?.partitionIndex === 0;
      return isSilent ? "silent" : { throttleTimeMs: 0, topics: [{ name, partitions: results }] };
    }),
  );
  const partitions = [0, 1].map((partition) => ({ topic: "t", partition, beforeOffset: 5 }));
  const deleted = cluster.run(admin.deleteRecords(partitions, { timeoutMs: 500 }));
  await assert.rejects(deleted, ({ failures }: PartialFailureError) => {
    assert.deepEqual([...failures.keys()], [0]);
    return true;
  });
});

test("an abort signal rejects a call whose request is in flight", async () => {
  const { cluster, admin } = await start();
  const stop = new AbortController();
  const reason = new Error("enough");
  cluster.on(
    apis.CreateTopics,
    script(decodeCreateTopicsRequest, encodeCreateTopicsResponse, () => {
      stop.abort(reason);
      return "silent";
    }),
  );
  const created = admin.createTopics([{ name: "t" }], { signal: stop.signal });
  await assert.rejects(cluster.run(created), reason);
});

test("a non-array argument is rejected with an error that names the expected type", async () => {
  const { admin } = await start();
  const names = { topics: ["t"] } as unknown as string[];
  const message = "admin: topics were not deleted: found object, expected an array.";
  await assert.rejects(admin.deleteTopics(names), { message });
});
