// A transactional producer and read_committed reads for broker tests.
import {
  RecordBatchBuilder,
  batchesIn,
  errorByCode,
  readRecords,
  type ErrorName,
} from "@naru/protocol";
import { addOffsetsToTxnCall } from "@naru/protocol/messages/add-offsets-to-txn";
import { addPartitionsToTxnCall } from "@naru/protocol/messages/add-partitions-to-txn";
import { endTxnCall } from "@naru/protocol/messages/end-txn";
import { fetchCall } from "@naru/protocol/messages/fetch";
import { findCoordinatorCall } from "@naru/protocol/messages/find-coordinator";
import { initProducerIdCall } from "@naru/protocol/messages/init-producer-id";
import { offsetFetchCall } from "@naru/protocol/messages/offset-fetch";
import { produceCall } from "@naru/protocol/messages/produce";
import { txnOffsetCommitCall } from "@naru/protocol/messages/txn-offset-commit";
import type { TopicPartition } from "./test-client.ts";
import type { WireClient } from "./wire-client.ts";

/** The API versions that one generation of clients uses. */
export interface ClientVersions {
  readonly produce: number;
  readonly commitOffsets: number;
  readonly end: number;
}
/** The broker adds partitions to the transactions of these clients (KIP-890). */
export const newVersions: ClientVersions = { produce: 12, commitOffsets: 5, end: 5 };
/** These clients add partitions to their transactions themselves. */
export const oldVersions: ClientVersions = { produce: 7, commitOffsets: 2, end: 1 };

const TRANSACTION_KEY_TYPE = 1;
const READ_COMMITTED = 1;
const ATTEMPTS_MAX = 50;

/** A minimal transactional producer for one transactional id. */
export class TransactionalClient {
  readonly #wire: WireClient;
  readonly #transactionalId: string;
  readonly versions: ClientVersions;
  readonly #sequences = new Map<string, number>();
  producerId = -1;
  producerEpoch = -1;
  /** The base offset of the last accepted batch. */
  baseOffset = -1;

  constructor(wire: WireClient, transactionalId = "t", versions = newVersions) {
    this.#wire = wire;
    this.#transactionalId = transactionalId;
    this.versions = versions;
  }

  async init(transactionTimeoutMs = 60_000): Promise<void> {
    const transactionalId = this.#transactionalId;
    await this.#findCoordinator();
    const response = await this.#withRetries(async () => {
      const request = { transactionalId, transactionTimeoutMs };
      return await this.#wire.call(initProducerIdCall, request, 5);
    });
    if (response.errorCode !== 0) throw new Error(errorByCode(response.errorCode));
    this.producerId = response.producerId;
    this.producerEpoch = response.producerEpoch;
  }

  /** Produces one record in its own batch. With old versions, call `addPartition` first. */
  async produce(topicPartition: TopicPartition, value: string): Promise<ErrorName> {
    const name = `${topicPartition.topic}-${topicPartition.partition}`;
    const baseSequence = this.#sequences.get(name) ?? 0;
    const records = this.batch([value], { baseSequence });
    const topic = {
      name: topicPartition.topic,
      partitionData: [{ index: topicPartition.partition, records }],
    };
    const { produce } = this.versions;
    const request = {
      transactionalId: this.#transactionalId,
      acks: -1,
      timeoutMs: 1_000,
      topicData: [topic],
    };
    const response = await this.#wire.call(produceCall, request, produce);
    const { errorCode, baseOffset } = response.responses[0]!.partitionResponses[0]!;
    const error = errorByCode(errorCode);
    if (error === "NONE") {
      this.#sequences.set(name, baseSequence + 1);
      this.baseOffset = baseOffset;
    }
    return error;
  }

  batch(values: readonly string[], { baseSequence }: { baseSequence: number }): Uint8Array {
    const { producerId, producerEpoch } = this;
    const producerFields = { producerId, producerEpoch, baseSequence, isTransactional: true };
    const builder = new RecordBatchBuilder().begin(producerFields);
    for (const value of values) {
      builder.append({ timestamp: 5, key: null, value: Buffer.from(value) });
    }
    return builder.build();
  }

  async addPartition({ topic: name, partition }: TopicPartition): Promise<ErrorName> {
    const response = await this.#withRetries(async () => {
      const { resultsByTopicV3AndBelow } = await this.#wire.call(
        addPartitionsToTxnCall,
        {
          v3AndBelowTransactionalId: this.#transactionalId,
          v3AndBelowProducerId: this.producerId,
          v3AndBelowProducerEpoch: this.producerEpoch,
          v3AndBelowTopics: [{ name, partitions: [partition] }],
        },
        1,
      );
      const { partitionErrorCode } = resultsByTopicV3AndBelow[0]!.resultsByPartition[0]!;
      return { errorCode: partitionErrorCode };
    });
    return errorByCode(response.errorCode);
  }

  async addOffsets(groupId: string): Promise<ErrorName> {
    const { producerId, producerEpoch } = this;
    const transactionalId = this.#transactionalId;
    const request = { transactionalId, producerId, producerEpoch, groupId };
    const response = await this.#wire.call(addOffsetsToTxnCall, request, 1);
    return errorByCode(response.errorCode);
  }

  /** Commits an offset for partition 0 of `orders` in the transaction. */
  async commitOffset(groupId: string, committedOffset: number): Promise<ErrorName> {
    const { producerId, producerEpoch } = this;
    const partition = { partitionIndex: 0, committedOffset, committedMetadata: null };
    const response = await this.#wire.call(
      txnOffsetCommitCall,
      {
        transactionalId: this.#transactionalId,
        groupId,
        producerId,
        producerEpoch,
        topics: [{ name: "orders", partitions: [partition] }],
      },
      this.versions.commitOffsets,
    );
    return errorByCode(response.topics[0]!.partitions[0]!.errorCode);
  }

  async end(outcome: "commit" | "abort"): Promise<ErrorName> {
    const response = await this.#withRetries(async () => {
      const { producerId, producerEpoch } = this;
      const transactionalId = this.#transactionalId;
      const committed = outcome === "commit";
      const request = { transactionalId, producerId, producerEpoch, committed };
      return await this.#wire.call(endTxnCall, request, this.versions.end);
    });
    if (response.errorCode === 0 && response.producerEpoch !== -1) {
      this.producerId = response.producerId;
      this.producerEpoch = response.producerEpoch;
      this.#sequences.clear();
    }
    return errorByCode(response.errorCode);
  }

  async #findCoordinator(): Promise<void> {
    const request = { keyType: TRANSACTION_KEY_TYPE, coordinatorKeys: [this.#transactionalId] };
    await this.#withRetries(async () => {
      const response = await this.#wire.call(findCoordinatorCall, request);
      return response.coordinators[0]!;
    });
  }

  /** Retries on retriable coordinator errors, as client libraries do. */
  async #withRetries<Response extends { readonly errorCode: number }>(
    send: () => Promise<Response>,
  ): Promise<Response> {
    const retriableErrors = [
      "CONCURRENT_TRANSACTIONS",
      "COORDINATOR_LOAD_IN_PROGRESS",
      "COORDINATOR_NOT_AVAILABLE",
      "NOT_COORDINATOR",
    ];
    for (let attempts = 1; ; attempts += 1) {
      const response = await send();
      if (attempts === ATTEMPTS_MAX || !retriableErrors.includes(errorByCode(response.errorCode)))
        return response;
    }
  }
}

