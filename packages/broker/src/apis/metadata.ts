// Metadata, api key 3, versions 0-13.
//   v1   rack, controller, internal topics; null instead of an empty list selects all topics
//   v2   cluster id
//   v3   throttleTimeMs in the response
//   v4   allowAutoTopicCreation in the request
//   v5   offline replicas
//   v7   leader epochs
//   v8   authorized operations (for the cluster, only in versions 8-10)
//   v9   flexible versions
//   v10  topic ids in the response; in requests since v12 (KIP-516)
//   v13  a top-level error code (KIP-1102)
import { codeOf, ProtocolError, ZERO_UUID, type ErrorName } from "@naru/protocol";
import {
  decodeMetadataRequest,
  encodeMetadataResponse,
  type MetadataRequest,
  type MetadataResponseDraft,
  type MetadataResponseMetadataResponsePartitionDraft as PartitionResponse,
  type MetadataResponseMetadataResponseTopicDraft as TopicResponse,
} from "@naru/protocol/messages/metadata";

import { invalidTopicName } from "../controller/topic-names.ts";
import type { PartitionImage } from "../metadata/partition-image.ts";
import type { TopicImage } from "../metadata/topics-image.ts";
import { isAuthorized, isAuthorizedOnClusterOrTopic } from "../security/access.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { Api, RequestContext } from "./api.ts";
import {
  clusterOperations,
  OPERATIONS_OMITTED,
  authorizedOperations,
} from "./authorized-operations.ts";
import { AutoTopicCreation } from "./auto-topic-creation.ts";
import { ClusterView } from "./cluster-view.ts";
import { isInternalTopic } from "./find-leader.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<
  ApiBroker,
  | "nodeId"
  | "clusterId"
  | "clock"
  | "logger"
  | "controller"
  | "advertisedImage"
  | "config"
  | "configLayers"
>;

const TOPIC_IDS_SINCE_VERSION = 12;
const LISTENER_NOT_FOUND_SINCE_VERSION = 6;
const OPERATIONS_SINCE_VERSION = 8;
const UNAUTHORIZED_CODE = codeOf("TOPIC_AUTHORIZATION_FAILED");

/** Lists the brokers with their addresses, and topics with the leaders of their partitions. */
export function metadataApi(broker: Broker): Api<MetadataRequest, MetadataResponseDraft> {
  const autoCreation = new AutoTopicCreation(broker);

  return {
    key: 3,
    name: "Metadata",
    minVersion: 0,
    maxVersion: 13,
    requiredAcls: [
      checkedInHandler("DESCRIBE", "TOPIC"),
      checkedInHandler("CREATE", "TOPIC", "or on the cluster, for automatic topic creation"),
    ],
    decode: decodeMetadataRequest,
    handle: (request, context) => {
      const respond = (): MetadataResponseDraft =>
        handleMetadata(request, context, { broker, autoCreation });
      const response = respond();
      return autoCreation.wait(request.topics ?? [])?.then(respond) ?? response;
    },
    encode: encodeMetadataResponse,
    errorResponse,
  };
}

function handleMetadata(
  request: MetadataRequest,
  context: RequestContext,
  { broker, autoCreation }: { broker: Broker; autoCreation: AutoTopicCreation },
): MetadataResponseDraft {
  const version = context.apiVersion;
  checkTopics(request, version);

  const view = new ClusterView(broker.advertisedImage(), context.listenerName);
  const shouldAutoCreate = request.allowAutoTopicCreation && broker.config().autoCreateTopicsEnable;
  const responses = new TopicResponses(view, context, shouldAutoCreate ? autoCreation : undefined);
  const withOperations = version >= OPERATIONS_SINCE_VERSION;

  return {
    throttleTimeMs: 0,
    brokers: view.brokers({ withFenced: false }).map(({ broker: { id, rack }, endpoint }) => ({
      nodeId: id,
      host: endpoint.host,
      port: endpoint.port,
      rack,
    })),
    clusterId: broker.clusterId,
    controllerId: view.controllerFor(broker.nodeId),
    topics: responses.build(request).map((topic) =>
      // As in Kafka, authorized operations are returned for unknown names, but not for unknown ids.
      withOperations &&
      request.includeTopicAuthorizedOperations &&
      topic.name !== null &&
      topic.errorCode !== UNAUTHORIZED_CODE
        ? {
            ...topic,
            topicAuthorizedOperations: authorizedOperations(context.access, "TOPIC", topic.name),
          }
        : topic,
    ),
    clusterAuthorizedOperations:
      withOperations && request.includeClusterAuthorizedOperations
        ? clusterOperations(context)
        : OPERATIONS_OMITTED,
  };
}

/** Rejects null names and topic ids in versions that do not allow them. */
function checkTopics(request: MetadataRequest, version: number): void {
  if (version >= TOPIC_IDS_SINCE_VERSION) return;
  for (const { name, topicId } of request.topics ?? []) {
    if (name === null) {
      const message = `Topic name can not be null for version ${version}`;
      throw new ProtocolError("INVALID_REQUEST", message);
    }
    if (topicId !== ZERO_UUID) {
      const message = `Topic IDs are not supported in requests for version ${version}`;
      throw new ProtocolError("INVALID_REQUEST", message);
    }
  }
}

