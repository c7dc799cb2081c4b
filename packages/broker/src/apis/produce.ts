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
import type { Partition } from "../partition/partition.ts";
import { inHandler } from "../security/needs.ts";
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
  isTopicRefused,
  type AskedTopic,
} from "./find-leader.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<
  ApiBroker,
  "clock" | "replicas" | "transactions" | "image" | "verificationSettings"
>;

const ACKS_ALL = -1;
const IDS_SINCE_VERSION = 13;
const LEADER_SINCE_VERSION = 10;
const TOPIC_REFUSED: ApiError = { error: "TOPIC_AUTHORIZATION_FAILED", message: null };

/** The errors to which Kafka does not add the log start offset. */
const withoutLogStart: ReadonlySet<ErrorName> = new Set<ErrorName>([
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
    needs: [
      inHandler("WRITE", "TRANSACTIONAL_ID", "for transactional batches"),
      inHandler("WRITE", "TOPIC"),
    ],
    decode: decodeProduceRequest,
    handle: (request, context) => new ProduceCall(broker, request, context).start(),
    encode: encodeProduceResponse,
    hasErrors,
    failed: (request, error, message) => failAll(request, error, message),
  };
}

/** A Produce request in progress: the response of each partition, and a count of pending writes. */
class ProduceCall {
  readonly #broker: Broker;
  readonly #request: ProduceRequest;
  readonly #context: RequestContext;
  /** Created at their final size, because V8 reserves 17 slots on the first push. */
  readonly #responses: TopicResponse[];
  #pendingCount = 1;
  /** Responses of the partitions that are waiting for replication, bounded by `timeoutMs`. */
  #waiting: Set<PartitionResponse> | undefined;
  #timer: Timer | undefined;
  #hasError = false;
  #hasMoved = false;
  #deferred: DeferredResponse<ProduceResponseDraft> | undefined;

  constructor(broker: Broker, request: ProduceRequest, context: RequestContext) {
    this.#broker = broker;
    this.#request = request;
    this.#context = context;
    this.#responses = request.topicData.map(emptyTopicResponse);
  }

