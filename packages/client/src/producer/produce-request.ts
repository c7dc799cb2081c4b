import type { ApiCall } from "@naru/connection";
import { apis, errorByCode, ProtocolError, ZERO_UUID, type ErrorPlace } from "@naru/protocol";
import {
  produceCall,
  type ProduceRequestDraft,
  type ProduceResponse,
  type ProduceResponsePartitionProduceResponse as PartitionResponse,
} from "@naru/protocol/messages/produce";
import type { Metadata } from "../cluster/metadata.ts";
import type { ProducerBatch } from "./producer-batch.ts";
import { idempotenceAdvice } from "./send-error.ts";

type ProduceCall = ApiCall<ProduceRequestDraft, ProduceResponse>;

/** From version 12, the broker implicitly adds partitions to the transaction (KIP-890). */
const explicitAddPartitionsCall = {
  ...produceCall,
  api: { ...apis.Produce, maxStableVersion: 11 },
};
/** Version 13 needs topic ids, which the metadata from an older broker lacks. */
const byNameCall = { ...produceCall, api: { ...apis.Produce, maxStableVersion: 12 } };

/** Returns the call with the newest version that suits the request and the producer. */
export function produceCallFor(
  { topicData }: ProduceRequestDraft,
  { addsPartitions }: { readonly addsPartitions: boolean },
): ProduceCall {
  if (addsPartitions) return explicitAddPartitionsCall;
  return topicData.some(({ topicId }) => topicId === ZERO_UUID) ? byNameCall : produceCall;
}

export interface ProduceOptions {
  readonly acks: -1 | 0 | 1;
  readonly timeoutMs: number;
  readonly transactionalId: string | null;
}

/** Builds a Produce request from batches, with at most one batch per partition. */
export function produceRequest(
  batches: readonly ProducerBatch[],
  metadata: Metadata,
  { acks, timeoutMs, transactionalId }: ProduceOptions,
): ProduceRequestDraft {
  const isTransactional = transactionalId !== null;
  const topics = new Map<string, { index: number; records: Uint8Array }[]>();
  for (const batch of batches) {
    const { topic, partition } = batch.queue;
    const data = { index: partition, records: batch.bytes(isTransactional) };
    const partitions = topics.get(topic);
    if (partitions === undefined) topics.set(topic, [data]);
    else partitions.push(data);
  }

  return {
    acks,
    timeoutMs,
    transactionalId,
    topicData: Array.from(topics, ([name, partitionData]) => ({
      name,
      // Version 13 identifies topics by id.
      topicId: metadata.topic(name)?.topicId,
      partitionData,
    })),
  };
}

/**
 * Returns the partition responses by topic name and partition. Topic ids are resolved through the
 * request, because a topic may have been recreated since.
 */
export function partitionResponses(
  { topicData }: ProduceRequestDraft,
  { responses }: ProduceResponse,
): Map<string | undefined, Map<number, PartitionResponse>> {
  const names = new Map(topicData.map(({ topicId, name }) => [topicId, name]));

  const topics = new Map<string | undefined, Map<number, PartitionResponse>>();
  for (const topic of responses) {
    const partitions = new Map<number, PartitionResponse>();
    for (const partition of topic.partitionResponses) partitions.set(partition.index, partition);
    topics.set(topic.name === "" ? names.get(topic.topicId) : topic.name, partitions);
  }
  return topics;
}

/** Returns the error for a rejected batch, with the broker's message if it sent one. */
export function produceError(
  location: ErrorPlace,
  { errorCode, errorMessage }: PartitionResponse,
): ProtocolError {
  const error = errorByCode(errorCode);
  const reason = errorMessage ?? `Produce failed with ${error}.`;
  const message = `${location.topic}-${location.partition}: ${reason}${idempotenceAdvice(error)}`;
  return new ProtocolError(error, message, location);
}

/** Returns a lookup of each record's error, if the broker identified invalid records (KIP-467). */
export function recordErrorOf(
  location: ErrorPlace,
  { errorCode, recordErrors }: PartitionResponse,
): (index: number) => Error | undefined {
  if (recordErrors.length === 0) return () => undefined;

  const reasons = new Map(
    recordErrors.map((record) => [record.batchIndex, record.batchIndexErrorMessage]),
  );
  const name = `${location.topic}-${location.partition}`;
  const code = errorByCode(errorCode);
  const ownError = (index: number): Error => {
    const reason = reasons.get(index) ?? "the broker rejected this record as invalid.";
    return new ProtocolError(code, `${name}: ${reason}`, location);
  };

  // Only the errors of valid records have a `cause`, so callers can distinguish them.
  const cause = ownError(recordErrors[0]!.batchIndex);
  const message = `${name}: not written, because another record in its batch was invalid.`;
  return (index) =>
    reasons.has(index) ? ownError(index) : new ProtocolError(code, message, { ...location, cause });
}