/** Builds the topic entries of one response. */
class TopicResponses {
  readonly #view: ClusterView;
  readonly #version: number;
  readonly #context: RequestContext;
  /** Undefined if auto-creation is disabled for this request. */
  readonly #creation: AutoTopicCreation | undefined;

  constructor(view: ClusterView, context: RequestContext, creation: AutoTopicCreation | undefined) {
    this.#view = view;
    this.#version = context.apiVersion;
    this.#context = context;
    this.#creation = creation;
  }

  build(request: MetadataRequest): TopicResponse[] {
    const { topics } = request;
    // In version 0 the list is not nullable, and an empty list selects all topics.
    if (topics === null || (this.#version === 0 && topics.length === 0)) {
      return [...this.#view.image.topics.all()]
        .filter(({ name }) => this.#context.access.allows("DESCRIBE", "TOPIC", name))
        .map((topic) => this.#describeKnownTopic(topic));
    }
    // As in Kafka, if a request contains any topic id, its topic names are ignored.
    const ids = new Set(topics.map(({ topicId }) => topicId).filter((id) => id !== ZERO_UUID));
    if (ids.size > 0) return [...ids].map((id) => this.#byId(id));
    return [...new Set(topics.map(({ name }) => name ?? ""))].map((name) => this.#byName(name));
  }

  #byId(id: string): TopicResponse {
    const topic = this.#view.image.topics.byId(id);
    if (topic !== undefined && isAuthorized(this.#context, "DESCRIBE", "TOPIC", topic.name)) {
      return this.#describeKnownTopic(topic);
    }
    return {
      errorCode: topic === undefined ? codeOf("UNKNOWN_TOPIC_ID") : UNAUTHORIZED_CODE,
      name: null,
      topicId: id,
      isInternal: false,
      partitions: [],
    };
  }

  #byName(name: string): TopicResponse {
    if (!isAuthorized(this.#context, "DESCRIBE", "TOPIC", name)) return unauthorizedTopic(name);
    const topic = this.#view.image.topics.byName(name);
    if (topic !== undefined) return this.#describeKnownTopic(topic);
    if (
      this.#creation !== undefined &&
      !isAuthorizedOnClusterOrTopic(this.#context, "CREATE", name)
    ) {
      return { ...unauthorizedTopic(name), isInternal: isInternalTopic(name) };
    }
    const isLegal = invalidTopicName(name) === undefined;
    if (isLegal) this.#creation?.begin(name, this.#context);
    return {
      errorCode: codeOf(isLegal ? "UNKNOWN_TOPIC_OR_PARTITION" : "INVALID_TOPIC_EXCEPTION"),
      name,
      topicId: ZERO_UUID,
      isInternal: isInternalTopic(name),
      partitions: [],
    };
  }

  #describeKnownTopic(topic: TopicImage): TopicResponse {
    const { name, id, partitions } = topic;
    return {
      errorCode: 0,
      name,
      topicId: id,
      isInternal: isInternalTopic(name),
      partitions: [...partitions].map(([index, partition]) =>
        this.#describePartition(index, partition),
      ),
    };
  }

  #describePartition(partitionIndex: number, partition: PartitionImage): PartitionResponse {
    const view = this.#view;
    // Version 0 has no offlineReplicas field. It omits those replicas and sets an error instead.
    const isVisible = (id: number): boolean => this.#version > 0 || view.isReachable(id);
    const replicaNodes = partition.replicas.filter(isVisible);
    const isrNodes = partition.isr.filter(isVisible);
    const hasAllReplicas =
      replicaNodes.length === partition.replicas.length && isrNodes.length === partition.isr.length;

    const hasLeader = view.isReachable(partition.leader);
    const error = hasLeader ? "NONE" : this.#leaderError(partition.leader);

    return {
      errorCode: codeOf(hasLeader && !hasAllReplicas ? "REPLICA_NOT_AVAILABLE" : error),
      partitionIndex,
      leaderId: hasLeader ? partition.leader : -1,
      leaderEpoch: partition.leaderEpoch,
      replicaNodes,
      isrNodes,
      offlineReplicas: view.offlineReplicas(partition),
    };
  }

  #leaderError(leader: number): ErrorName {
    const isRegistered = this.#view.isRegistered(leader);
    return isRegistered && this.#version >= LISTENER_NOT_FOUND_SINCE_VERSION
      ? "LISTENER_NOT_FOUND"
      : "LEADER_NOT_AVAILABLE";
  }
}

function unauthorizedTopic(name: string): TopicResponse {
  return {
    errorCode: UNAUTHORIZED_CODE,
    name,
    topicId: ZERO_UUID,
    isInternal: false,
    partitions: [],
  };
}

function errorResponse(request: MetadataRequest, error: ErrorName): MetadataResponseDraft {
  const errorCode = codeOf(error);
  return {
    brokers: [],
    topics: (request.topics ?? []).map(({ name, topicId }) => ({
      errorCode,
      name: name ?? "",
      topicId,
      isInternal: false,
      partitions: [],
    })),
    errorCode,
  };
}
