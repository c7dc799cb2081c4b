import type { ApiCall } from "@naru/connection";
import { codeOf, type ErrorName, ZERO_UUID } from "@naru/protocol";
import { inHandler, onCluster, type Need } from "../security/needs.ts";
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
  readonly needs: readonly Need<RequestDraft>[];
  /** Computes the records to append and the response to send once they are committed. */
  readonly rule: (view: ControllerView, request: RequestDraft) => ControllerStep<Response>;
  /** Builds the response for a request that is rejected as a whole or fails to commit. */
  readonly notCommitted: (request: RequestDraft, failure: CommitFailure) => Response;
  /**
   * Whether the broker delays the response until it has applied the change, so that a client can,
   * for example, produce to a topic as soon as it is created.
   */
  readonly isPublished: boolean;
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

const THROTTLE = { throttleTimeMs: 0 } as const;
const configNeeds = [
  inHandler("ALTER_CONFIGS", "TOPIC"),
  inHandler("ALTER_CONFIGS", "GROUP"),
  inHandler("ALTER_CONFIGS", "CLUSTER", "for brokers and loggers"),
];

/** The handler of every controller request. The type requires an entry for each call. */
const controllerApis: { readonly [Name in keyof Calls]: ApiOf<Calls[Name]> } = {
  registerBroker: {
    needs: [onCluster("CLUSTER_ACTION")],
    rule: registerBroker,
    notCommitted: (_, { errorCode }) => ({ ...THROTTLE, errorCode, brokerEpoch: -1 }),
    isPublished: false,
  },
  heartbeat: {
    needs: [onCluster("CLUSTER_ACTION")],
    rule: brokerHeartbeat,
    notCommitted: (_, { errorCode }) => ({
      ...THROTTLE,
      errorCode,
      isCaughtUp: false,
      isFenced: true,
      shouldShutDown: false,
    }),
    isPublished: false,
  },
  unregisterBroker: {
    needs: [onCluster("ALTER")],
    rule: unregisterBroker,
    notCommitted: (_, failure) => ({ ...THROTTLE, ...failure }),
    isPublished: true,
  },
  unregisterController: {
    needs: [onCluster("ALTER")],
    rule: unregisterController,
    notCommitted: (_, failure) => ({ ...THROTTLE, ...failure }),
    isPublished: true,
  },
  allocateProducerIds: {
    needs: [onCluster("CLUSTER_ACTION")],
    rule: allocateProducerIds,
    notCommitted: (_, { errorCode }) => ({
      ...THROTTLE,
      errorCode,
      producerIdStart: 0,
      producerIdLen: 0,
    }),
    isPublished: false,
  },
  alterPartition: {
    needs: [onCluster("CLUSTER_ACTION")],
    rule: alterPartition,
    notCommitted: (_, { errorCode }) => ({ ...THROTTLE, errorCode, topics: [] }),
    isPublished: false,
  },
  assignReplicasToDirs: {
    needs: [onCluster("CLUSTER_ACTION")],
    rule: assignReplicasToDirs,
    notCommitted: (_, { errorCode }) => ({ ...THROTTLE, errorCode, directories: [] }),
    isPublished: false,
  },
  createTopics: {
    needs: [
      inHandler("CREATE", "TOPIC", "or on the cluster"),
      inHandler("DESCRIBE_CONFIGS", "TOPIC", "for the configuration in the response"),
    ],
    rule: createTopics,
    notCommitted: ({ topics }, failure) => ({
      ...THROTTLE,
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
    isPublished: true,
  },
  deleteTopics: {
    needs: [inHandler("DELETE", "TOPIC", "or on the cluster")],
    rule: deleteTopics,
    notCommitted: ({ topics = [], topicNames = [] }, failure) => ({
      ...THROTTLE,
      responses: [
        ...topics.map(({ name = null, topicId }) => ({ ...failure, name, topicId })),
        ...topicNames.map((name) => ({ ...failure, name, topicId: ZERO_UUID })),
      ],
    }),
    isPublished: true,
  },
  createPartitions: {
    needs: [inHandler("ALTER", "TOPIC")],
    rule: createPartitions,
    notCommitted: ({ topics }, failure) => ({
      ...THROTTLE,
      results: topics.map(({ name }) => ({ ...failure, name })),
    }),
    isPublished: true,
  },
  alterConfigs: {
    needs: configNeeds,
    rule: replaceConfigs,
    notCommitted: ({ resources }, failure) => failedResources(resources, failure),
    isPublished: true,
  },
  incrementalAlterConfigs: {
    needs: configNeeds,
    rule: incrementalAlterConfigs,
    notCommitted: ({ resources }, failure) => failedResources(resources, failure),
    isPublished: true,
  },
  createAcls: {
    needs: [onCluster("ALTER")],
    rule: createAcls,
    notCommitted: ({ creations }, failure) => ({
      ...THROTTLE,
      results: creations.map(() => failure),
    }),
    isPublished: true,
  },
  deleteAcls: {
    needs: [onCluster("ALTER")],
    rule: deleteAcls,
    notCommitted: ({ filters }, failure) => ({
      ...THROTTLE,
      filterResults: filters.map(() => ({ ...failure, matchingAcls: [] })),
    }),
    isPublished: true,
  },
  alterClientQuotas: {
    needs: [onCluster("ALTER_CONFIGS")],
    rule: alterClientQuotas,
    notCommitted: ({ entries }, failure) => ({
      ...THROTTLE,
      entries: entries.map(({ entity }) => ({ ...failure, entity: [...entity] })),
    }),
    isPublished: true,
  },
  alterUserScramCredentials: {
    needs: [onCluster("ALTER")],
    rule: alterScramCredentials,
    notCommitted: ({ deletions, upsertions }, failure) => ({
      ...THROTTLE,
      results: [...deletions, ...upsertions].map(({ name }) => ({ ...failure, user: name })),
    }),
    isPublished: true,
  },
  electLeaders: {
    needs: [onCluster("ALTER")],
    rule: electLeaders,
    notCommitted: ({ topicPartitions }, failure) => ({
      ...THROTTLE,
      errorCode: failure.errorCode,
      replicaElectionResults: (topicPartitions ?? []).map(({ topic, partitions }) => ({
        topic,
        partitionResult: partitions.map((partitionId) => ({ partitionId, ...failure })),
      })),
    }),
    isPublished: true,
  },
  alterPartitionReassignments: {
    needs: [onCluster("ALTER")],
    rule: reassignPartitions,
    notCommitted: ({ allowReplicationFactorChange = true, topics }, failure) => ({
      ...THROTTLE,
      ...failure,
      allowReplicationFactorChange,
      responses: topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...failure })),
      })),
    }),
    isPublished: true,
  },
  updateFeatures: {
    needs: [onCluster("ALTER")],
    rule: updateFeatures,
    notCommitted: (_, failure) => ({ ...THROTTLE, ...failure, results: [] }),
    isPublished: true,
  },
  addRaftVoter: {
    needs: [onCluster("ALTER")],
    rule: rejectVoterChange,
    notCommitted: (_, failure) => ({ ...THROTTLE, ...failure }),
    isPublished: false,
  },
  removeRaftVoter: {
    needs: [onCluster("ALTER")],
    rule: rejectVoterChange,
    notCommitted: (_, failure) => ({ ...THROTTLE, ...failure }),
    isPublished: false,
  },
  describeQuorum: {
    needs: [onCluster("DESCRIBE")],
    rule: describeQuorum,
    notCommitted: (_, failure) => ({ ...failure, topics: [], nodes: [] }),
    isPublished: false,
  },
  listPartitionReassignments: {
    needs: [onCluster("DESCRIBE")],
    rule: listPartitionReassignments,
    notCommitted: (_, failure) => ({ ...THROTTLE, ...failure, topics: [] }),
    isPublished: false,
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
  return { ...THROTTLE, responses };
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
): Need<unknown>[] {
  return controllerApiOf(call).needs.map(({ operation, resourceType, note }) =>
    inHandler(operation, resourceType, note),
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
