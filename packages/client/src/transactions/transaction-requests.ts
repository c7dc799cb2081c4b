import { toError, type Logger } from "@naru/runtime";
import type { ApiCall } from "@naru/connection";
import { apis, errorByCode, ProtocolError, TimeoutError, type ErrorName } from "@naru/protocol";
import { addOffsetsToTxnCall } from "@naru/protocol/messages/add-offsets-to-txn";
import { addPartitionsToTxnCall } from "@naru/protocol/messages/add-partitions-to-txn";
import { endTxnCall, type EndTxnResponse } from "@naru/protocol/messages/end-txn";
import { txnOffsetCommitCall } from "@naru/protocol/messages/txn-offset-commit";
import { describeTransactionsCall } from "@naru/protocol/messages/describe-transactions";
import {
  initProducerIdCall,
  type InitProducerIdResponse,
} from "@naru/protocol/messages/init-producer-id";
import { describeFeatures } from "../admin/features.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { CoordinatorKey } from "../cluster/coordinators.ts";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import { ErrorReporter } from "../error-reporter.ts";
import type { ProducerIdentity } from "../producer/partition-sequences.ts";
import { identityFromResponse } from "../producer/producer-identity.ts";
import type { EpochGuard } from "./epoch-guard.ts";
import { hasCode } from "./transaction-error.ts";
import type {
  GroupOffsets,
  TransactionResponse,
  TransactionRequest,
} from "./transaction-machine.ts";

/** The last request versions with the semantics of transaction.version 0 and 1 (KIP-890). */
const TXN_V1_END_TXN_VERSION = 4;
const TXN_V1_OFFSET_COMMIT_VERSION = 4;

// Later versions of AddPartitionsToTxn are only used between brokers.
const addPartitionsCall = {
  ...addPartitionsToTxnCall,
  api: { ...apis.AddPartitionsToTxn, maxStableVersion: 3 },
};
// Version 6 requires topic ids. Below version 3, the encoder rejects a generation (KIP-447).
const commitOffsetsCall = {
  ...txnOffsetCommitCall,
  api: { ...apis.TxnOffsetCommit, maxStableVersion: 5 },
};

/** Retry backoff while the previous transaction is completing, as in the Java producer. */
const CONCURRENT_BACKOFF_MS = 20;
/** After this many such retries, `retry.backoff.ms` applies. */
const QUICK_RETRIES = 25;
/** Backoffs while the JoinGroup response with the next generation is in flight. */
const GENERATION_BACKOFFS_MS = [10, 100, 500];

export interface TransactionRequestsOptions {
  readonly cluster: Cluster;
  readonly transactionalId: string;
  readonly transactionTimeoutMs: number;
  /** How long a request is retried. */
  readonly maxBlockMs: number;
  /** Aborts the retries. */
  readonly signal: AbortSignal;
  /** Shared by all requests of one producer. */
  readonly epochGuard: EpochGuard;
}

/** The producer's id and epoch, and the cluster's transaction.version. */
interface ProducerContext {
  readonly identity: ProducerIdentity | undefined;
  readonly isVersion2: boolean;
}

/** The fields that identify the producer in every transaction request. */
interface ProducerFields extends ProducerIdentity {
  readonly transactionalId: string;
}

/** Sends requests to the transaction and group coordinators, with retries. */
export class TransactionRequests {
  readonly #options: TransactionRequestsOptions;
  readonly #key: CoordinatorKey;
  readonly #errorReporter: ErrorReporter;

  constructor(options: TransactionRequestsOptions, logger: Logger = options.cluster.logger) {
    this.#options = options;
    this.#key = { type: "transactional id", id: options.transactionalId };
    this.#errorReporter = new ErrorReporter(logger, "producer", options.cluster.runtime.clock);
  }

