// FindCoordinator, api key 10, versions 0-6.
//   v1  keyType, errorMessage
//   v3  flexible versions
//   v4  several keys in one request (KIP-699)
//   v5  TRANSACTION_ABORTABLE
//   v6  share groups (KIP-932)
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeFindCoordinatorRequest,
  encodeFindCoordinatorResponse,
  type FindCoordinatorRequest,
  type FindCoordinatorResponseCoordinatorDraft as Coordinator,
  type FindCoordinatorResponseDraft,
} from "@naru/protocol/messages/find-coordinator";
import { authorizationErrors, isAuthorized } from "../security/access.ts";
import { CLUSTER_NAME, type AclOperation } from "../security/acl-codes.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { Api, RequestContext } from "./api.ts";
import { ClusterView } from "./cluster-view.ts";
import { CoordinatorTopicCreation } from "./coordinator-topic-creation.ts";
import { MALFORMED_REQUEST } from "./malformed-request.ts";
import { offsetsTopic } from "./offsets-topic-creation.ts";
import { shareStateTopic } from "./share-state-topic-creation.ts";
import { isShareVersionFinalized } from "./share-groups-enabled.ts";
import { transactionTopic } from "./transaction-topic-creation.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<
  ApiBroker,
  | "logger"
  | "controller"
  | "groups"
  | "transactions"
  | "shareCoordinator"
  | "image"
  | "advertisedImage"
  | "config"
>;

const GROUP = 0;
const TRANSACTION = 1;
const SHARE = 2;
const SHARE_SINCE_VERSION = 6;
/** `<group id>:<topic id>:<partition>`. The group id may contain colons. */
const SHARE_KEY = /^.+:[\w-]{22}:\d{1,10}$/s;
const KEYS_SINCE_VERSION = 4;

/** A coordinator type: its state topic, and how a key maps to a partition of that topic. */
interface CoordinatorType {
  readonly topic: string;
  readonly resourceType: "GROUP" | "TRANSACTIONAL_ID" | "CLUSTER";
  readonly keyPattern?: RegExp;
  readonly creation: CoordinatorTopicCreation;
  partitionFor(key: string): number | undefined;
}

/**
 * Finds the broker that coordinates a group, a transactional id or a share partition. The first
 * request creates the coordinator's topic.
 */
export function findCoordinatorApi(
  broker: Broker,
): Api<FindCoordinatorRequest, FindCoordinatorResponseDraft> {
  const byKeyType = coordinatorTypes(broker);

  return {
    key: 10,
    name: "FindCoordinator",
    minVersion: 0,
    maxVersion: 6,
    requiredAcls: [
      checkedInHandler("DESCRIBE", "GROUP"),
      checkedInHandler("DESCRIBE", "TRANSACTIONAL_ID", "instead, for a transaction coordinator"),
      checkedInHandler("CLUSTER_ACTION", "CLUSTER", "instead, for a share coordinator"),
    ],
    decode: decodeFindCoordinatorRequest,
    handle: (request, context) => {
      const kind = byKeyType.get(request.keyType);
      if (
        kind === undefined ||
        (request.keyType === SHARE && context.apiVersion < SHARE_SINCE_VERSION)
      ) {
        const rejectKey = (key: string): Coordinator =>
          coordinatorError(key, "INVALID_REQUEST", MALFORMED_REQUEST);
        return responseForVersion(request, context, rejectKey);
      }

      const find = (): FindCoordinatorResponseDraft =>
        findCoordinators(broker, kind, { request, context });
      if (request.keyType === SHARE && !isShareVersionFinalized(broker)) return find();

      const isMissing = broker.advertisedImage().topics.byName(kind.topic) === undefined;

      const keys =
        context.apiVersion < KEYS_SINCE_VERSION ? [request.key] : request.coordinatorKeys;
      const isAllowed = (key: string): boolean =>
        context.access.allows(...requiredAclFor(kind, key)) && kind.keyPattern?.test(key) !== false;
      return isMissing && keys.some(isAllowed) ? kind.creation.create().then(find) : find();
    },
    encode: encodeFindCoordinatorResponse,
    errorResponse: (request, error, message) => {
      const apiVersion = request.coordinatorKeys.length > 0 ? KEYS_SINCE_VERSION : 0;
      return responseForVersion(request, { apiVersion }, (key) =>
        coordinatorError(key, error, message),
      );
    },
  };
}

