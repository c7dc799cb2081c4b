import type { ApiCall } from "@naru/connection";
import { codeOf, type ErrorName, ZERO_UUID } from "@naru/protocol";
import { checkedInHandler, onCluster, type RequiredAcl } from "../security/required-acls.ts";
import { allocateProducerIds } from "./allocate-producer-ids.ts";
import { createAcls, deleteAcls } from "./alter-acls.ts";
import { alterClientQuotas } from "./alter-client-quotas.ts";
import { alterPartition } from "./alter-partition.ts";
import { alterScramCredentials } from "./alter-scram-credentials.ts";
import { assignReplicasToDirs } from "./assign-replicas-to-dirs.ts";
import { brokerHeartbeat, unregisterBroker } from "./broker-heartbeat.ts";
import { controllerCalls } from "./controller-calls.ts";
import { incrementalAlterConfigs, replaceConfigs } from "./controller-configs.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";
import { createPartitions } from "./create-partitions.ts";
import { createTopics } from "./create-topics.ts";
import { deleteTopics } from "./delete-topics.ts";
import {
  describeQuorum,
  listPartitionReassignments,
  rejectVoterChange,
} from "./describe-quorum.ts";
import { electLeaders } from "./elect-leaders.ts";
import { reassignPartitions } from "./reassign-partitions.ts";
import { registerBroker } from "./register-broker.ts";
import { unregisterController } from "./unregister-controller.ts";
import { updateFeatures } from "./update-features.ts";

/** Defines how the controller handles one request type. */
export interface ControllerApi<RequestDraft, Response> {
  /** The ACL permissions that the request requires. */
  readonly requiredAcls: readonly RequiredAcl<RequestDraft>[];
  /** Computes the records to append and the response to send once they are committed. */
  readonly handle: (view: ControllerView, request: RequestDraft) => ControllerStep<Response>;
  /** Builds the response for a request that is rejected as a whole or fails to commit. */
  readonly errorResponse: (request: RequestDraft, failure: CommitFailure) => Response;
  /**
   * Whether the broker delays the response until it has applied the change, so that a client can,
   * for example, produce to a topic as soon as it is created.
   */
  readonly awaitsMetadata: boolean;
}

/** The error fields, common to most responses, for a request that committed nothing. */
export interface CommitFailure {
  readonly errorCode: number;
  readonly errorMessage: string;
}

type Calls = typeof controllerCalls;
type ApiOf<Call> =
  Call extends ApiCall<infer RequestDraft, infer Response>
    ? ControllerApi<RequestDraft, Response>
    : never;

const NO_THROTTLE = { throttleTimeMs: 0 } as const;
const configAcls = [
  checkedInHandler("ALTER_CONFIGS", "TOPIC"),
  checkedInHandler("ALTER_CONFIGS", "GROUP"),
  checkedInHandler("ALTER_CONFIGS", "CLUSTER", "for brokers and loggers"),
];

