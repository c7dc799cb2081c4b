// TxnOffsetCommit, api key 28, versions 0-6.
//   v2  committedLeaderEpoch; COORDINATOR_LOAD_IN_PROGRESS
//   v3  flexible versions; member, generation and groupInstanceId (KIP-447)
//   v4  TRANSACTION_ABORTABLE
//   v5  the broker adds the offsets to the transaction (KIP-890)
//   v6  topic ids instead of names; GROUP_ID_NOT_FOUND and STALE_MEMBER_EPOCH (KIP-1319)
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeTxnOffsetCommitRequest,
  encodeTxnOffsetCommitResponse,
  type TxnOffsetCommitRequest,
  type TxnOffsetCommitRequestTxnOffsetCommitRequestTopic as TopicToCommit,
  type TxnOffsetCommitResponseDraft,
} from "@naru/protocol/messages/txn-offset-commit";
import {
  commitTransactionalOffsets,
  failedTxnOffsetCommit,
} from "../coordinator/group/offsets/commit-transactional-offsets.ts";
import type { BatchTransaction } from "../coordinator/runtime/coordinator-log.ts";
import { OFFSETS_TOPIC } from "../metadata/internal-topics.ts";
import { DeferredResponse } from "../network/deferred-response.ts";
import { isAuthorized } from "../security/access.ts";
import { checkedInHandler, onGroup, onTransactionalId } from "../security/required-acls.ts";
import {
  addWrittenPartitions,
  type TransactionSupportedOperation,
} from "./add-written-partitions.ts";
import type { EventualResponse, Api, RequestContext } from "./api.ts";
import { findLeader } from "./find-leader.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<
  ApiBroker,
  "clock" | "replicas" | "groups" | "transactions" | "image" | "verificationSettings"
>;

const TOPIC_IDS_SINCE_VERSION = 6;
const IMPLICIT_ADD_SINCE_VERSION = 5;
const ABORTABLE_ERROR_SINCE_VERSION = 4;
const LOADING_ERROR_SINCE_VERSION = 2;
/** The records that a group coordinator writes have no sequence. */
const NO_SEQUENCE = -1;

/** Commits a group's offsets in a transaction. They take effect when the transaction commits. */
export function txnOffsetCommitApi(
  broker: Broker,
): Api<TxnOffsetCommitRequest, TxnOffsetCommitResponseDraft> {
  return {
    key: 28,
    name: "TxnOffsetCommit",
    minVersion: 0,
    maxVersion: 6,
    requiredAcls: [onTransactionalId("WRITE"), onGroup("READ"), checkedInHandler("READ", "TOPIC")],
    decode: decodeTxnOffsetCommitRequest,
    handle: (request, context) => handleTxnOffsetCommit(broker, request, context),
    encode: encodeTxnOffsetCommitResponse,
    errorResponse: failedTxnOffsetCommit,
  };
}

function handleTxnOffsetCommit(
  broker: Broker,
  received: TxnOffsetCommitRequest,
  caller: RequestContext,
): EventualResponse<TxnOffsetCommitResponseDraft> {
  const { apiVersion } = caller;
  const isById = apiVersion >= TOPIC_IDS_SINCE_VERSION;
  const request = isById ? withTopicNames(broker, received) : received;
  const resolvedTopics = request.topics.filter(({ name }) => !isById || name !== "");
  const allowed = new Set(
    resolvedTopics.filter(({ name }) => isAuthorized(caller, "READ", "TOPIC", name)),
  );

  const validRequest = { ...request, topics: knownTopics(broker, [...allowed]) };
  const unauthorized = failedTxnOffsetCommit(
    { ...request, topics: resolvedTopics.filter((topic) => !allowed.has(topic)) },
    "TOPIC_AUTHORIZATION_FAILED",
  );

  const deferredResponse = new DeferredResponse<TxnOffsetCommitResponseDraft>();
  const done = (response: TxnOffsetCommitResponseDraft): void =>
    deferredResponse.resolve(
      responseOf(request, [...response.topics, ...unauthorized.topics], apiVersion),
    );
  const respondWithError = (error: ErrorName): void =>
    done(failedTxnOffsetCommit(validRequest, error));

  if (validRequest.topics.length === 0) done({ throttleTimeMs: 0, topics: [] });
  else if (request.groupId === "") respondWithError("INVALID_GROUP_ID");
  else {
    addOffsetsPartition(broker, { request, apiVersion }, (error, guard) => {
      if (error === "NONE") commit(broker, validRequest, { apiVersion, guard, done });
      else respondWithError(toCoordinatorError(error));
    });
  }
  return deferredResponse;
}

/** Fills in the name of each topic from its id. The name of an unknown id is empty. */
function withTopicNames(broker: Broker, request: TxnOffsetCommitRequest): TxnOffsetCommitRequest {
  const image = broker.image().topics;
  const topics = request.topics.map((topic) => ({
    ...topic,
    name: image.byId(topic.topicId)?.name ?? "",
  }));
  return { ...request, topics };
}