  async send(request: TransactionRequest, context: ProducerContext): Promise<TransactionResponse> {
    const { transactionalId } = this.#options;
    const producer = { transactionalId, ...(context.identity ?? NO_IDENTITY) };

    try {
      switch (request.api) {
        case "InitProducerId":
          return await this.#initialize(producer);
        case "AddPartitionsToTxn":
          return await this.#addPartitions(producer, request.partitions);
        case "AddOffsetsToTxn": {
          const draft = { ...producer, groupId: request.groupId };
          await this.#request(this.#key, addOffsetsToTxnCall, draft, ({ errorCode }) => [
            errorCode,
          ]);
          return {};
        }
        case "TxnOffsetCommit":
          return await this.#commitAcrossRebalance(producer, request, context);
        case "EndTxn":
          return await this.#end(producer, request, context);
        case "Renewal":
          return await (request.bumpsEpoch ? this.#bump(producer) : this.#renew(producer, context));
      }
    } catch (error) {
      return { error: toError(error) };
    }
  }

  /** Returns the id and epoch that the coordinator has for the transactional id. */
  async describe(): Promise<ProducerIdentity> {
    const draft = { transactionalIds: [this.#options.transactionalId] };
    const response = await this.#request(this.#key, describeTransactionsCall, draft, (described) =>
      described.transactionStates.map(({ errorCode }) => errorCode),
    );
    return identityFromResponse(response.transactionStates[0]!);
  }

  async #renew(producer: ProducerFields, context: ProducerContext): Promise<TransactionResponse> {
    // Below transaction.version 2, only an open transaction can be aborted. This response has no
    // error codes without partitions, but a stale epoch also fails the abort.
    if (!context.isVersion2) await this.#addPartitions(producer, []);

    try {
      return await this.#end(producer, { isCommit: false }, context);
    } catch (error) {
      if (!hasCode(toError(error), "INVALID_TXN_STATE")) throw error;
      // With version 2, another producer has committed under the next epoch.
      if (context.isVersion2) throw fencedError(this.#key, "INVALID_TXN_STATE");
      // The transaction was not opened, so nothing has changed.
      return { needsBump: this.#options.epochGuard.needsBump };
    }
  }

  /** Bumps the epoch. Unlike an initialization, it fails if the transactional id has expired. */
  async #bump(producer: ProducerFields): Promise<TransactionResponse> {
    return { identity: await this.#initProducerId(producer, { recoversExpiredId: false }) };
  }

  async #initialize(producer: ProducerFields): Promise<TransactionResponse> {
    const { cluster } = this.#options;
    const identity = await this.#initProducerId(producer, { recoversExpiredId: true });

    const { features } = await cluster.withRetries("features", () => describeFeatures(cluster));
    const level = features.find(({ name }) => name === "transaction.version")?.finalizedLevel ?? 0;
    return { identity, isVersion2: level >= 2 };
  }

  async #initProducerId(
    producer: ProducerFields,
    { recoversExpiredId }: { readonly recoversExpiredId: boolean },
  ): Promise<ProducerIdentity> {
    const { cluster, transactionTimeoutMs, epochGuard } = this.#options;
    const draft = { ...producer, transactionTimeoutMs };

    const send = async (nodeId: number): Promise<InitProducerIdResponse> => {
      const error = await epochGuard.checkBump(nodeId);
      const isRecovery = recoversExpiredId && error === "INVALID_PRODUCER_ID_MAPPING";
      if (error !== "NONE" && !isRecovery) throw responseError(this.#key, "InitProducerId", error);

      return cluster.requestNode(nodeId, initProducerIdCall, draft);
    };
    const response = await this.#retry(this.#key, "InitProducerId", send, ({ errorCode }) => [
      errorCode,
    ]);

    epochGuard.reset();
    return identityFromResponse(response);
  }

  async #addPartitions(
    { transactionalId, producerId, producerEpoch }: ProducerFields,
    partitions: readonly TopicPartition[],
  ): Promise<TransactionResponse> {
    const draft = {
      v3AndBelowTransactionalId: transactionalId,
      v3AndBelowProducerId: producerId,
      v3AndBelowProducerEpoch: producerEpoch,
      v3AndBelowTopics: byTopic(partitions).map(([name, topicPartitions]) => ({
        name,
        partitions: topicPartitions.map(({ partition }) => partition),
      })),
    };

    await this.#request(
      this.#key,
      addPartitionsCall,
      draft,
      ({ resultsByTopicV3AndBelow: results }) =>
        results.flatMap(({ resultsByPartition }) =>
          resultsByPartition.map(({ partitionErrorCode }) => partitionErrorCode),
        ),
    );
    return {};
  }

  async #commitAcrossRebalance(
    producer: ProducerFields,
    { group, currentGroup, offsets }: GroupOffsets,
    context: ProducerContext,
  ): Promise<TransactionResponse> {
    const { cluster, signal } = this.#options;
    for (const backoffMs of GENERATION_BACKOFFS_MS) {
      try {
        return await this.#commitOffsets(producer, { group, offsets }, context);
      } catch (error) {
        if (currentGroup === undefined || (error as ProtocolError).code !== "ILLEGAL_GENERATION")
          throw error;
        await cluster.runtime.clock.after(backoffMs, signal);
        group = currentGroup();
      }
    }
    return this.#commitOffsets(producer, { group, offsets }, context);
  }

  async #commitOffsets(
    producer: ProducerFields,
    { group, offsets }: GroupOffsets,
    { isVersion2 }: ProducerContext,
  ): Promise<TransactionResponse> {
    const { groupId, memberId, generationId, groupInstanceId } = group;
    const topics = byTopic(offsets).map(([name, topicPartitions]) => ({
      name,
      partitions: topicPartitions.map(({ partition, offset, leaderEpoch = -1, metadata = "" }) => ({
        partitionIndex: partition,
        committedOffset: offset,
        committedLeaderEpoch: leaderEpoch,
        committedMetadata: metadata,
      })),
    }));
    const draft = { ...producer, groupId, memberId, generationId, groupInstanceId, topics };

    const call = isVersion2
      ? commitOffsetsCall
      : withMaxVersion(TXN_V1_OFFSET_COMMIT_VERSION, commitOffsetsCall);
    await this.#request({ type: "group", id: groupId }, call, draft, (response) =>
      response.topics.flatMap(({ partitions }) => partitions.map(({ errorCode }) => errorCode)),
    );
    return {};
  }

  async #end(
    producer: ProducerFields,
    { isCommit: committed }: { readonly isCommit: boolean },
    { isVersion2 }: ProducerContext,
  ): Promise<TransactionResponse> {
    const { cluster, epochGuard } = this.#options;
    const call = isVersion2 ? endTxnCall : withMaxVersion(TXN_V1_END_TXN_VERSION, endTxnCall);
    const draft = { ...producer, committed };

    const send = (nodeId: number): Promise<EndTxnResponse> =>
      isVersion2
        ? cluster.requestNode(nodeId, call, draft)
        : epochGuard.sendEndTxn(nodeId, { call, draft });
    const response = await this.#retry(this.#key, "EndTxn", send, ({ errorCode }) => [errorCode]);

    return response.producerId === NO_IDENTITY.producerId
      ? { needsBump: epochGuard.needsBump }
      : { identity: identityFromResponse(response) };
  }

  #request<Draft, Response>(
    key: CoordinatorKey,
    call: ApiCall<Draft, Response>,
    draft: Draft,
    errorsOf: (response: Response) => readonly number[],
  ): Promise<Response> {
    const send = (nodeId: number): Promise<Response> =>
      this.#options.cluster.requestNode(nodeId, call, draft);
    return this.#retry(key, call.api.name, send, errorsOf);
  }

  /** Sends a request, and retries it until it succeeds, fails permanently or times out. */
  async #retry<Response>(
    key: CoordinatorKey,
    api: string,
    send: (nodeId: number) => Promise<Response>,
    errorsOf: (response: Response) => readonly number[],
  ): Promise<Response> {
    const { cluster, maxBlockMs: timeoutMs, signal } = this.#options;
    const { clock } = cluster.runtime;
    const deadlineMs = clock.monotonicMs() + timeoutMs;
    const onRetry = (error: unknown): void => this.#errorReporter.failed(error, api);

    const attempt = async ({ nodeId }: { readonly nodeId: number }): Promise<Response> => {
      for (let count = 1; ; count += 1) {
        const response = await send(nodeId);
        const error = rootError(errorsOf(response));
        if (error === "NONE") return response;

        const failure = responseError(key, api, error);
        if (error !== "CONCURRENT_TRANSACTIONS") throw failure;
        onRetry(failure);
        if (clock.monotonicMs() >= deadlineMs) {
          throw new TimeoutError(
            `${key.type} ${key.id}: its last transaction was not completed within ${timeoutMs} ms.`,
          );
        }
        await clock.after(
          count <= QUICK_RETRIES ? CONCURRENT_BACKOFF_MS : cluster.retry.backoffMs,
          signal,
        );
      }
    };

    const response = await cluster.coordinators.with(key, attempt, { timeoutMs, signal, onRetry });
    this.#errorReporter.recovered(api);
    return response;
  }
}

