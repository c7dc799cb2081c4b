// Produce, api key 0, versions 3-13. Advertised from version 0, because librdkafka disables
// compression otherwise.
//   v3   transactionalId; only record batches v2
//   v5   logStartOffset in the response
//   v7   zstd
//   v8   recordErrors and errorMessage in the response
//   v9   flexible versions
//   v10  currentLeader and nodeEndpoints after a leader change
//   v12  the broker adds partitions to the transaction (KIP-890)
//   v13  topic ids instead of names (KIP-516)
import { RecordBatch, batchFrameAt, codeOf, type ApiError, type ErrorName } from "@naru/protocol";
import {
  decodeProduceRequest,
  encodeProduceResponse,
  type ProduceRequest,
  type ProduceRequestPartitionProduceData as PartitionData,
  type ProduceRequestTopicProduceData as TopicData,
  type ProduceResponseDraft,
  type ProduceResponsePartitionProduceResponseDraft as PartitionResponse,
  type ProduceResponseTopicProduceResponseDraft as TopicResponse,
} from "@naru/protocol/messages/produce";
import type { Timer } from "@naru/runtime";
import type { AppendResult } from "../log/log.ts";
import { DeferredResponse } from "../network/deferred-response.ts";
import { ACKS_ALL } from "../partition/append-request.ts";
import type { Partition } from "../partition/partition.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import { addWrittenPartitions, type Verification } from "./add-written-partitions.ts";
import type { EventualResponse, Api, RequestContext } from "./api.ts";
import { endpointsOf } from "./node-endpoints.ts";
import {
  verificationError,
  supportedOperationOf,
  isInTransaction,
  transactionOf,
  type ProducedTransaction,
} from "./produced-transaction.ts";
import {
  findLeader,
  isInternalTopic,
  topicImageOf,
  isTopicUnauthorized,
  type RequestedTopic,
} from "./find-leader.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<
  ApiBroker,
  "clock" | "replicas" | "transactions" | "image" | "verificationSettings"
>;

const FIRST_VERSION_WITH_CURRENT_LEADER = 10;
const FIRST_VERSION_WITH_TOPIC_IDS = 13;
const TOPIC_UNAUTHORIZED: ApiError = { error: "TOPIC_AUTHORIZATION_FAILED", message: null };

/** The errors to which Kafka does not add the log start offset. */
const errorsWithoutLogStartOffset: ReadonlySet<ErrorName> = new Set<ErrorName>([
  "CORRUPT_MESSAGE",
  "INVALID_REQUIRED_ACKS",
  "INVALID_TOPIC_EXCEPTION",
  "KAFKA_STORAGE_ERROR",
  "MESSAGE_TOO_LARGE",
  "NOT_LEADER_OR_FOLLOWER",
  "RECORD_LIST_TOO_LARGE",
  "UNSUPPORTED_COMPRESSION_TYPE",
]);

/** Appends batches to the partitions that this broker leads. */
export function produceApi(broker: Broker): Api<ProduceRequest, ProduceResponseDraft> {
  return {
    key: 0,
    name: "Produce",
    minVersion: 3,
    maxVersion: 13,
    advertisedMinVersion: 0,
    pipelined: true,
    requiredAcls: [
      checkedInHandler("WRITE", "TRANSACTIONAL_ID", "for transactional batches"),
      checkedInHandler("WRITE", "TOPIC"),
    ],
    decode: decodeProduceRequest,
    handle: (request, context) => new ProduceCall(broker, request, context).start(),
    encode: encodeProduceResponse,
    hasErrors,
    errorResponse: produceErrorResponse,
  };
}

/** A Produce request in progress: the response of each partition, and a count of pending writes. */
class ProduceCall {
  readonly #broker: Broker;
  readonly #request: ProduceRequest;
  readonly #context: RequestContext;
  /** Created at their final size, because V8 reserves 17 slots on the first push. */
  readonly #responses: TopicResponse[];
  /** Starts at 1, so that a synchronous append cannot complete the request during `start`. */
  #pendingCount = 1;
  /** Responses of the partitions that wait for followers, which fail after `timeoutMs`. */
  #awaitingReplication: Set<PartitionResponse> | undefined;
  #timer: Timer | undefined;
  #hasError = false;
  #needsNodeEndpoints = false;
  #deferred: DeferredResponse<ProduceResponseDraft> | undefined;

