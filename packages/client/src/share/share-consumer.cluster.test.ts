// Tests responses that a healthy broker does not send. Subscribes to a process-wide channel.
import assert from "node:assert/strict";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { test } from "node:test";
import { apis, codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeFindCoordinatorRequest,
  encodeFindCoordinatorResponse,
} from "@naru/protocol/messages/find-coordinator";
import {
  decodeShareAcknowledgeRequest,
  encodeShareAcknowledgeResponse,
} from "@naru/protocol/messages/share-acknowledge";
import {
  decodeShareFetchRequest,
  encodeShareFetchResponse,
} from "@naru/protocol/messages/share-fetch";
import {
  decodeShareGroupHeartbeatRequest,
  encodeShareGroupHeartbeatResponse,
} from "@naru/protocol/messages/share-group-heartbeat";
import { batch } from "../consumer/scripted-log.fixture.ts";
import { script, ScriptedCluster, TOPIC_ID as topicId } from "../scripted-broker.fixture.ts";
import { ShareConsumer } from "./share-consumer.ts";

/** Starts a broker that returns one record per fetch, and these results for acknowledgements. */
async function start(results: (ErrorName | "omitted")[] = []) {
  const cluster = await ScriptedCluster.start();
  const fetchEpochs: number[] = [];
  const partition = {
    partitionIndex: 0,
    errorCode: 0,
    currentLeader: { leaderId: -1, leaderEpoch: -1 },
  };
  const success = {
    throttleTimeMs: 0,
    errorCode: 0,
    acquisitionLockTimeoutMs: 30_000,
    nodeEndpoints: [],
  };
  cluster.topics.set("t", { leaders: [1] });
  cluster.on(
    apis.FindCoordinator,
    script(decodeFindCoordinatorRequest, encodeFindCoordinatorResponse, () => ({
      coordinators: [
        { key: "g", nodeId: 1, host: "broker1", port: 9092, errorCode: 0, errorMessage: null },
      ],
    })),
  );
  cluster.on(
    apis.ShareGroupHeartbeat,
    script(decodeShareGroupHeartbeatRequest, encodeShareGroupHeartbeatResponse, () => ({
      errorCode: 0,
      throttleTimeMs: 0,
      memberEpoch: 1,
      heartbeatIntervalMs: 5_000,
      assignment: { topicPartitions: [{ topicId, partitions: [0] }] },
    })),
  );
  cluster.on(
    apis.ShareFetch,
    script(decodeShareFetchRequest, encodeShareFetchResponse, ({ shareSessionEpoch }) => {
      fetchEpochs.push(shareSessionEpoch);
      const acquiredRecords = [{ firstOffset: 0, lastOffset: 0, deliveryCount: 1 }];
      const data = { ...partition, acknowledgeErrorCode: 0, records: batch(0, 1), acquiredRecords };
      return { ...success, responses: [{ topicId, partitions: [data] }] };
    }),
  );
  cluster.on(
    apis.ShareAcknowledge,
    script(decodeShareAcknowledgeRequest, encodeShareAcknowledgeResponse, () => {
      const result = results.shift() ?? "NONE";
      if (result === "omitted") return { ...success, responses: [] };
      const errorCode = codeOf(result);
      if (result.includes("SESSION")) return { ...success, errorCode, responses: [] };
      return { ...success, responses: [{ topicId, partitions: [{ ...partition, errorCode }] }] };
    }),
  );
  const consumer = new ShareConsumer(cluster.client(), { groupId: "g", topics: ["t"] });
  const acceptNext = () => cluster.run(consumer.poll().then((records) => consumer.accept(records)));
  return { cluster, acceptNext, fetchEpochs };
}

test("an acknowledgement is retried while the share coordinator is unavailable, and traced once", async (t) => {
  const { cluster, acceptNext } = await start(["COORDINATOR_NOT_AVAILABLE"]);
  const messages: unknown[] = [];
  const onMessage = (message: unknown): void => void messages.push(message);
  subscribe("naru:client:acknowledge", onMessage);
  t.after(() => unsubscribe("naru:client:acknowledge", onMessage));
  await acceptNext();
  assert.equal(cluster.requests.filter((each) => each === "ShareAcknowledge@1").length, 2);
  const records = [{ offset: 0, type: "accept" }];
  assert.deepEqual(messages, [
    { groupId: "g", topic: "t", partition: 0, records, error: undefined },
  ]);
});

test("the retries of an acknowledgement end when its lock expires", async () => {
  const { acceptNext } = await start(
    Array.from({ length: 1_000 }, () => "COORDINATOR_NOT_AVAILABLE"),
  );
  await assert.rejects(acceptNext(), /lock expired/);
});

test("a response that omits the partition is not a confirmation", async () => {
  const { acceptNext } = await start(["omitted"]);
  await assert.rejects(acceptNext(), /omits the partition/);
});

for (const code of ["SHARE_SESSION_NOT_FOUND", "INVALID_SHARE_SESSION_EPOCH"] as const) {
  test(`${code} fails the acknowledgement and starts a new session`, async () => {
    const { acceptNext, fetchEpochs } = await start([code]);
    await assert.rejects(acceptNext(), { code });
    await acceptNext();
    assert.deepEqual(fetchEpochs, [0, 0]);
  });
}

for (const [api, max] of [
  [apis.ShareGroupHeartbeat, 0],
  [apis.ShareFetch, 1],
] as const) {
  test(`a broker with ${api.name} version ${max} is reported as having no share groups`, async () => {
    const { cluster, acceptNext } = await start();
    cluster.versions.set(api.key, { min: 0, max });
    await assert.rejects(acceptNext(), /does not support share groups.*share.version=1/);
  });
}
