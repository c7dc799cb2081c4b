/**
 * Continues a log that has lost its last records at its former end offset, by filling the lost
 * range with a segment that has no data:
 *
 *   ... last record │ empty batch, as compaction leaves it │ transaction markers │ active segment
 *
 * The log therefore has no gap, which a replicated log would treat as damage, and a reader in the
 * lost range reaches the log end.
 *
 * A transaction that is known to have ended in the lost range is aborted, because its result is
 * unknown. Without such a transaction, there is one marker that belongs to no producer, because
 * KafkaJS does not advance past a response that has only an empty batch.
 */
import { buildEndTransactionBatch, RecordBatchBuilder } from "@naru/protocol";
import type { LeaderEpochCache } from "./leader-epoch-cache.ts";
import type { ProducerEntry } from "./producer-entry.ts";
import type { ProducerSnapshots } from "./producer-snapshots.ts";
import type { ProducerState } from "./producer-state.ts";
import type { Segment, SegmentContext } from "./segment.ts";

/** Below the limit of a batch's 32-bit offset delta. */
const SPAN_MAX = 2_000_000_000;
const NO_PRODUCER = { producerId: -1, producerEpoch: -1, coordinatorEpoch: 0 };

interface RecoveredLog {
  readonly context: SegmentContext;
  readonly producers: ProducerState;
  readonly snapshots: ProducerSnapshots;
  readonly epochs: LeaderEpochCache;
  /** Apache Kafka's transaction coordinator cannot load a log that has a marker. */
  readonly isInternal?: boolean;
}

interface LostRange {
  readonly startOffset: number;
  readonly endOffset: number;
  /** Appends an empty segment to the log. */
  addSegment(baseOffset: number): Segment;
}

/** Fills the lost range durably, and advances the producer state to its end. */
export async function skipLostOffsets(lost: LostRange, log: RecoveredLog): Promise<void> {
  const { context, epochs } = log;
  const { startOffset, endOffset } = lost;
  const lastStableOffset = log.producers.firstUnstableOffset ?? endOffset;
  const aborted = (await carryProducersTo(endOffset, log)).slice(0, endOffset - startOffset);
  const marked = aborted.length > 0 || log.isInternal === true ? aborted : [NO_PRODUCER];
  const markersOffset = endOffset - marked.length;

  // The last lost epoch must not end earlier, or its consumers would detect a truncation.
  const partitionLeaderEpoch = Math.max(0, epochs.epochAt(endOffset - 1));
  epochs.reconcile(partitionLeaderEpoch, startOffset);

  let segment = lost.addSegment(startOffset);
  for (let baseOffset = startOffset; baseOffset < markersOffset; baseOffset += SPAN_MAX) {
    if (baseOffset > startOffset) {
      await makeDurable(segment, context);
      segment = lost.addSegment(baseOffset);
    }
    const lastOffset = Math.min(markersOffset, baseOffset + SPAN_MAX) - 1;
    const options = { baseOffset, lastOffset, partitionLeaderEpoch };
    segment.write([new RecordBatchBuilder().begin(options).build()]);
  }

  const type = aborted.length > 0 ? "ABORT" : "COMMIT";
  for (const [index, { producerId, producerEpoch, coordinatorEpoch }] of marked.entries()) {
    const marker = { type, coordinatorEpoch: Math.max(0, coordinatorEpoch) } as const;
    const baseOffset = markersOffset + index;
    const options = { baseOffset, partitionLeaderEpoch, producerId, producerEpoch };
    segment.write([buildEndTransactionBatch(marker, context.clock.nowMs(), options)]);
  }

  for (const [index, { producerId, currentTxnFirstOffset: firstOffset }] of aborted.entries()) {
    const lastOffset = markersOffset + index;
    segment.transactionIndex.append({ producerId, firstOffset, lastOffset, lastStableOffset });
    context.warn(
      `${context.directory}: aborted the transaction of producer ${producerId} that began at ` +
        `offset ${firstOffset}, because its marker was lost. It may have been committed.`,
    );
  }
  await makeDurable(segment, context);
}

/**
 * Takes the producer state from a snapshot in the lost range, which has the last sequence numbers,
 * and writes it at `endOffset`. Returns the producers whose open transactions had ended by then.
 */
async function carryProducersTo(
  endOffset: number,
  { producers, snapshots }: RecoveredLog,
): Promise<ProducerEntry[]> {
  const open = [...producers.entries].filter(({ isInTransaction }) => isInTransaction);
  await snapshots.remove((offset) => offset > endOffset);

  const snapshot = await snapshots.loadNewest(endOffset);
  if (snapshot !== undefined && snapshot.offset > producers.endOffset)
    producers.reset(endOffset, snapshot.entries);
  producers.endOffset = endOffset;

  snapshots.write(endOffset, producers.entries);
  await snapshots.sync(endOffset);
  return open.filter(
    (each) =>
      producers.entry(each.producerId)?.currentTxnFirstOffset !== each.currentTxnFirstOffset,
  );
}

async function makeDurable(segment: Segment, { disk, directory }: SegmentContext): Promise<void> {
  await segment.sync({ indexes: false });
  await segment.transactionIndex.sync();
  await disk.syncFolder(directory);
}
