import type {
  ShareStateSummary,
  StoredShareState,
} from "../coordinator/share/share-state-persister.ts";
import type { Log } from "../log/log.ts";
import { deliveryStates, sizeOf } from "./record-window.ts";

/**
 * Returns the offset to restart at if the stored state covers offsets that the log has lost, for
 * example after an unclean election. New records reuse those offsets and would be treated as
 * finished.
 *
 * The log may have grown again since. `previousSummary` has the epoch of the leader that stored the
 * state, and valid state cannot extend past the end of that epoch. A newly initialized state has no
 * such leader.
 */
export function rewindOffset(
  log: Pick<Log, "logEndOffset" | "endOffsetForEpoch">,
  { stateEpoch, startOffset, stateBatches }: StoredShareState,
  previousSummary: ShareStateSummary | undefined,
): number | undefined {
  const finished = stateBatches.filter((each) => each.deliveryState >= deliveryStates.acknowledged);
  const finishedCount = finished
    .filter((each) => each.deliveryState !== deliveryStates.archiving)
    .reduce((sum, each) => sum + sizeOf(each), 0);
  const isEpochKnown =
    finished.length > 0 &&
    previousSummary?.deliveryCompleteCount === finishedCount &&
    previousSummary.startOffset === startOffset &&
    previousSummary.stateEpoch === stateEpoch;
  const epochEnd = isEpochKnown ? log.endOffsetForEpoch(previousSummary.leaderEpoch).endOffset : -1;
  const endOffset = epochEnd < 0 ? log.logEndOffset : epochEnd;
  const lastFinished = finished.at(-1)?.lastOffset ?? startOffset - 1;
  return lastFinished < endOffset ? undefined : Math.min(startOffset, endOffset);
}
