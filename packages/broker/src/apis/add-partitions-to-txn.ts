// AddPartitionsToTxn, api key 24, versions 0-5.
//   v2  PRODUCER_FENCED
//   v3  flexible versions
//   v4  inter-broker only: batches of transactions, and verifyOnly (KIP-890)
//   v5  TRANSACTION_ABORTABLE
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeAddPartitionsToTxnRequest,
  encodeAddPartitionsToTxnResponse,
  type AddPartitionsToTxnRequest,
  type AddPartitionsToTxnRequestAddPartitionsToTxnTopic as Topic,
  type AddPartitionsToTxnResponseAddPartitionsToTxnTopicResultDraft as TopicResult,
  type AddPartitionsToTxnResponseDraft,
} from "@naru/protocol/messages/add-partitions-to-txn";
import {
  addPartitions,
  verifyPartitions,
  type AddPartitionsParams,
} from "../coordinator/transaction/add-partitions.ts";
import { isProducerAhead } from "../coordinator/transaction/is-ahead.ts";
import type { TopicPartition } from "../coordinator/transaction/partition-set.ts";
import { isInternalTopic } from "../metadata/internal-topics.ts";
import { isAuthorized, type Caller } from "../security/access.ts";
import { CLUSTER_NAME } from "../security/acl-codes.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { Api, RequestContext } from "./api.ts";
import { sendTransactionRequest, mapFencedError } from "./transaction-request.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "transactions" | "image">;

const PRODUCER_FENCED_SINCE_VERSION = 2;
const INTER_BROKER_SINCE_VERSION = 4;
const INTER_BROKER_TRANSACTION_VERSION = 2;
const UNSUPPORTED_VERSION = codeOf("UNSUPPORTED_VERSION");

/** Adds partitions to a transaction atomically: if one is rejected, none is added. */
export function addPartitionsToTxnApi(
  broker: Broker,
): Api<AddPartitionsToTxnRequest, AddPartitionsToTxnResponseDraft> {
  return {
    key: 24,
    name: "AddPartitionsToTxn",
    minVersion: 0,
    maxVersion: 5,
    requiredAcls: [
      checkedInHandler("WRITE", "TRANSACTIONAL_ID"),
      checkedInHandler("WRITE", "TOPIC"),
      checkedInHandler(
        "CLUSTER_ACTION",
        "CLUSTER",
        "instead, for inter-broker requests of version 4 and later",
      ),
    ],
    decode: decodeAddPartitionsToTxnRequest,
    handle: (request, context) =>
      context.apiVersion >= INTER_BROKER_SINCE_VERSION
        ? handleInterBroker(broker, request, context)
        : handleClient(broker, request, context),
    encode: encodeAddPartitionsToTxnResponse,
    errorResponse: (request, error) => ({
      throttleTimeMs: 0,
      errorCode: codeOf(error),
      resultsByTransaction: [],
      resultsByTopicV3AndBelow: resultsOf(request.v3AndBelowTopics, () => error),
    }),
  };
}

function isUnencodable({ resultsByPartition }: TopicResult): boolean {
  return resultsByPartition.some((each) => each.partitionErrorCode === UNSUPPORTED_VERSION);
}

interface AddPartitionsCall extends Omit<AddPartitionsParams, "partitions"> {
  readonly topics: readonly Topic[];
  readonly verifyOnly: boolean;
  /** Undefined for inter-broker requests, whose sender has already authorized the client. */
  readonly client: Caller | undefined;
}

async function handleInterBroker(
  broker: Broker,
  { transactions }: AddPartitionsToTxnRequest,
  caller: Caller,
): Promise<AddPartitionsToTxnResponseDraft> {
  if (!isAuthorized(caller, "CLUSTER_ACTION", "CLUSTER", CLUSTER_NAME)) {
    return { throttleTimeMs: 0, errorCode: codeOf("CLUSTER_AUTHORIZATION_FAILED") };
  }

  const results = transactions.map(async (transaction) => {
    const call = {
      ...transaction,
      client: undefined,
      clientTransactionVersion: INTER_BROKER_TRANSACTION_VERSION,
    };
    const topicResults = await addOrVerify(broker, call);
    return { transactionalId: transaction.transactionalId, topicResults };
  });

  const resultsByTransaction = await Promise.all(results);
  // Kafka fails the whole request when one of its results cannot be encoded.
  const isFailed = resultsByTransaction.some(({ topicResults }) =>
    topicResults.some(isUnencodable),
  );
  return isFailed
    ? { throttleTimeMs: 0, errorCode: UNSUPPORTED_VERSION }
    : { throttleTimeMs: 0, errorCode: 0, resultsByTransaction };
}

