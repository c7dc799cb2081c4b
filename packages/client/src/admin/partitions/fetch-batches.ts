import type { ApiCall } from "@naru/connection";
import {
  AbortedBatchFilter,
  apis,
  batchesIn,
  EMPTY_BYTES,
  errorByCode,
  ProtocolError,
  type ErrorName,
  type RecordBatch,
} from "@naru/protocol";
import { decodeFetchResponse, encodeFetchRequest } from "@naru/protocol/messages/fetch";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { byTopic } from "../calls/by-topic.ts";

export interface BatchesRequest {
  /** At most one entry per partition. Only the first with data may exceed the limits (KIP-74). */
  readonly places: readonly (TopicPartition & { readonly offset: number })[];
  readonly maxBytes: number;
  readonly partitionMaxBytes: number;
  /** Fetches with `read_committed`, which excludes open transactions and populates `aborted`. */
  readonly isCommitted?: boolean;
}

export interface FetchedBatches extends TopicPartition {
  readonly error: ErrorName;
  readonly highWatermark: number;
  readonly lastStableOffset: number;
  /** Undecoded batches, including control batches. The first may start before the fetch offset. */
  readonly batches: readonly RecordBatch[];
  /** The subset of `batches` that belongs to aborted transactions. */
  readonly aborted: ReadonlySet<RecordBatch>;
}

/** A single sessionless Fetch with no wait time, for tools that read a log at arbitrary offsets. */
export const fetchBatchesCall: ApiCall<BatchesRequest, FetchedBatches[]> = {
  // Later versions use topic ids instead of names.
  api: { ...apis.Fetch, maxStableVersion: 12 },
  encode(writer, { places, maxBytes, partitionMaxBytes, isCommitted = false }, version) {
    const topics = byTopic(places, ({ partition, offset }) => ({
      partition,
      fetchOffset: offset,
      partitionMaxBytes,
    })).map(({ name, partitions }) => ({ topic: name, partitions }));
    const isolationLevel = isCommitted ? 1 : 0;
    encodeFetchRequest(
      writer,
      { maxWaitMs: 0, minBytes: 0, maxBytes, isolationLevel, topics },
      version,
    );
  },
  decode: (reader, version) =>
    decodeFetchResponse(reader, version).responses.flatMap(({ topic, partitions }) =>
      partitions.map((data) => {
        const batches = [...batchesIn(data.records ?? EMPTY_BYTES)];
        const filter = new AbortedBatchFilter(data.abortedTransactions ?? []);
        return {
          topic,
          partition: data.partitionIndex,
          error: errorByCode(data.errorCode),
          highWatermark: data.highWatermark,
          lastStableOffset: data.lastStableOffset,
          batches,
          aborted: new Set(batches.filter((batch) => filter.isAborted(batch))),
        };
      }),
    ),
};

/** Fetches from a partition's leader, with retries. OFFSET_OUT_OF_RANGE is returned, not thrown. */
export function fetchBatches(
  cluster: Cluster,
  from: TopicPartition & { offset: number; maxBytes: number; isCommitted: boolean },
  options: { lane?: string; timeoutMs?: number; signal?: AbortSignal } = {},
): Promise<FetchedBatches> {
  const { topic, partition, maxBytes, isCommitted } = from;
  const request = { places: [from], maxBytes, partitionMaxBytes: maxBytes, isCommitted };
  const { signal: _signal, ...requestOptions } = options;

  const attempt = async (): Promise<FetchedBatches> => {
    try {
      const leader = cluster.metadata.currentLeaderOf(from);
      const [fetched] =
        leader === undefined
          ? []
          : await cluster.requestNode(leader, fetchBatchesCall, request, requestOptions);
      // A throttled response omits the partition.
      const error = fetched?.error ?? cluster.metadata.errorOf(topic) ?? "LEADER_NOT_AVAILABLE";
      if (error === "NONE" || error === "OFFSET_OUT_OF_RANGE") return fetched!;
      throw new ProtocolError(error, `${topic}-${partition} cannot be read: ${error}.`);
    } catch (error) {
      await cluster.refresh([topic]);
      throw error;
    }
  };
  return cluster.withRetries(`${topic}-${partition}`, attempt, options);
}