  constructor(broker: Broker, request: ProduceRequest, context: RequestContext) {
    this.#broker = broker;
    this.#request = request;
    this.#context = context;
    this.#responses = request.topicData.map(emptyTopicResponse);
  }

  start(): EventualResponse<ProduceResponseDraft> {
    const context = this.#context;
    context.throttleMs = context.guard.quotas.recordProduce(
      context,
      context.sizeBytes,
      context.receivedMs,
    );

    const transaction = transactionOf(this.#request, context);
    if (transaction !== undefined) this.#appendInTransaction(transaction);
    else this.#appendAll();

    this.#pendingCount -= 1;
    if (this.#pendingCount === 0) return this.#buildResponse();

    this.#deferred = new DeferredResponse();
    if (this.#awaitingReplication !== undefined && this.#awaitingReplication.size > 0) {
      const { timeoutMs } = this.#request;
      this.#timer = this.#broker.clock.schedule(timeoutMs, () => this.#onTimeout());
    }
    return this.#deferred;
  }

  #isUnauthorized(topic: TopicData): boolean {
    return isTopicUnauthorized(this.#broker, this.#context, "WRITE", this.#topicOf(topic));
  }

  #appendAll(): void {
    const topics = this.#request.topicData;
    for (let topicIndex = 0; topicIndex < topics.length; topicIndex += 1) {
      const topic = topics[topicIndex]!;
      const isUnauthorized = this.#isUnauthorized(topic);

      for (let index = 0; index < topic.partitionData.length; index += 1) {
        const response = this.#responses[topicIndex]!.partitionResponses[index]!;
        if (isUnauthorized) this.#fail(response, TOPIC_UNAUTHORIZED);
        else this.#append(topic, topic.partitionData[index]!, response);
      }
    }
  }

  /**
   * Adds the partitions of transactional batches to the transaction before appending. Partitions
   * that fail the other checks are not added.
   */
  #appendInTransaction(transaction: ProducedTransaction | ApiError): void {
    const writes: TransactionalWrite[] = [];
    for (const [topicIndex, topic] of this.#request.topicData.entries()) {
      const isUnauthorized = !("error" in transaction) && this.#isUnauthorized(topic);

      for (const [index, data] of topic.partitionData.entries()) {
        const response = this.#responses[topicIndex]!.partitionResponses[index]!;
        if ("error" in transaction) this.#fail(response, transaction);
        else if (isUnauthorized) this.#fail(response, TOPIC_UNAUTHORIZED);
        else {
          const write = this.#transactionalWriteOf(topic, data, response);
          if (write !== undefined) writes.push(write);
          else this.#append(topic, data, response);
        }
      }
    }

    if (writes.length > 0 && !("error" in transaction)) this.#addToTransaction(transaction, writes);
  }

