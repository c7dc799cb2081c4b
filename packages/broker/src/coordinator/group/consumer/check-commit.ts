import { ZERO_UUID, type ErrorName } from "@naru/protocol";
import type { OffsetCommitRequest } from "@naru/protocol/messages/offset-commit";
import type { TxnOffsetCommitRequest } from "@naru/protocol/messages/txn-offset-commit";
import type { GroupShardState } from "../group-shard-state.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import type { ConsumerMember } from "./consumer-member.ts";
import { assignmentEpoch } from "./owned-partitions.ts";

/** The first OffsetCommit version that supports STALE_MEMBER_EPOCH. */
const MEMBER_EPOCH_SINCE_VERSION = 9;

/**
 * Validates an OffsetCommit to a consumer group. Returns undefined if it is allowed. Only members
 * can commit. A commit with an older member epoch is accepted for partitions that the member has
 * owned since that epoch (KIP-1251).
 */
export function consumerCommitError(
  { config }: GroupShardState,
  group: ConsumerGroup,
  request: OffsetCommitRequest,
  apiVersion: number,
): ErrorName | undefined {
  const member = group.members.get(request.memberId);
  if (member === undefined) return "UNKNOWN_MEMBER_ID";
  if (member.classic === null && apiVersion < MEMBER_EPOCH_SINCE_VERSION) {
    return "UNSUPPORTED_VERSION";
  }
  const commit = { epoch: request.generationIdOrMemberEpoch, topics: request.topics };
  return isStale(member, commit, config) ? staleError(member) : undefined;
}

/**
 * Validates a TxnOffsetCommit to a consumer group. Its `generationId` holds the member epoch.
 * Requests without a member id and epoch are allowed.
 */
export function consumerTransactionalCommitError(
  state: GroupShardState,
  group: ConsumerGroup,
  request: TxnOffsetCommitRequest,
): ErrorName | undefined {
  const { memberId, groupInstanceId, generationId: epoch } = request;
  if (epoch < 0 && group.members.size === 0) return undefined;
  if (epoch === -1 && memberId === "" && groupInstanceId === null) return undefined;
  const member = group.members.get(memberId);
  if (member === undefined) return "UNKNOWN_MEMBER_ID";
  const topics = request.topics.map(({ name, partitions }) => {
    return { topicId: state.topics.byName(name)?.id ?? ZERO_UUID, partitions };
  });
  return isStale(member, { epoch, topics }, state.config) ? staleError(member) : undefined;
}

/** Validates the member id and epoch of an OffsetFetch. Requests without them are allowed. */
export function consumerFetchError(
  { members }: ConsumerGroup,
  { memberId, memberEpoch }: { readonly memberId: string | null; readonly memberEpoch: number },
): ErrorName | undefined {
  if (memberId === null && memberEpoch < 0) return undefined;
  const member = members.get(memberId ?? "");
  if (member === undefined) return "UNKNOWN_MEMBER_ID";
  return memberEpoch === member.memberEpoch ? undefined : staleError(member);
}

interface Commit {
  readonly epoch: number;
  readonly topics: readonly {
    readonly topicId: string;
    readonly partitions: readonly {
      readonly partitionIndex: number;
      readonly committedMetadata: string | null;
    }[];
  }[];
}

function isStale(
  member: ConsumerMember,
  { epoch, topics }: Commit,
  { offsetMetadataBytesMax }: { readonly offsetMetadataBytesMax: number },
): boolean {
  if (epoch === member.memberEpoch) return false;
  if (epoch > member.memberEpoch) return true;
  return topics.some(({ topicId, partitions }) =>
    partitions.some(({ partitionIndex, committedMetadata }) => {
      // Oversized metadata fails only its own partition, so skip that partition here.
      if ((committedMetadata ?? "").length > offsetMetadataBytesMax) return false;
      const assignedAtEpoch =
        assignmentEpoch(member.assigned, topicId, partitionIndex) ??
        assignmentEpoch(member.pendingRevocation, topicId, partitionIndex);
      return assignedAtEpoch === undefined || epoch < assignedAtEpoch;
    }),
  );
}

function staleError({ classic }: ConsumerMember): ErrorName {
  return classic === null ? "STALE_MEMBER_EPOCH" : "ILLEGAL_GENERATION";
}