export interface CommittedRead {
  readonly values: readonly string[];
  readonly lastStableOffset: number;
  readonly highWatermark: number;
  readonly aborted: readonly { readonly producerId: number; readonly firstOffset: number }[];
}

/**
 * Returns the records that a read_committed consumer sees from `fetchOffset` on. Each fetch waits
 * for up to `maxWaitMs`.
 */
export async function readCommitted(
  wire: WireClient,
  { topic, partition }: TopicPartition,
  options: { fetchOffset?: number; maxWaitMs?: number } = {},
): Promise<CommittedRead> {
  const { fetchOffset = 0, maxWaitMs = 0 } = options;
  const values: string[] = [];
  const aborted: CommittedRead["aborted"][number][] = [];
  for (let at = fetchOffset; ;) {
    const fetched = await fetchCommitted(wire, { topic, partition }, { at, maxWaitMs });
    const { lastStableOffset, highWatermark } = fetched;
    values.push(...committedValues(fetched.bytes, fetched.aborted));
    aborted.push(...fetched.aborted);
    const end = [...batchesIn(fetched.bytes)].at(-1)?.nextOffset ?? at;
    if (end === at || end >= lastStableOffset) {
      return { values, lastStableOffset, highWatermark, aborted };
    }
    at = end;
  }
}

async function fetchCommitted(
  wire: WireClient,
  { topic, partition }: TopicPartition,
  options: { at: number; maxWaitMs: number },
): Promise<Omit<CommittedRead, "values"> & { readonly bytes: Uint8Array }> {
  const requested = { partition, fetchOffset: options.at, partitionMaxBytes: 1_048_576 };
  const topics = [{ topic, partitions: [requested] }];
  const { maxWaitMs } = options;
  const request = { maxWaitMs, minBytes: 1, isolationLevel: READ_COMMITTED, topics };
  const response = await wire.call(fetchCall, request, 12);
  const { abortedTransactions, records, lastStableOffset, highWatermark } =
    response.responses[0]!.partitions[0]!;
  const aborted = (abortedTransactions ?? []).map(({ producerId, firstOffset }) => ({
    producerId,
    firstOffset,
  }));
  return { bytes: records ?? new Uint8Array(0), lastStableOffset, highWatermark, aborted };
}

/**
 * Filters like a consumer: skips a producer's batches from the first offset of an aborted
 * transaction to its marker.
 */
function committedValues(
  bytes: Uint8Array,
  aborted: readonly { readonly producerId: number; readonly firstOffset: number }[],
): string[] {
  const values: string[] = [];
  const abortedProducerIds = new Set<number>();
  const pendingAborts = [...aborted].toSorted((a, b) => a.firstOffset - b.firstOffset);
  for (const batch of batchesIn(bytes)) {
    while (pendingAborts[0] !== undefined && pendingAborts[0].firstOffset <= batch.lastOffset) {
      abortedProducerIds.add(pendingAborts.shift()!.producerId);
    }
    if (batch.isControl) abortedProducerIds.delete(batch.producerId);
    else if (!(batch.isTransactional && abortedProducerIds.has(batch.producerId))) {
      for (const { value } of readRecords(batch)) values.push(Buffer.from(value ?? []).toString());
    }
  }
  return values;
}

/** Returns a group's committed offset for partition 0 of `orders`, with `requireStable` set. */
export async function stableOffset(wire: WireClient, groupId: string): Promise<number | ErrorName> {
  const topics = [{ name: "orders", partitionIndexes: [0] }];
  const request = { groups: [{ groupId, topics }], requireStable: true };
  const response = await wire.call(offsetFetchCall, request, 9);
  const { errorCode, committedOffset } = response.groups[0]!.topics[0]!.partitions[0]!;
  return errorCode === 0 ? committedOffset : errorByCode(errorCode);
}