/** The handler of every controller request. The type requires an entry for each call. */
const controllerApis: { readonly [Name in keyof Calls]: ApiOf<Calls[Name]> } = {
  registerBroker: {
    requiredAcls: [onCluster("CLUSTER_ACTION")],
    handle: registerBroker,
    errorResponse: (_, { errorCode }) => ({ ...NO_THROTTLE, errorCode, brokerEpoch: -1 }),
    awaitsMetadata: false,
  },
  heartbeat: {
    requiredAcls: [onCluster("CLUSTER_ACTION")],
    handle: brokerHeartbeat,
    errorResponse: (_, { errorCode }) => ({
      ...NO_THROTTLE,
      errorCode,
      isCaughtUp: false,
      isFenced: true,
      shouldShutDown: false,
    }),
    awaitsMetadata: false,
  },
  unregisterBroker: {
    requiredAcls: [onCluster("ALTER")],
    handle: unregisterBroker,
    errorResponse: (_, failure) => ({ ...NO_THROTTLE, ...failure }),
    awaitsMetadata: true,
  },
  unregisterController: {
    requiredAcls: [onCluster("ALTER")],
    handle: unregisterController,
    errorResponse: (_, failure) => ({ ...NO_THROTTLE, ...failure }),
    awaitsMetadata: true,
  },
  allocateProducerIds: {
    requiredAcls: [onCluster("CLUSTER_ACTION")],
    handle: allocateProducerIds,
    errorResponse: (_, { errorCode }) => ({
      ...NO_THROTTLE,
      errorCode,
      producerIdStart: 0,
      producerIdLen: 0,
    }),
    awaitsMetadata: false,
  },
  alterPartition: {
    requiredAcls: [onCluster("CLUSTER_ACTION")],
    handle: alterPartition,
    errorResponse: (_, { errorCode }) => ({ ...NO_THROTTLE, errorCode, topics: [] }),
    awaitsMetadata: false,
  },
  assignReplicasToDirs: {
    requiredAcls: [onCluster("CLUSTER_ACTION")],
    handle: assignReplicasToDirs,
    errorResponse: (_, { errorCode }) => ({ ...NO_THROTTLE, errorCode, directories: [] }),
    awaitsMetadata: false,
  },
  createTopics: {
    requiredAcls: [
      checkedInHandler("CREATE", "TOPIC", "or on the cluster"),
      checkedInHandler("DESCRIBE_CONFIGS", "TOPIC", "for the configuration in the response"),
    ],
    handle: createTopics,
    errorResponse: ({ topics }, failure) => ({
      ...NO_THROTTLE,
      topics: topics.map(({ name }) => ({
        ...failure,
        name,
        topicId: ZERO_UUID,
        topicConfigErrorCode: codeOf("NONE"),
        numPartitions: -1,
        replicationFactor: -1,
        configs: [],
      })),
    }),
    awaitsMetadata: true,
  },
  deleteTopics: {
    requiredAcls: [checkedInHandler("DELETE", "TOPIC", "or on the cluster")],
    handle: deleteTopics,
    errorResponse: ({ topics = [], topicNames = [] }, failure) => ({
      ...NO_THROTTLE,
      responses: [
        ...topics.map(({ name = null, topicId }) => ({ ...failure, name, topicId })),
        ...topicNames.map((name) => ({ ...failure, name, topicId: ZERO_UUID })),
      ],
    }),
    awaitsMetadata: true,
  },
  createPartitions: {
    requiredAcls: [checkedInHandler("ALTER", "TOPIC")],
    handle: createPartitions,
    errorResponse: ({ topics }, failure) => ({
      ...NO_THROTTLE,
      results: topics.map(({ name }) => ({ ...failure, name })),
    }),
    awaitsMetadata: true,
  },
  alterConfigs: {
    requiredAcls: configAcls,
    handle: replaceConfigs,
    errorResponse: ({ resources }, failure) => failedResources(resources, failure),
    awaitsMetadata: true,
  },
  incrementalAlterConfigs: {
    requiredAcls: configAcls,
    handle: incrementalAlterConfigs,
    errorResponse: ({ resources }, failure) => failedResources(resources, failure),
    awaitsMetadata: true,
  },
  createAcls: {
    requiredAcls: [onCluster("ALTER")],
    handle: createAcls,
    errorResponse: ({ creations }, failure) => ({
      ...NO_THROTTLE,
      results: creations.map(() => failure),
    }),
    awaitsMetadata: true,
  },
  deleteAcls: {
    requiredAcls: [onCluster("ALTER")],
    handle: deleteAcls,
    errorResponse: ({ filters }, failure) => ({
      ...NO_THROTTLE,
      filterResults: filters.map(() => ({ ...failure, matchingAcls: [] })),
    }),
    awaitsMetadata: true,
  },
  alterClientQuotas: {
    requiredAcls: [onCluster("ALTER_CONFIGS")],
    handle: alterClientQuotas,
    errorResponse: ({ entries }, failure) => ({
      ...NO_THROTTLE,
      entries: entries.map(({ entity }) => ({ ...failure, entity: [...entity] })),
    }),
    awaitsMetadata: true,
  },
  alterUserScramCredentials: {
    requiredAcls: [onCluster("ALTER")],
    handle: alterScramCredentials,
    errorResponse: ({ deletions, upsertions }, failure) => ({
      ...NO_THROTTLE,
      results: [...deletions, ...upsertions].map(({ name }) => ({ ...failure, user: name })),
    }),
    awaitsMetadata: true,
  },
  electLeaders: {
    requiredAcls: [onCluster("ALTER")],
    handle: electLeaders,
    errorResponse: ({ topicPartitions }, failure) => ({
      ...NO_THROTTLE,
      errorCode: failure.errorCode,
      replicaElectionResults: (topicPartitions ?? []).map(({ topic, partitions }) => ({
        topic,
        partitionResult: partitions.map((partitionId) => ({ partitionId, ...failure })),
      })),
    }),
    awaitsMetadata: true,
  },
  alterPartitionReassignments: {
    requiredAcls: [onCluster("ALTER")],
    handle: reassignPartitions,
    errorResponse: ({ allowReplicationFactorChange = true, topics }, failure) => ({
      ...NO_THROTTLE,
      ...failure,
      allowReplicationFactorChange,
      responses: topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...failure })),
      })),
    }),
    awaitsMetadata: true,
  },
  updateFeatures: {
    requiredAcls: [onCluster("ALTER")],
    handle: updateFeatures,
    errorResponse: (_, failure) => ({ ...NO_THROTTLE, ...failure, results: [] }),
    awaitsMetadata: true,
  },
  addRaftVoter: {
    requiredAcls: [onCluster("ALTER")],
    handle: rejectVoterChange,
    errorResponse: (_, failure) => ({ ...NO_THROTTLE, ...failure }),
    awaitsMetadata: false,
  },
  removeRaftVoter: {
    requiredAcls: [onCluster("ALTER")],
    handle: rejectVoterChange,
    errorResponse: (_, failure) => ({ ...NO_THROTTLE, ...failure }),
    awaitsMetadata: false,
  },
  describeQuorum: {
    requiredAcls: [onCluster("DESCRIBE")],
    handle: describeQuorum,
    errorResponse: (_, failure) => ({ ...failure, topics: [], nodes: [] }),
    awaitsMetadata: false,
  },
  listPartitionReassignments: {
    requiredAcls: [onCluster("DESCRIBE")],
    handle: listPartitionReassignments,
    errorResponse: (_, failure) => ({ ...NO_THROTTLE, ...failure, topics: [] }),
    awaitsMetadata: false,
  },
};

