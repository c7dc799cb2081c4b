/**
 * The batches that a producer snapshot leaves out.
 *
 * A producer may repeat any of its last five batches, and Kafka's snapshot holds only the last one.
 * After a restart or a truncation the others would be refused as out of order, and clients would
 * write them again under a new epoch. So they are read from the log when one of them is repeated.
 */
import { batchesIn, RecordBatch } from "@naru/protocol";

import type { LogCore } from "./log-core.ts";
import { readLog } from "./log-reader.ts";
import { RECENT_BATCHES_MAX, recentBatchOf } from "./producer-entry.ts";
import type { ProducerEntry, RecentBatch } from "./producer-entry.ts";

const READ_BYTES = 1_048_576;
/** The search for one producer ends when it has read so much. */
const SEARCH_BYTES_MAX = 268_435_456;
const FIRST_SPAN_OFFSETS = 64;

/**
 * Completes the recent batches of this batch's producer, once. Returns undefined when the batch
 * cannot be one of those that are missing.
 */
export function recallEarlierBatches(core: LogCore, bytes: Uint8Array): Promise<void> | undefined {
  const batch = RecordBatch.at(bytes);
  const entry = core.parts.producers.entry(batch.producerId);
  if (entry?.mayLack(batch) !== true) return undefined;
  return (entry.recalled ??= recall(core, entry).catch((error: unknown) => {
    // A segment went away under the read: the next repetition searches again.
    entry.recalled = undefined;
    throw error;
  }));
}

/** Reads spans of offsets from the oldest known batch backwards, each twice as long. */
async function recall(core: LogCore, entry: ProducerEntry): Promise<void> {
  const oldest = entry.recentBatches[0]!;
  const budget = { bytes: SEARCH_BYTES_MAX };
  let earlier: RecentBatch[] = [];
  let to = oldest.lastOffset - oldest.offsetDelta;
  for (let span = FIRST_SPAN_OFFSETS; to > core.logStartOffset && budget.bytes > 0; span *= 2) {
    const from = Math.max(core.logStartOffset, to - span);
    earlier = [...(await lastBatches(core, entry, { from, to, budget })), ...earlier];
    const hasSequenceZero = earlier.some((each) => each.lastSequence === each.offsetDelta);
    if (earlier.length >= RECENT_BATCHES_MAX - 1 || hasSequenceZero) break;
    to = from;
  }
  // A new epoch, or five new batches, may have come meanwhile.
  if (entry.recentBatches[0]?.lastOffset !== oldest.lastOffset) return;
  entry.recentBatches = [...earlier, ...entry.recentBatches].slice(-RECENT_BATCHES_MAX);
}

/** The producer's last batches among those that end at `from` or later, and before `to`. */
async function lastBatches(
  core: LogCore,
  { producerId, producerEpoch }: ProducerEntry,
  { from, to, budget }: { from: number; to: number; budget: { bytes: number } },
): Promise<RecentBatch[]> {
  const found: RecentBatch[] = [];
  for (let startOffset = from; budget.bytes > 0 && !core.isTruncating;) {
    const read = await readLog(core, {
      startOffset,
      maxOffset: to,
      maxBytes: READ_BYTES,
      minOneBatch: true,
    });
    for (const chunk of read.chunks) {
      for (const batch of batchesIn(chunk)) {
        startOffset = batch.nextOffset;
        const isOwn = batch.producerId === producerId && batch.producerEpoch === producerEpoch;
        if (isOwn && !batch.isControl) found.push(recentBatchOf(batch));
      }
    }
    read.release();
    if (read.bytes === 0) break;
    budget.bytes -= read.bytes;
  }
  return found.slice(-RECENT_BATCHES_MAX);
}
