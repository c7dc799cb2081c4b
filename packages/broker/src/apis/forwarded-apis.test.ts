import assert from "node:assert/strict";
import { test } from "node:test";

import type { ApiCall } from "@naru/connection";
import { ZERO_UUID } from "@naru/protocol";

import { controllerCalls } from "../controller/controller-calls.ts";
import { call, testBroker, topicId, type TestBroker } from "./api.fixture.ts";
import { alterClientQuotasApi } from "./alter-client-quotas.ts";
import { alterPartitionReassignmentsApi } from "./alter-partition-reassignments.ts";
import { alterUserScramCredentialsApi } from "./alter-user-scram-credentials.ts";
import type { AnyApi } from "./api.ts";
import { createPartitionsApi } from "./create-partitions.ts";
import { createTopicsApi } from "./create-topics.ts";
import { deleteTopicsApi } from "./delete-topics.ts";
import { describeQuorumApi } from "./describe-quorum.ts";
import { electLeadersApi } from "./elect-leaders.ts";
import { listPartitionReassignmentsApi } from "./list-partition-reassignments.ts";
import { unregisterBrokerApi } from "./unregister-broker.ts";
import { unregisterControllerApi } from "./unregister-controller.ts";
import { updateFeaturesApi } from "./update-features.ts";

/** A test case for a forwarded API: a request, the controller's response, and its error code. */
interface Forwarded {
  readonly call: ApiCall<never, unknown>;
  readonly api: (broker: TestBroker) => AnyApi;
  readonly request: (version: number) => unknown;
  readonly response: unknown;
  readonly errorIn: (response: never) => number | undefined;
}

const user = { entityType: "user", entityName: "ann" };

const replica = {
  replicaId: 1,
  replicaDirectoryId: topicId("d"),
  logEndOffset: 10,
  lastFetchTimestamp: -1,
  lastCaughtUpTimestamp: -1,
};

