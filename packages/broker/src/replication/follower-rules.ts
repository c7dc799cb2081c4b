/**
 * What a follower does with the leader's answer to its Fetch. Pure: the log is only read.
 *
 * A follower never truncates to the high watermark, which may be behind what it has promised: it
 * finds where its log parts from the leader's by their epochs (KIP-101, KIP-279, KIP-595).
 */
import type { ErrorName } from "@naru/protocol";

/** A log as far as the rules ask for it. */
export interface FollowedLog {
  readonly logEndOffset: number;
  endOffsetForEpoch(epoch: number): { readonly epoch: number; readonly endOffset: number };
}

export interface FetchOutcome {
  readonly error: ErrorName;
  /** The leader's last epoch up to the one that the follower named, and where it ended. */
  readonly diverging: { readonly epoch: number; readonly endOffset: number } | undefined;
}

export type FollowerStep =
  /** Append the records. */
  | { readonly kind: "append" }
  /** Cut the log off, and fetch again from its end. */
  | { readonly kind: "truncate"; readonly offset: number }
  /** The leader does not have the offset: ask it where its log begins and ends. */
  | { readonly kind: "find-start" }
  /** New metadata is on its way to this broker or to the leader. */
  | { readonly kind: "wait" }
  /** No metadata will mend this, such as a missing right: the operator must hear of it. */
  | { readonly kind: "report" };

/** A leader answers with these while it and the follower have different metadata. */
const passingErrors: ReadonlySet<ErrorName> = new Set([
  "NOT_LEADER_OR_FOLLOWER",
  "FENCED_LEADER_EPOCH",
  "UNKNOWN_LEADER_EPOCH",
  "UNKNOWN_TOPIC_OR_PARTITION",
  "UNKNOWN_TOPIC_ID",
  "INCONSISTENT_TOPIC_ID",
]);

export function afterFetch(log: FollowedLog, { error, diverging }: FetchOutcome): FollowerStep {
  if (error === "OFFSET_OUT_OF_RANGE") return { kind: "find-start" };
  if (error !== "NONE") return { kind: passingErrors.has(error) ? "wait" : "report" };
  if (diverging === undefined || diverging.epoch < 0) return { kind: "append" };
  return { kind: "truncate", offset: truncationOffset(log, diverging) };
}

/** The last offset up to which both logs may be the same. */
function truncationOffset(
  log: FollowedLog,
  leader: { readonly epoch: number; readonly endOffset: number },
): number {
  const own = log.endOffsetForEpoch(leader.epoch);
  // This log has nothing of that epoch: it is compared again by an earlier one.
  const ends = own.epoch === leader.epoch || own.epoch < 0 ? [leader.endOffset] : [];
  if (own.endOffset >= 0) ends.push(own.endOffset);
  return Math.min(...ends, log.logEndOffset);
}

/** Where to go on when the leader does not have the follower's end. */
export function afterOutOfRange(
  log: Pick<FollowedLog, "logEndOffset">,
  leader: { readonly startOffset: number; readonly endOffset: number },
): { readonly kind: "truncate" | "restart"; readonly offset: number } {
  // The leader's log is shorter: it was elected without having everything.
  if (leader.endOffset < log.logEndOffset) return { kind: "truncate", offset: leader.endOffset };
  // The leader has deleted what comes next.
  if (leader.startOffset > log.logEndOffset) return { kind: "restart", offset: leader.startOffset };
  // The leader has the offset by now: all records stay.
  return { kind: "truncate", offset: log.logEndOffset };
}
