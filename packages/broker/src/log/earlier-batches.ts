/**
 * Reloads a producer's recent batches that a producer snapshot omits.
 *
 * A producer may retry any of its last five batches, but Kafka's snapshot format stores only the
 * last one. After a restart or truncation, a retry of an earlier batch would be rejected as out of
 * order, and the client would duplicate it under a new epoch. These batches are therefore read from
 * the log on demand.
 */
import { batchesIn, RecordBatch } from "@naru/protocol";

import type { LogCore } from "./log-core.ts";
import { readLog } from "./log-reader.ts";
import { RECENT_BATCHES_MAX, recentBatchOf } from "./producer-entry.ts";
import type { ProducerEntry, RecentBatch } from "./producer-entry.ts";

const READ_BYTES = 1_048_576;
/** Maximum bytes to read in the search for one producer's batches. */
const SEARCH_BYTES_MAX = 268_435_456;
const FIRST_SPAN_OFFSETS = 64;

/**
 * Loads the missing recent batches of this batch's producer, at most once. Returns undefined if the
 * batch cannot be a retry of a missing one.
 */
export function loadEarlierBatches(core: LogCore, bytes: Uint8Array): Promise<void> | undefined {
  const batch = RecordBatch.at(bytes);
  const entry = core.parts.producers.entry(batch.producerId);
  if (entry?.mayHaveOmitted(batch) !== true) return undefined;
  return (entry.earlierBatchesLoad ??= loadBatches(core, entry).catch((error: unknown) => {
    // A segment may have been deleted during the read. The next retry searches again.
    entry.earlierBatchesLoad = undefined;
    throw error;
  }));
}

/** Scans backwards from the oldest known batch, doubling the offset range at each step. */
async function loadBatches(core: LogCore, entry: ProducerEntry): Promise<void> {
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
  // Skip the update if a new epoch or five new batches arrived during the scan.
  if (entry.recentBatches[0]?.lastOffset !== oldest.lastOffset) return;
  entry.recentBatches = [...earlier, ...entry.recentBatches].slice(-RECENT_BATCHES_MAX);
}

/** Returns the producer's last batches whose last offsets are in the range [from, to). */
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
        const isSameProducer =
          batch.producerId === producerId && batch.producerEpoch === producerEpoch;
        if (isSameProducer && !batch.isControl) found.push(recentBatchOf(batch));
      }
    }

    read.release();
    if (read.bytes === 0) break;
    budget.bytes -= read.bytes;
  }

  return found.slice(-RECENT_BATCHES_MAX);
}
