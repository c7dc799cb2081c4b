/**
 * Continues a log that has lost its last records at its former end offset:
 *
 *   ... last record │ empty batch that spans the lost offsets │ active segment
 *
 * The log therefore has no gap, which a replicated log would treat as damage, and a reader in the
 * lost range reaches the log end. Compaction leaves such batches too, so Apache Kafka accepts it.
 */
import { RecordBatchBuilder } from "@naru/protocol";
import type { LeaderEpochCache } from "./leader-epoch-cache.ts";
import type { ProducerEntry } from "./producer-entry.ts";
import type { ProducerSnapshots } from "./producer-snapshots.ts";
import type { ProducerState } from "./producer-state.ts";
import type { Segment, SegmentContext } from "./segment.ts";

/** Below the limit of a batch's 32-bit offset delta. */
const SPAN_MAX = 2_000_000_000;

interface RecoveredState {
  readonly context: SegmentContext;
  readonly producers: ProducerState;
  readonly snapshots: ProducerSnapshots;
  readonly epochs: LeaderEpochCache;
}

/** Takes the producer state from a snapshot in the lost range, and writes it at `endOffset`. */
export async function carryProducersTo(
  endOffset: number,
  { producers, snapshots }: RecoveredState,
): Promise<void> {
  await snapshots.remove((offset) => offset > endOffset);

  // Such a snapshot has the last sequence numbers.
  const snapshot = await snapshots.loadNewest(endOffset);
  if (snapshot !== undefined && snapshot.offset > producers.endOffset)
    producers.reset(endOffset, withOpenTransactions(snapshot.entries, producers));
  producers.endOffset = endOffset;

  await snapshots.remove((offset) => offset === endOffset);
  snapshots.write(endOffset, producers.entries);
  await snapshots.sync(endOffset);
}

/** Keeps a transaction open if its marker was lost, because it may have been aborted. */
function withOpenTransactions(
  later: Iterable<ProducerEntry>,
  surviving: ProducerState,
): ProducerEntry[] {
  const entries = new Map(Array.from(later, (entry) => [entry.producerId, entry]));
  for (const entry of surviving.entries) {
    const { producerId, isInTransaction, currentTxnFirstOffset } = entry;
    if (isInTransaction && entries.get(producerId)?.currentTxnFirstOffset !== currentTxnFirstOffset)
      entries.set(producerId, entry);
  }
  return [...entries.values()];
}

/**
 * Fills an empty segment with an empty batch that reaches as far toward `endOffset` as a batch can,
 * and makes it durable. Returns the offset after the batch.
 */
export async function writeEmptyBatch(
  segment: Segment,
  endOffset: number,
  { context, epochs }: RecoveredState,
): Promise<number> {
  const { baseOffset } = segment;
  const lastOffset = Math.min(endOffset - 1, baseOffset + SPAN_MAX);
  // The last lost epoch must not end earlier, or its consumers would detect a truncation.
  const partitionLeaderEpoch = Math.max(0, epochs.epochAt(endOffset - 1));
  epochs.reconcile(partitionLeaderEpoch, baseOffset);

  const options = { baseOffset, lastOffset, partitionLeaderEpoch };
  segment.write([new RecordBatchBuilder().begin(options).build()]);
  await segment.sync({ indexes: false });
  await context.disk.syncFolder(context.directory);
  return lastOffset + 1;
}
