import type { Kafka } from "@naru/client";
import { clusterBehind, fetchBatches, type FetchedBatches } from "@naru/client/tools";
import type { RecordBatch } from "@naru/protocol";
import type { OffsetRange, ShownRecord } from "../api.ts";
import { CALL_TIMEOUT } from "../caller.ts";

/** Uses a separate connection, so that large fetches do not delay the monitor's requests. */
const FETCH_OPTIONS = { lane: "console", ...CALL_TIMEOUT };

/** Undecoded record batches that cover a range of offsets. Can be sent to a worker thread. */
export interface Chunk extends OffsetRange {
  readonly bytes: Uint8Array;
  /** The data batches, excluding control batches, with their position in `bytes`. */
  readonly batches: readonly {
    readonly position: number;
    readonly transaction: ShownRecord["transaction"];
  }[];
}

interface ChunkRequest {
  readonly topic: string;
  readonly range: OffsetRange;
  /** The fetch size limit. The first batch is returned in full even if it is larger. */
  readonly maxBytes: number;
  readonly signal: AbortSignal;
}

/**
 * Reads the start of a range with a raw Fetch request. A consumer is not used, because it would
 * decode batches on this thread, stop at a corrupt batch, and not mark aborted records.
 */
export async function fetchChunk(
  kafka: Kafka,
  { topic, range, maxBytes, signal }: ChunkRequest,
): Promise<Chunk> {
  const cluster = clusterBehind(kafka);
  const { partition, low, high } = range;
  const send = (options: { isCommitted: boolean }): Promise<FetchedBatches> =>
    fetchBatches(
      cluster,
      { topic, partition, offset: low, maxBytes, ...options },
      { signal, ...FETCH_OPTIONS },
    );

  const stable = await send({ isCommitted: true });
  if (stable.error === "OFFSET_OUT_OF_RANGE") {
    // Retention has deleted the offset, or the log was truncated.
    const { offset } = (
      await kafka.admin().listOffsets([{ topic, partition, spec: "earliest" }], CALL_TIMEOUT)
    )[0]!;
    return {
      ...range,
      high: offset > low ? Math.min(offset, high) : high,
      bytes: new Uint8Array(),
      batches: [],
    };
  }

  const isUnstable = low >= stable.lastStableOffset;
  const { batches, aborted } = isUnstable ? await send({ isCommitted: false }) : stable;

  const stateOf = (batch: RecordBatch): ShownRecord["transaction"] =>
    aborted.has(batch) ? "aborted" : isUnstable && batch.isTransactional ? "open" : null;
  const dataBatches = batches.filter((batch) => !batch.isControl && batch.baseOffset < high);
  return {
    ...range,
    // If no batch was returned, compaction has removed the rest of the range.
    high: Math.min(high, Math.max(low + 1, batches.at(-1)?.nextOffset ?? high)),
    bytes: dataBatches[0]?.bytes ?? new Uint8Array(),
    batches: dataBatches.map((batch) => ({
      position: batch.position,
      transaction: stateOf(batch),
    })),
  };
}