  /** Returns undefined if the batch is not transactional, or if `#append` will reject it. */
  #transactionalWriteOf(
    topic: TopicData,
    data: PartitionData,
    response: PartitionResponse,
  ): TransactionalWrite | undefined {
    const bytes = data.records;
    if (bytes === null || !isInTransaction(bytes)) return undefined;

    const { partition } = findLeader(this.#broker, this.#topicOf(topic), data.index);
    if (partition === undefined || this.#checkAppend(partition) !== undefined) return undefined;

    return { topic, data, response, partition, bytes };
  }

  #addToTransaction(transaction: ProducedTransaction, writes: TransactionalWrite[]): void {
    const operation = supportedOperationOf(this.#context.apiVersion);
    const transactionalId = this.#request.transactionalId ?? "";
    const producer = { transactionalId, ...transaction, operation, retries: true };
    const partitions = writes.map(({ partition, bytes }) => {
      const { baseSequence } = RecordBatch.at(bytes);
      return { partition, baseSequence };
    });

    let isWaiting = true;
    this.#pendingCount += 1;
    addWrittenPartitions(this.#broker, producer, partitions, (verifications) => {
      isWaiting = false;
      for (const [index, { error, guard }] of verifications.entries()) {
        const { topic, data, response, bytes } = writes[index]!;
        if (error === "NONE") this.#append(topic, data, response, { bytes, guard });
        else this.#fail(response, verificationError(error, operation));
      }
      this.#completeOne();
    });
    if (!isWaiting) return;

    // Copy the batches, because the frame buffer is reused after this returns. Hold later requests
    // on the connection, so that they cannot overtake this one.
    for (const write of writes) write.bytes = new Uint8Array(write.bytes);
    this.#context.holdLaterRequests();
  }

  #append(
    topic: TopicData,
    data: PartitionData,
    response: PartitionResponse,
    verified?: VerifiedBatch,
  ): void {
    const found = findLeader(this.#broker, this.#topicOf(topic), data.index);
    if (found.partition === undefined) {
      if (found.error === "NOT_LEADER_OR_FOLLOWER") this.#addCurrentLeader(response, topic, data);
      return this.#fail(response, { error: found.error, message: null });
    }

    const { partition } = found;
    const bytes = verified?.bytes ?? data.records;
    if (bytes === null) return this.#fail(response, { error: "INVALID_RECORD", message: null });

    const rejection = this.#checkAppend(partition);
    if (rejection !== undefined) {
      this.#fail(response, rejection);
      this.#addLogStartOffset(response, rejection.error, partition.log.logStartOffset);
      return;
    }

    this.#pendingCount += 1;
    // Checked now, because the frame buffer is reused before the append completes.
    const isSingleBatch = hasExactlyOneBatch(bytes);
    if (this.#request.acks === ACKS_ALL && partition.inSync.hasFollowers)
      (this.#awaitingReplication ??= new Set()).add(response);

    partition.append({
      bytes,
      requiredAcks: this.#request.acks,
      origin: "client",
      produceVersion: this.#context.apiVersion,
      verificationGuard: verified?.guard,
      done: (error, result) => {
        this.#awaitingReplication?.delete(response);
        this.#setResult(response, error, result);
        // Unless there is exactly one batch, Kafka rejects the data before it reaches the log, and
        // so returns no log start offset.
        if (error !== "NONE" && isSingleBatch) {
          this.#addLogStartOffset(response, error, result.logStartOffset);
        }
        if (error === "NOT_LEADER_OR_FOLLOWER") this.#addCurrentLeader(response, topic, data);

        this.#completeOne();
      },
    });
  }

  #checkAppend(partition: Partition): ApiError | undefined {
    const { acks } = this.#request;
    if (acks !== ACKS_ALL && acks !== 0 && acks !== 1) {
      return { error: "INVALID_REQUIRED_ACKS", message: null };
    }
    if (isInternalTopic(partition.topic)) {
      const message = `Cannot append to internal topic ${partition.topic}`;
      return { error: "INVALID_TOPIC_EXCEPTION", message };
    }
    return undefined;
  }

  /** Identifies the topic by name or by id. The version decides, because a name may be empty. */
  #topicOf({ name, topicId }: TopicData): RequestedTopic {
    return this.#context.apiVersion < FIRST_VERSION_WITH_TOPIC_IDS ? { name } : { topicId };
  }

  /** Adds the log start offset, as Kafka does with most errors. */
  #addLogStartOffset(response: PartitionResponse, error: ErrorName, logStartOffset: number): void {
    if (!errorsWithoutLogStartOffset.has(error)) response.logStartOffset = logStartOffset;
  }

  /** Adds the new leader, if it is known, which saves the client a Metadata request. */
  #addCurrentLeader(response: PartitionResponse, topic: TopicData, data: PartitionData): void {
    if (this.#context.apiVersion < FIRST_VERSION_WITH_CURRENT_LEADER) return;

    const image = topicImageOf(this.#broker, this.#topicOf(topic));
    const partition = image?.partitions.get(data.index);
    if (partition === undefined) return;

    response.currentLeader = { leaderId: partition.leader, leaderEpoch: partition.leaderEpoch };
    this.#needsNodeEndpoints = true;
  }

  #setResult(response: PartitionResponse, error: ErrorName, result: AppendResult): void {
    if (error !== "NONE") {
      this.#fail(response, { error, message: result.message });
      response.recordErrors = result.recordErrors.map((record) => ({
        batchIndex: record.batchIndex,
        batchIndexErrorMessage: record.message,
      }));
      return;
    }

    response.baseOffset = result.firstOffset;
    response.logAppendTimeMs = result.logAppendTimeMs;
    response.logStartOffset = result.logStartOffset;
  }

  #fail(response: PartitionResponse, { error, message }: ApiError): void {
    this.#hasError = true;
    response.errorCode = codeOf(error);
    response.errorMessage = message;
  }

  #completeOne(): void {
    this.#pendingCount -= 1;
    if (this.#pendingCount > 0) return;

    this.#timer?.cancel();
    this.#deferred?.resolve(this.#buildResponse());
  }

  /** Fails the waiting partitions. Their records stay in the log and may still be replicated. */
  #onTimeout(): void {
    for (const response of this.#awaitingReplication ?? []) {
      this.#fail(response, { error: "REQUEST_TIMED_OUT", message: null });
    }
    this.#deferred?.resolve(this.#buildResponse());
  }

  #buildResponse(): ProduceResponseDraft | undefined {
    if (this.#request.acks === 0) {
      // With acks=0 there is no response. As in Kafka, closing the connection signals the error.
      if (this.#hasError)
        this.#context.closeConnection("a Produce request with acks=0 was rejected");
      return undefined;
    }

    return this.#needsNodeEndpoints
      ? {
          responses: this.#responses,
          nodeEndpoints: endpointsOf(this.#broker.image(), this.#context.listenerName),
        }
      : { responses: this.#responses };
  }
}

/** A transactional batch that waits for its partition to be added to the transaction. */
interface TransactionalWrite {
  readonly topic: TopicData;
  readonly data: PartitionData;
  readonly response: PartitionResponse;
  readonly partition: Partition;
  /** A view into the frame, or a copy when the write has to wait. */
  bytes: Uint8Array;
}

/** A transactional batch whose partition is part of the transaction. */
interface VerifiedBatch extends Pick<Verification, "guard"> {
  readonly bytes: Uint8Array;
}

/** As in Kafka, a truncated batch after the first one is ignored. */
function hasExactlyOneBatch(records: Uint8Array): boolean {
  if (batchFrameAt(records, 0) !== "whole") return false;
  return batchFrameAt(records, RecordBatch.at(records).endPosition) === "truncated";
}

function hasErrors({ responses }: ProduceResponseDraft): boolean {
  for (const { partitionResponses } of responses) {
    for (const { errorCode } of partitionResponses) if (errorCode !== 0) return true;
  }
  return false;
}

function emptyTopicResponse({ name, topicId, partitionData }: TopicData): TopicResponse {
  return { name, topicId, partitionResponses: partitionData.map(emptyResponse) };
}

function emptyResponse({ index }: PartitionData): PartitionResponse {
  return {
    index,
    errorCode: 0,
    baseOffset: -1,
    logAppendTimeMs: -1,
    logStartOffset: -1,
    recordErrors: [],
    errorMessage: null,
    currentLeader: undefined,
  };
}

function produceErrorResponse(
  request: ProduceRequest,
  error: ErrorName,
  message: string | null,
): ProduceResponseDraft {
  return {
    responses: request.topicData.map((topic) => ({
      name: topic.name,
      topicId: topic.topicId,
      partitionResponses: topic.partitionData.map((data) => ({
        ...emptyResponse(data),
        errorCode: codeOf(error),
        errorMessage: message,
      })),
    })),
  };
}