/** Adds the group's `__consumer_offsets` partition to the transaction, or verifies that it is. */
function addOffsetsPartition(
  broker: Broker,
  call: { readonly request: TxnOffsetCommitRequest; readonly apiVersion: number },
  done: (error: ErrorName, guard: number | undefined) => void,
): void {
  const { request, apiVersion } = call;
  const index = broker.groups.shards.partitionFor(request.groupId) ?? -1;
  const found = findLeader(broker, { name: OFFSETS_TOPIC }, index);
  if (found.partition === undefined) return done(found.error, undefined);
  const { transactionalId, producerId, producerEpoch } = request;
  const operation = operationOf(apiVersion);
  const producer = { transactionalId, producerId, producerEpoch, operation, retries: false };
  const write = { partition: found.partition, baseSequence: NO_SEQUENCE };
  addWrittenPartitions(broker, producer, [write], ([verification]) =>
    done(verification!.error, verification!.guard),
  );
}

function operationOf(apiVersion: number): TransactionSupportedOperation {
  if (apiVersion >= IMPLICIT_ADD_SINCE_VERSION) return "add";
  return apiVersion >= ABORTABLE_ERROR_SINCE_VERSION ? "verify-abortable" : "verify";
}

function commit(
  broker: Broker,
  request: TxnOffsetCommitRequest,
  options: {
    apiVersion: number;
    guard: number | undefined;
    done: (response: TxnOffsetCommitResponseDraft) => void;
  },
): void {
  const { producerId, producerEpoch } = request;
  // As in Kafka, a commit without a producer id is non-transactional. It can get here only if
  // verification is disabled.
  const transaction: BatchTransaction | undefined =
    producerId < 0 ? undefined : { producerId, producerEpoch, verificationGuard: options.guard };
  const errorResponse = (error: ErrorName): TxnOffsetCommitResponseDraft =>
    failedTxnOffsetCommit(request, error);

  broker.groups.shards.run<TxnOffsetCommitResponseDraft>(request.groupId, {
    run: (context, to) =>
      commitTransactionalOffsets(context, { request, apiVersion: options.apiVersion, to }),
    transaction,
    errorResponse,
    done: options.done,
    onlyWrites: true,
  });
}

function knownTopics(broker: Broker, requested: readonly TopicToCommit[]): TopicToCommit[] {
  const { topics } = broker.image();
  return requested.flatMap((topic) => {
    const image = topics.byName(topic.name);
    const partitions = topic.partitions.filter(
      ({ partitionIndex }) => image?.partitions.has(partitionIndex) === true,
    );
    return partitions.length === 0 ? [] : [{ ...topic, partitions }];
  });
}

/**
 * Builds the response in request order, adding errors for the unknown topics and partitions that
 * were not passed to the coordinator.
 */
function responseOf(
  { topics }: TxnOffsetCommitRequest,
  results: TxnOffsetCommitResponseDraft["topics"],
  apiVersion: number,
): TxnOffsetCommitResponseDraft {
  const codes = new Map(
    results.map(({ name, partitions }) => [
      name,
      new Map(partitions.map(({ partitionIndex, errorCode }) => [partitionIndex, errorCode])),
    ]),
  );
  const loadingCode = codeOf("COORDINATOR_LOAD_IN_PROGRESS");
  const codeInVersion = (errorCode: number): number =>
    apiVersion < LOADING_ERROR_SINCE_VERSION && errorCode === loadingCode
      ? codeOf("COORDINATOR_NOT_AVAILABLE")
      : errorCode;

  const isById = apiVersion >= TOPIC_IDS_SINCE_VERSION;
  const unknownTopicCode = (name: string): number =>
    codeOf(isById && name === "" ? "UNKNOWN_TOPIC_ID" : "UNKNOWN_TOPIC_OR_PARTITION");

  return {
    throttleTimeMs: 0,
    topics: topics.map(({ name, topicId, partitions }) => ({
      name,
      topicId,
      partitions: partitions.map(({ partitionIndex }) => ({
        partitionIndex,
        errorCode: codeInVersion(codes.get(name)?.get(partitionIndex) ?? unknownTopicCode(name)),
      })),
    })),
  };
}

/** Translates errors of a partition's leader into those that clients expect from a coordinator. */
function toCoordinatorError(error: ErrorName): ErrorName {
  switch (error) {
    // All clients retry on this error without rediscovering the coordinator.
    case "NETWORK_EXCEPTION":
      return "COORDINATOR_LOAD_IN_PROGRESS";
    case "UNKNOWN_TOPIC_OR_PARTITION":
    case "NOT_ENOUGH_REPLICAS":
    case "REQUEST_TIMED_OUT":
      return "COORDINATOR_NOT_AVAILABLE";
    case "NOT_LEADER_OR_FOLLOWER":
    case "KAFKA_STORAGE_ERROR":
      return "NOT_COORDINATOR";
    default:
      return error;
  }
}
