import type { SegmentList } from "./segment-list.ts";
import type { AbortedTransaction } from "./transaction-index.ts";

/** Returns the aborted transactions that overlap an offset range. `endOffset` is exclusive. */
export function abortedTransactions(
  segments: SegmentList,
  { startOffset, endOffset }: { startOffset: number; endOffset: number },
): AbortedTransaction[] {
  const aborted: AbortedTransaction[] = [];
  for (let index = segments.indexAt(startOffset); index < segments.count; index += 1) {
    for (const entry of segments.all[index]!.transactionIndex.entries) {
      if (entry.lastOffset >= startOffset && entry.firstOffset < endOffset) aborted.push(entry);
      // All later entries belong to transactions that began after the range.
      if (entry.lastStableOffset >= endOffset) return aborted;
    }
  }
  return aborted;
}
