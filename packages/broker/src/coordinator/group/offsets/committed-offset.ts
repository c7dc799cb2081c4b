import { ZERO_UUID } from "@naru/protocol";
import type { LegacyOffsetCommitValueDraft } from "@naru/protocol/messages/legacy-offset-commit-record";
import type { OffsetCommitValueDraft } from "@naru/protocol/messages/offset-commit-record";

/** The value of an offset commit record, in the current or the legacy format. */
export type OffsetValue = OffsetCommitValueDraft | LegacyOffsetCommitValueDraft;

/** The offset that a group has committed for one partition. */
export interface CommittedOffset {
  readonly offset: number;
  /** -1 when the client did not send one. */
  readonly leaderEpoch: number;
  readonly metadata: string;
  readonly commitTimestampMs: number;
  /** -1 unless the client requested its own retention time. */
  readonly expireTimestampMs: number;
  /** The zero UUID if the record has no topic id. */
  readonly topicId: string;
  /** Increases with the position in the log. Of two commits, the higher order wins. */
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
