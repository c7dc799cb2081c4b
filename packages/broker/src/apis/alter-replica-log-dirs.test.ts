import assert from "node:assert/strict";
import { test } from "node:test";
import { errorByCode } from "@naru/protocol";
import { alterReplicaLogDirsCall } from "@naru/protocol/messages/alter-replica-log-dirs";

import { alterReplicaLogDirsApi } from "./alter-replica-log-dirs.ts";
import { call, testBroker, withTopic } from "./api.fixture.ts";

test("accepts only the broker's own log directory as the destination of a local replica", async () => {
  const broker = testBroker();
  broker.metadata = withTopic(broker.metadata, "orders", [{}, { replicas: [2] }]);
  const sizes = { totalBytes: -1, usableBytes: -1, replicas: [] };
  broker.logDirs = () => [{ path: "/data", error: "NONE", ...sizes }];
  const dirs = [
    { path: "/data", topics: [{ name: "orders", partitions: [0, 1, 9] }] },
    { path: "/other", topics: [{ name: "orders", partitions: [2] }] },
  ];
  const response = await call(alterReplicaLogDirsApi(broker), alterReplicaLogDirsCall, {
    version: 2,
    request: { dirs },
  });
  assert.equal(response.results.length, 1);
  assert.deepEqual(
    response.results[0]!.partitions.map(({ errorCode }) => errorByCode(errorCode)),
    ["NONE", "REPLICA_NOT_AVAILABLE", "UNKNOWN_TOPIC_OR_PARTITION", "LOG_DIR_NOT_FOUND"],
  );
});