function failedResources(
  resources: readonly { readonly resourceType: number; readonly resourceName: string }[],
  failure: CommitFailure,
) {
  const responses = resources.map(({ resourceType, resourceName }) => ({
    ...failure,
    resourceType,
    resourceName,
  }));
  return { ...NO_THROTTLE, responses };
}

const byKey = new Map(
  Object.entries(controllerApis).map(([name, api]) => [
    controllerCalls[name as keyof Calls].api.key,
    api,
  ]),
);

/** Returns the handler of a call. Throws if the call is not a controller request. */
export function controllerApiOf<RequestDraft, Response>({
  api,
}: ApiCall<RequestDraft, Response>): ControllerApi<RequestDraft, Response> {
  const found = byKey.get(api.key);
  if (found === undefined) throw new Error(`${api.name} is not a controller request.`);
  // The table's type matches each call to its handler, but the map erases that relation.
  return found as unknown as ControllerApi<RequestDraft, Response>;
}

/**
 * Returns the required permissions of a forwarded request, marked so that the broker skips them.
 * The controller authorizes the request.
 */
export function checkedByController<RequestDraft, Response>(
  call: ApiCall<RequestDraft, Response>,
): RequiredAcl<unknown>[] {
  return controllerApiOf(call).requiredAcls.map(({ operation, resourceType, note }) =>
    checkedInHandler(operation, resourceType, note),
  );
}

/** Returns the error fields for a request whose records could not be written. */
export function commitFailure(error: ErrorName): CommitFailure {
  const errorMessage =
    error === "RECORD_LIST_TOO_LARGE"
      ? "The request would produce more metadata than fits in one batch (8 MiB). Nothing was " +
        "changed. Split it into smaller requests."
      : "The controller's disk is full. Nothing was changed.";
  return { errorCode: codeOf(error), errorMessage };
}
