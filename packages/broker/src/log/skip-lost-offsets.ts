/**
 * Continues a log that has lost its last records at its former end offset:
 *
 *   ... last record │ lost offsets │ empty batch │ active segment
 *                                   endOffset - 1  endOffset
 *
 * Without the empty batch, a reader in the gap would not reach the log end before the next append.
 * Compaction leaves such batches too, so clients and Apache Kafka accept it.
 */
import { RecordBatchBuilder } from "@naru/protocol";
import type { LeaderEpochCache } from "./leader-epoch-cache.ts";
import type { ProducerSnapshots } from "./producer-snapshots.ts";
import type { ProducerState } from "./producer-state.ts";
import type { Segment, SegmentContext } from "./segment.ts";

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

  // Such a snapshot has the last sequence numbers, and the results of the lost transaction markers.
  const snapshot = await snapshots.loadNewest(endOffset);
  if (snapshot !== undefined && snapshot.offset > producers.endOffset)
    producers.reset(endOffset, snapshot.entries);
  producers.endOffset = endOffset;

  snapshots.write(endOffset, producers.entries);
  await snapshots.sync(endOffset);
}

/** Writes an empty batch at the base offset of an empty segment, and makes it durable. */
export async function writeEmptyBatch(
  segment: Segment,
  { context, epochs }: RecoveredState,
): Promise<void> {
  const { baseOffset } = segment;
  // An earlier epoch must not end in the gap, or consumers would detect a truncation.
  const partitionLeaderEpoch = Math.max(0, epochs.epochAt(baseOffset));
  epochs.reconcile(partitionLeaderEpoch, baseOffset);

  const options = { baseOffset, lastOffset: baseOffset, partitionLeaderEpoch };
  segment.write([new RecordBatchBuilder().begin(options).build()]);
  await segment.sync({ indexes: false });
  await context.disk.syncFolder(context.directory);
}