async function handleClient(
  broker: Broker,
  request: AddPartitionsToTxnRequest,
  context: RequestContext,
): Promise<AddPartitionsToTxnResponseDraft> {
  const call = {
    transactionalId: request.v3AndBelowTransactionalId,
    producerId: request.v3AndBelowProducerId,
    producerEpoch: request.v3AndBelowProducerEpoch,
    topics: request.v3AndBelowTopics,
    verifyOnly: false,
    client: context,
    clientTransactionVersion: 0,
  };
  const supportsProducerFenced = context.apiVersion >= PRODUCER_FENCED_SINCE_VERSION;
  const results = await addOrVerify(broker, call, (error) =>
    mapFencedError(error, supportsProducerFenced),
  );
  return { throttleTimeMs: 0, resultsByTopicV3AndBelow: results };
}

async function addOrVerify(
  broker: Broker,
  addCall: AddPartitionsCall,
  mapError: (error: ErrorName) => ErrorName = (error) => error,
): Promise<TopicResult[]> {
  const { transactionalId, verifyOnly, client } = addCall;
  if (client !== undefined && !isAuthorized(client, "WRITE", "TRANSACTIONAL_ID", transactionalId)) {
    return resultsOf(addCall.topics, () => "TRANSACTIONAL_ID_AUTHORIZATION_FAILED");
  }

  const topics = verifyOnly ? withoutDuplicates(addCall.topics) : addCall.topics;
  const partitions = partitionsIn(topics);
  const rejections = partitions.map((partition) => rejectionOf(broker, addCall, partition));
  if (rejections.some((rejection) => rejection !== undefined)) {
    return resultsOf(topics, (_partition, index) => rejections[index] ?? "OPERATION_NOT_ATTEMPTED");
  }
  if (transactionalId === "") return resultsOf(topics, () => "INVALID_REQUEST");

  const call = { ...addCall, partitions };
  const errorForAll = (error: ErrorName): readonly ErrorName[] =>
    partitions.map(() => mapError(error));
  const errors = await sendTransactionRequest<readonly ErrorName[]>(broker, transactionalId, {
    run: (context, replyTo) => {
      const partitionErrors = verifyOnly
        ? verifyPartitions(context.state, call)
        : errorForAll(addPartitions(context, call));
      context.step.reply(replyTo, partitionErrors);
    },
    isAhead: (state) => isProducerAhead(state, call),
    errorResponse: errorForAll,
  });

  return resultsOf(topics, (_partition, index) => errors?.[index] ?? "UNKNOWN_SERVER_ERROR");
}

/**
 * With verifyOnly, Kafka returns one result for a partition, even if the request names it twice.
 */
function withoutDuplicates(topics: readonly Topic[]): Topic[] {
  return topics
    .filter(({ partitions }) => partitions.length > 0)
    .map(({ name, partitions }) => ({ name, partitions: [...new Set(partitions)] }));
}

function partitionsIn(topics: readonly Topic[]): TopicPartition[] {
  return topics.flatMap(({ name, partitions }) =>
    partitions.map((partition) => ({ topic: name, partition })),
  );
}

function rejectionOf(
  broker: Broker,
  { client }: Pick<AddPartitionsCall, "client">,
  { topic, partition }: TopicPartition,
): ErrorName | undefined {
  // Only coordinators write to internal topics. Clients add group offsets with AddOffsetsToTxn.
  if (
    client !== undefined &&
    (isInternalTopic(topic) || !isAuthorized(client, "WRITE", "TOPIC", topic))
  ) {
    return "TOPIC_AUTHORIZATION_FAILED";
  }
  const exists = broker.image().topics.byName(topic)?.partitions.has(partition) === true;
  return exists ? undefined : "UNKNOWN_TOPIC_OR_PARTITION";
}

/** Builds the results in request order. `index` counts partitions across all topics. */
function resultsOf(
  topics: readonly Topic[],
  errorOf: (partition: TopicPartition, index: number) => ErrorName,
): TopicResult[] {
  let index = -1;
  return topics.map(({ name, partitions }) => ({
    name,
    resultsByPartition: partitions.map((partition) => {
      index += 1;
      const error = errorOf({ topic: name, partition }, index);
      return { partitionIndex: partition, partitionErrorCode: codeOf(error) };
    }),
  }));
}
