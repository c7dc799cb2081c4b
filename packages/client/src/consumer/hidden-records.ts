// Finds the committed records that an earlier, open transaction hides from `read_committed`.
import { controlRecordType, RecordReader, type RecordBatch } from "@naru/protocol";
import { fetchBatches } from "../admin/partitions/fetch-batches.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { TopicPartition } from "./topic-partition.ts";

const FETCH_BYTES = 1_048_576;

/** The offsets of a partition that `read_committed` cannot read yet. */
export interface UnstableRange extends TopicPartition {
  readonly lastStableOffset: number;
  readonly highWatermark: number;
}

/** Returns whether the range has a record outside a transaction, or a committed transaction. */
export async function hasCommittedRecords(
  cluster: Cluster,
  range: UnstableRange,
  options: { readonly timeoutMs?: number; readonly signal?: AbortSignal } = {},
): Promise<boolean> {
  const producersWithRecords = new Set<RecordBatch["producerId"]>();
  for (let offset = range.lastStableOffset; offset < range.highWatermark;) {
    const request = { ...range, offset, maxBytes: FETCH_BYTES, isCommitted: false };
    const { batches } = await fetchBatches(cluster, request, options);

    for (const batch of batches.filter(({ baseOffset }) => baseOffset < range.highWatermark)) {
      if (!batch.isTransactional) return true;
      if (!batch.isControl) producersWithRecords.add(batch.producerId);
      else if (producersWithRecords.delete(batch.producerId) && isCommit(batch)) return true;
    }
    offset = Math.max(offset + 1, batches.at(-1)?.nextOffset ?? range.highWatermark);
  }
  return false;
}

function isCommit(marker: RecordBatch): boolean {
  const reader = new RecordReader(marker);
  return reader.next() && controlRecordType(reader.key) === "COMMIT";
}
