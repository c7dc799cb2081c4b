import { ZERO_UUID } from "@naru/protocol";
import type { LegacyOffsetCommitValueDraft } from "@naru/protocol/messages/legacy-offset-commit-record";
import type { OffsetCommitValueDraft } from "@naru/protocol/messages/offset-commit-record";

/** The value of an offset's record, in the present form or in the oldest one. */
export type OffsetValue = OffsetCommitValueDraft | LegacyOffsetCommitValueDraft;

/** The offset that a group has committed for one partition. */
export interface CommittedOffset {
  readonly offset: number;
  /** -1 when the client did not send one. */
  readonly leaderEpoch: number;
  readonly metadata: string;
  readonly commitTimestampMs: number;
  /** Set only when the client asked for a retention of its own; else -1. */
  readonly expireTimestampMs: number;
  /** Zero in records that do not name their topic's id. */
  readonly topicId: string;
  /** Grows with the position in the log: of two commits the one with the higher order counts. */
  readonly order: number;
}

export function committedOffset(value: OffsetValue, order: number): CommittedOffset {
  return {
    offset: value.offset,
    leaderEpoch: ("leaderEpoch" in value ? value.leaderEpoch : undefined) ?? -1,
    metadata: value.metadata,
    commitTimestampMs: value.commitTimestamp,
    expireTimestampMs: ("expireTimestamp" in value ? value.expireTimestamp : undefined) ?? -1,
    topicId: ("topicId" in value ? value.topicId : undefined) ?? ZERO_UUID,
    order,
  };
}
