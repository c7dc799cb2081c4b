import assert from "node:assert/strict";
import { test } from "node:test";
import { apis } from "@naru/protocol";
import {
  decodeFindCoordinatorRequest,
  encodeFindCoordinatorResponse,
} from "@naru/protocol/messages/find-coordinator";
import {
  decodeOffsetFetchRequest,
  encodeOffsetFetchResponse,
} from "@naru/protocol/messages/offset-fetch";
import { script, ScriptedCluster } from "../../scripted-broker.fixture.ts";
import type { ConsumerSettings } from "../consumer-settings.ts";
import { fetchCommitted } from "./committed-offsets.ts";

// These versions are used by librdkafka's mock broker and by Apache Kafka before 3.0.
for (const offsetFetchMax of [5, 7]) {
  test(`committed offsets are read with the single-group OffsetFetch version ${offsetFetchMax}`, async () => {
    const cluster = await ScriptedCluster.start();
    cluster.versions.set(apis.FindCoordinator.key, { min: 0, max: 3 });
    cluster.versions.set(apis.OffsetFetch.key, { min: 1, max: offsetFetchMax });
    const keys: unknown[] = [];
    cluster.on(
      apis.FindCoordinator,
      script(decodeFindCoordinatorRequest, encodeFindCoordinatorResponse, ({ key }) => {
        keys.push(key);
        return { errorCode: 0, errorMessage: null, nodeId: 1, host: "broker1", port: 9092 };
      }),
    );
    cluster.on(
      apis.OffsetFetch,
      script(decodeOffsetFetchRequest, encodeOffsetFetchResponse, (request) => {
        keys.push(request.groupId, request.topics?.[0]?.name, request.requireStable);
        const partitions = [{ partitionIndex: 2, committedOffset: 9, metadata: "", errorCode: 0 }];
        return { topics: [{ name: "orders", partitions }] };
      }),
    );
    const settings = { groupId: "billing", defaultApiTimeoutMs: 1_000 } as ConsumerSettings;
    const topicPartition = { topic: "orders", partition: 2 };
    assert.deepEqual(
      await cluster.run(fetchCommitted(cluster.client(), settings, [topicPartition])),
      [{ ...topicPartition, offset: 9, leaderEpoch: -1, metadata: "" }],
    );
    assert.deepEqual(keys, ["billing", "billing", "orders", offsetFetchMax === 7]);
  });
}