function coordinatorTypes(broker: Broker): ReadonlyMap<number, CoordinatorType> {
  return new Map([
    [
      GROUP,
      {
        topic: offsetsTopic.name,
        resourceType: "GROUP",
        creation: new CoordinatorTopicCreation(broker, offsetsTopic),
        partitionFor: (key) => broker.groups.shards.partitionFor(key),
      },
    ],
    [
      TRANSACTION,
      {
        topic: transactionTopic.name,
        resourceType: "TRANSACTIONAL_ID",
        creation: new CoordinatorTopicCreation(broker, transactionTopic),
        partitionFor: (key) => broker.transactions.shards.partitionFor(key),
      },
    ],
    [
      SHARE,
      {
        topic: shareStateTopic.name,
        resourceType: "CLUSTER",
        keyPattern: SHARE_KEY,
        creation: new CoordinatorTopicCreation(broker, shareStateTopic),
        partitionFor: (key) => broker.shareCoordinator.shards.partitionFor(key),
      },
    ],
  ]);
}

function findCoordinators(
  broker: Broker,
  kind: CoordinatorType,
  call: { readonly request: FindCoordinatorRequest; readonly context: RequestContext },
): FindCoordinatorResponseDraft {
  const view = new ClusterView(broker.advertisedImage(), call.context.listenerName);
  return responseForVersion(call.request, call.context, (key) => {
    if (isAuthorized(call.context, ...requiredAclFor(kind, key)))
      return coordinatorOf(view, kind, key);
    const { error, message } = authorizationErrors[kind.resourceType];
    return coordinatorError(
      key,
      error,
      call.context.apiVersion < KEYS_SINCE_VERSION ? message : "",
    );
  });
}

function requiredAclFor(
  { resourceType }: CoordinatorType,
  key: string,
): [AclOperation, CoordinatorType["resourceType"], string] {
  return resourceType === "CLUSTER"
    ? ["CLUSTER_ACTION", resourceType, CLUSTER_NAME]
    : ["DESCRIBE", resourceType, key];
}

function coordinatorOf(view: ClusterView, kind: CoordinatorType, key: string): Coordinator {
  if (kind.keyPattern?.test(key) === false)
    return coordinatorError(key, "INVALID_REQUEST", MALFORMED_REQUEST);
  const topic = view.image.topics.byName(kind.topic);
  const partition = kind.partitionFor(key);
  const leader = partition === undefined ? undefined : topic?.partitions.get(partition)?.leader;
  const found = view
    .brokers({ withFenced: false })
    .find(({ broker: candidate }) => candidate.id === leader);
  if (found === undefined) return coordinatorError(key, "COORDINATOR_NOT_AVAILABLE");
  const { host, port } = found.endpoint;
  return { key, nodeId: found.broker.id, host, port, errorCode: 0, errorMessage: "" };
}

function coordinatorError(
  key: string,
  error: ErrorName,
  message: string | null = null,
): Coordinator {
  const noNode = { nodeId: -1, host: "", port: -1 };
  return { key, ...noNode, errorCode: codeOf(error), errorMessage: message };
}

/** Builds the response. Before version 4, the single result is in the top-level fields. */
function responseForVersion(
  { key: singleKey, coordinatorKeys }: FindCoordinatorRequest,
  { apiVersion }: Pick<RequestContext, "apiVersion">,
  find: (key: string) => Coordinator,
): FindCoordinatorResponseDraft {
  if (apiVersion >= KEYS_SINCE_VERSION) {
    return { coordinators: coordinatorKeys.map((key) => find(key)) };
  }
  const { nodeId, host, port, errorCode, errorMessage } = find(singleKey);
  // As in Kafka, these versions return the message "NONE" on success.
  const message = errorCode === 0 ? "NONE" : errorMessage;
  return { nodeId, host, port, errorCode, errorMessage: message };
}