const forwarded: readonly Forwarded[] = [
  {
    call: controllerCalls.createTopics,
    api: createTopicsApi,
    request: () => ({
      topics: [{ name: "a", numPartitions: 2, replicationFactor: 1, assignments: [], configs: [] }],
    }),
    response: {
      throttleTimeMs: 0,
      topics: [
        {
          name: "a",
          topicId: topicId("a"),
          errorCode: 0,
          errorMessage: null,
          topicConfigErrorCode: 0,
          numPartitions: 2,
          replicationFactor: 1,
          configs: [
            { name: "k", value: "v", readOnly: false, configSource: 5, isSensitive: false },
          ],
        },
      ],
    },
    errorIn: (response: { topics: { errorCode: number }[] }) => response.topics[0]?.errorCode,
  },
  {
    call: controllerCalls.deleteTopics,
    api: deleteTopicsApi,
    request: (version) =>
      version >= 6
        ? { topics: [{ name: "a", topicId: ZERO_UUID }], timeoutMs: 1 }
        : { topicNames: ["a"], timeoutMs: 1 },
    response: {
      throttleTimeMs: 0,
      responses: [{ name: "a", topicId: topicId("a"), errorCode: 0, errorMessage: null }],
    },
    errorIn: (response: { responses: { errorCode: number }[] }) => response.responses[0]?.errorCode,
  },
  {
    call: controllerCalls.createPartitions,
    api: createPartitionsApi,
    request: () => ({
      topics: [{ name: "a", count: 3, assignments: null }],
      timeoutMs: 1,
      validateOnly: false,
    }),
    response: { throttleTimeMs: 0, results: [{ name: "a", errorCode: 0, errorMessage: null }] },
    errorIn: (response: { results: { errorCode: number }[] }) => response.results[0]?.errorCode,
  },
  {
    call: controllerCalls.describeQuorum,
    api: describeQuorumApi,
    request: () => ({
      topics: [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }],
    }),
    response: {
      errorCode: 0,
      errorMessage: null,
      topics: [
        {
          topicName: "__cluster_metadata",
          partitions: [
            {
              partitionIndex: 0,
              errorCode: 0,
              errorMessage: null,
              leaderId: 1,
              leaderEpoch: 1,
              highWatermark: 10,
              currentVoters: [replica],
              observers: [],
            },
          ],
        },
      ],
      nodes: [{ nodeId: 1, listeners: [{ name: "CONTROLLER", host: "localhost", port: 9_093 }] }],
    },
    errorIn: (response: { errorCode: number }) => response.errorCode,
  },
  {
    call: controllerCalls.listPartitionReassignments,
    api: listPartitionReassignmentsApi,
    request: () => ({}),
    response: { throttleTimeMs: 0, errorCode: 0, errorMessage: null, topics: [] },
    errorIn: (response: { errorCode: number }) => response.errorCode,
  },
  {
    call: controllerCalls.updateFeatures,
    api: updateFeaturesApi,
    request: () => ({ featureUpdates: [{ feature: "metadata.version", maxVersionLevel: 26 }] }),
    response: { throttleTimeMs: 0, errorCode: 0, errorMessage: null, results: [] },
    errorIn: (response: { errorCode: number }) => response.errorCode,
  },
  {
    call: controllerCalls.unregisterBroker,
    api: unregisterBrokerApi,
    request: () => ({ brokerId: 7 }),
    response: { throttleTimeMs: 0, errorCode: 0, errorMessage: null },
    errorIn: (response: { errorCode: number }) => response.errorCode,
  },
  {
    call: controllerCalls.unregisterController,
    api: unregisterControllerApi,
    request: () => ({ controllerId: 7 }),
    response: { throttleTimeMs: 0, errorCode: 0, errorMessage: null },
    errorIn: (response: { errorCode: number }) => response.errorCode,
  },
  {
    call: controllerCalls.electLeaders,
    api: electLeadersApi,
    request: () => ({ topicPartitions: [{ topic: "a", partitions: [0] }] }),
    response: {
      throttleTimeMs: 0,
      errorCode: 0,
      replicaElectionResults: [
        { topic: "a", partitionResult: [{ partitionId: 0, errorCode: 0, errorMessage: null }] },
      ],
    },
    errorIn: (response: {
      replicaElectionResults: { partitionResult: { errorCode: number }[] }[];
    }) => response.replicaElectionResults[0]?.partitionResult[0]?.errorCode,
  },
  {
    call: controllerCalls.alterPartitionReassignments,
    api: alterPartitionReassignmentsApi,
    request: () => ({
      topics: [{ name: "a", partitions: [{ partitionIndex: 0, replicas: [1] }] }],
    }),
    response: { throttleTimeMs: 0, errorCode: 0, errorMessage: null, responses: [] },
    errorIn: (response: { errorCode: number }) => response.errorCode,
  },
  {
    call: controllerCalls.alterClientQuotas,
    api: alterClientQuotasApi,
    request: () => ({ entries: [{ entity: [user], ops: [] }], validateOnly: false }),
    response: {
      throttleTimeMs: 0,
      entries: [{ errorCode: 0, errorMessage: null, entity: [user] }],
    },
    errorIn: (response: { entries: { errorCode: number }[] }) => response.entries[0]?.errorCode,
  },
  {
    call: controllerCalls.alterUserScramCredentials,
    api: alterUserScramCredentialsApi,
    request: () => ({ deletions: [{ name: "ann", mechanism: 1 }], upsertions: [] }),
    response: { throttleTimeMs: 0, results: [{ user: "ann", errorCode: 0, errorMessage: null }] },
    errorIn: (response: { results: { errorCode: number }[] }) => response.results[0]?.errorCode,
  },
];

for (const { call: codec, api, request, response, errorIn } of forwarded) {
  const { name, minVersion, maxVersion } = api(testBroker());
  for (let version = minVersion; version <= maxVersion; version += 1) {
    const requestDraft = { version, request: request(version) as never };

    test(`${name} version ${version} is forwarded to the controller`, async () => {
      const broker = testBroker({ [name]: () => response });
      const received = await call(api(broker), codec, requestDraft);
      assert.equal(errorIn(received as never), 0);
      assert.equal(broker.calls.length, 1);
    });

    test(`${name} version ${version} returns UNKNOWN_SERVER_ERROR when forwarding fails`, async () => {
      const received = await call(api(testBroker()), codec, requestDraft);
      assert.equal(errorIn(received as never), -1);
    });
  }
}