  start(): EventualResponse<ProduceResponseDraft> {
    const context = this.#context;
    context.throttleMs = context.guard.quotas.produced(
      context,
      context.sizeBytes,
      context.receivedMs,
    );
    const transaction = transactionOf(this.#request, context);
    if (transaction !== undefined) this.#startInTransaction(transaction);
    else this.#appendAll();
    this.#pendingCount -= 1;
    if (this.#pendingCount === 0) return this.#response();
    this.#deferred = new DeferredResponse();
    if (this.#waiting !== undefined && this.#waiting.size > 0) {
      const { timeoutMs } = this.#request;
      this.#timer = this.#broker.clock.schedule(timeoutMs, () => this.#onTimeout());
    }
    return this.#deferred;
  }

  #isRefused(topic: TopicData): boolean {
    return isTopicRefused(this.#broker, this.#context, "WRITE", this.#topicOf(topic));
  }

  #appendAll(): void {
    const topics = this.#request.topicData;
    for (let topicAt = 0; topicAt < topics.length; topicAt += 1) {
      const topic = topics[topicAt]!;
      const isRefused = this.#isRefused(topic);
      for (let at = 0; at < topic.partitionData.length; at += 1) {
        const response = this.#responses[topicAt]!.partitionResponses[at]!;
        if (isRefused) this.#fail(response, TOPIC_REFUSED);
        else this.#append(topic, topic.partitionData[at]!, response);
      }
    }
  }

  /**
   * Adds the partitions of transactional batches to the transaction before appending. Partitions
   * that fail the other checks are not added.
   */
  #startInTransaction(transaction: ProducedTransaction | ApiError): void {
    const writes: TransactionalWrite[] = [];
    for (const [topicAt, topic] of this.#request.topicData.entries()) {
      const isRefused = !("error" in transaction) && this.#isRefused(topic);
      for (const [at, data] of topic.partitionData.entries()) {
        const response = this.#responses[topicAt]!.partitionResponses[at]!;
        const write = { topic, data, response };
        if ("error" in transaction) this.#fail(response, transaction);
        else if (isRefused) this.#fail(response, TOPIC_REFUSED);
        else if (!this.#isTransactional(write, writes)) this.#append(topic, data, response);
      }
    }
    if (writes.length > 0 && !("error" in transaction)) this.#addToTransaction(transaction, writes);
  }

  #isTransactional(write: Write, writes: TransactionalWrite[]): boolean {
    const { topic, data } = write;
    const bytes = data.records;
    if (bytes === null || !isInTransaction(bytes)) return false;
    const { partition } = findLeader(this.#broker, this.#topicOf(topic), data.index);
    if (partition === undefined || this.#refusal(partition) !== undefined) return false;
    writes.push({ ...write, partition, bytes });
    return true;
  }

  #addToTransaction(transaction: ProducedTransaction, writes: TransactionalWrite[]): void {
    const operation = supportedOperationOf(this.#context.apiVersion);
    const transactionalId = this.#request.transactionalId ?? "";
    const written = writes.map(({ partition, bytes }) => {
      const { baseSequence } = RecordBatch.at(bytes);
      return { partition, baseSequence };
    });
    let isWaiting = true;
    this.#pendingCount += 1;
    const producer = { transactionalId, ...transaction, operation, retries: true };
    addWrittenPartitions(this.#broker, producer, written, (verifications) => {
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
    verified?: Verified,
  ): void {
    const found = findLeader(this.#broker, this.#topicOf(topic), data.index);
    if (found.partition === undefined) {
      if (found.error === "NOT_LEADER_OR_FOLLOWER")
        this.#addCurrentLeader(response, { topic, data });
      return this.#fail(response, { error: found.error, message: null });
    }
    const { partition } = found;
    const bytes = verified?.bytes ?? data.records;
    if (bytes === null) return this.#fail(response, { error: "INVALID_RECORD", message: null });
    const refusal = this.#refusal(partition);
    if (refusal !== undefined) {
      this.#fail(response, refusal);
      this.#addLogStartOffset(response, refusal.error, partition.log.logStartOffset);
      return;
    }
    this.#pendingCount += 1;
    // Checked now, because the frame buffer is reused before the append completes.
    const isOne = isOneBatch(bytes);
    if (this.#request.acks === ACKS_ALL && partition.inSync.hasFollowers)
      (this.#waiting ??= new Set()).add(response);
    partition.append({
      bytes,
      requiredAcks: this.#request.acks,
      origin: "client",
      produceVersion: this.#context.apiVersion,
      verificationGuard: verified?.guard,
      done: (error, result) => {
        this.#waiting?.delete(response);
        this.#fill(response, error, result);
        // Unless there is exactly one batch, Kafka rejects the data before it reaches the log, and
        // so returns no log start offset.
        if (error !== "NONE" && isOne) {
          this.#addLogStartOffset(response, error, result.logStartOffset);
        }
        if (error === "NOT_LEADER_OR_FOLLOWER") this.#addCurrentLeader(response, { topic, data });
        this.#completeOne();
      },
    });
  }

  #refusal(partition: Partition): ApiError | undefined {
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
  #topicOf({ name, topicId }: TopicData): AskedTopic {
    return this.#context.apiVersion < IDS_SINCE_VERSION ? { name } : { topicId };
  }

  /** Adds the log start offset, as Kafka does with most errors. */
  #addLogStartOffset(response: PartitionResponse, error: ErrorName, logStartOffset: number): void {
    if (!withoutLogStart.has(error)) response.logStartOffset = logStartOffset;
  }

  /** Adds the new leader, if it is known, which saves the client a Metadata request. */
  #addCurrentLeader(
    response: PartitionResponse,
    { topic, data }: { topic: TopicData; data: PartitionData },
  ): void {
    if (this.#context.apiVersion < LEADER_SINCE_VERSION) return;
    const image = topicImageOf(this.#broker, this.#topicOf(topic));
    const partition = image?.partitions.get(data.index);
    if (partition === undefined) return;
    response.currentLeader = { leaderId: partition.leader, leaderEpoch: partition.leaderEpoch };
    this.#hasMoved = true;
  }

  #fill(response: PartitionResponse, error: ErrorName, result: AppendResult): void {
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
    this.#deferred?.resolve(this.#response());
  }

  /** Fails the waiting partitions. Their records stay in the log and may still be replicated. */
  #onTimeout(): void {
    for (const response of this.#waiting ?? []) {
      this.#fail(response, { error: "REQUEST_TIMED_OUT", message: null });
    }
    this.#deferred?.resolve(this.#response());
  }

  #response(): ProduceResponseDraft | undefined {
    if (this.#request.acks === 0) {
      // With acks=0 there is no response. As in Kafka, closing the connection signals the error.
      if (this.#hasError)
        this.#context.closeConnection("a Produce request with acks=0 was rejected");
      return undefined;
    }
    return this.#hasMoved
      ? {
          responses: this.#responses,
          nodeEndpoints: endpointsOf(this.#broker.image(), this.#context.listenerName),
        }
      : { responses: this.#responses };
  }
}

interface Write {
  readonly topic: TopicData;
  readonly data: PartitionData;
  readonly response: PartitionResponse;
}

interface TransactionalWrite extends Write {
  readonly partition: Partition;
  /** A view into the frame, or a copy when the write has to wait. */
  bytes: Uint8Array;
}

/** A transactional batch whose partition is part of the transaction. */
interface Verified extends Pick<Verification, "guard"> {
  readonly bytes: Uint8Array;
}

/**
 * Returns whether the bytes hold exactly one batch. As in Kafka, a truncated batch after it is
 * ignored.
 */
function isOneBatch(records: Uint8Array): boolean {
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

function failAll(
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
