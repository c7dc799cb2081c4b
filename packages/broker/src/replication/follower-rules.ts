/**
 * Decides how a follower handles the leader's Fetch response. The functions do not modify the log.
 *
 * A follower never truncates to its high watermark, which may be behind records that it has
 * acknowledged. It uses leader epochs to find where its log diverges from the leader's (KIP-101,
 * KIP-279, KIP-595).
 */
import type { ErrorName } from "@naru/protocol";

/** The parts of a log that these rules read. */
export interface FollowedLog {
  readonly logEndOffset: number;
  endOffsetForEpoch(epoch: number): { readonly epoch: number; readonly endOffset: number };
}

export interface FetchOutcome {
  readonly error: ErrorName;
  /**
   * The leader's largest epoch at or below the follower's last fetched epoch, and its end offset.
   */
  readonly diverging: { readonly epoch: number; readonly endOffset: number } | undefined;
}

export type FollowerStep =
  /** Append the records. */
  | { readonly kind: "append" }
  /** Truncate the log, and fetch again from the new log end offset. */
  | { readonly kind: "truncate"; readonly offset: number }
  /** The fetch offset is out of range, so request the leader's log start and end offsets. */
  | { readonly kind: "find-start" }
  /** Retry later, because this broker or the leader has stale metadata. */
  | { readonly kind: "wait" }
  /** Log an error that new metadata cannot fix, such as a missing ACL. */
  | { readonly kind: "report" };

/** Transient errors that occur while the leader and the follower have different metadata. */
const transientErrors: ReadonlySet<ErrorName> = new Set([
  "NOT_LEADER_OR_FOLLOWER",
  "FENCED_LEADER_EPOCH",
  "UNKNOWN_LEADER_EPOCH",
  "UNKNOWN_TOPIC_OR_PARTITION",
  "UNKNOWN_TOPIC_ID",
  "INCONSISTENT_TOPIC_ID",
]);

export function stepAfterFetch(log: FollowedLog, { error, diverging }: FetchOutcome): FollowerStep {
  if (error === "OFFSET_OUT_OF_RANGE") return { kind: "find-start" };
  if (error !== "NONE") return { kind: transientErrors.has(error) ? "wait" : "report" };
  if (diverging === undefined || diverging.epoch < 0) return { kind: "append" };
  return { kind: "truncate", offset: truncationOffset(log, diverging) };
}

/** Returns the highest offset up to which the two logs may match. */
function truncationOffset(
  log: FollowedLog,
  leader: { readonly epoch: number; readonly endOffset: number },
): number {
  const localEnd = log.endOffsetForEpoch(leader.epoch);
  // If this log lacks the leader's epoch, use the end of its earlier epoch. The next fetch compares
  // again.
  const endOffsets =
    localEnd.epoch === leader.epoch || localEnd.epoch < 0 ? [leader.endOffset] : [];
  if (localEnd.endOffset >= 0) endOffsets.push(localEnd.endOffset);
  return Math.min(...endOffsets, log.logEndOffset);
}

/** Decides where to resume after OFFSET_OUT_OF_RANGE. */
export function stepAfterOutOfRange(
  log: Pick<FollowedLog, "logEndOffset">,
  leader: { readonly startOffset: number; readonly endOffset: number },
): { readonly kind: "truncate" | "restart"; readonly offset: number } {
  // The leader's log is shorter, so it was elected without having all records.
  if (leader.endOffset < log.logEndOffset) return { kind: "truncate", offset: leader.endOffset };
  // The leader has already deleted the records that this follower needs next.
  if (leader.startOffset > log.logEndOffset) return { kind: "restart", offset: leader.startOffset };
  // The offset is now in the leader's range, so keep all records.
  return { kind: "truncate", offset: log.logEndOffset };
}