const NO_IDENTITY: ProducerIdentity = { producerId: -1, producerEpoch: -1 };

function withMaxVersion<Draft, Response>(
  maxStableVersion: number,
  call: ApiCall<Draft, Response>,
): ApiCall<Draft, Response> {
  return { ...call, api: { ...call.api, maxStableVersion } };
}

/** Returns the root error. If one partition fails, the others report OPERATION_NOT_ATTEMPTED. */
function rootError(errorCodes: readonly number[]): ErrorName {
  const errors = errorCodes.map(errorByCode).filter((error) => error !== "NONE");
  return errors.find((error) => error !== "OPERATION_NOT_ATTEMPTED") ?? errors[0] ?? "NONE";
}

function responseError({ type, id }: CoordinatorKey, api: string, error: ErrorName): ProtocolError {
  // Only the transaction coordinator can distinguish a newer producer from a timed-out transaction.
  // An old epoch at a group coordinator is therefore not fatal, and the abort that follows decides.
  const isFenced =
    error === "PRODUCER_FENCED" || (error === "INVALID_PRODUCER_EPOCH" && type !== "group");
  if (!isFenced) return new ProtocolError(error, `${type} ${id}: ${api} failed with ${error}.`);
  return fencedError({ type, id }, error);
}

export function fencedError({ type, id }: CoordinatorKey, error: ErrorName): ProtocolError {
  return new ProtocolError(
    "PRODUCER_FENCED",
    `${type} ${id}: this producer was fenced. Another producer uses the same id, or a ` +
      "transaction was open for longer than transaction.timeout.ms.",
    { fatal: true, cause: new ProtocolError(error) },
  );
}

function byTopic<Partition extends TopicPartition>(
  partitions: readonly Partition[],
): [string, Partition[]][] {
  const topics = new Map<string, Partition[]>();
  for (const each of partitions) {
    const topicPartitions = topics.get(each.topic);
    if (topicPartitions === undefined) topics.set(each.topic, [each]);
    else topicPartitions.push(each);
  }
  return [...topics];
}
