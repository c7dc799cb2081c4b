import { BATCH_HEADER_BYTES, codeOf, type ErrorName } from "@naru/protocol";
import type {
  OffsetCommitRequest,
  OffsetCommitRequestOffsetCommitRequestPartition as PartitionToCommit,
  OffsetCommitRequestOffsetCommitRequestTopic as TopicToCommit,
  OffsetCommitResponseDraft,
} from "@naru/protocol/messages/offset-commit";
import type { ReplyTo } from "../../runtime/step.ts";
import type { ClassicGroup } from "../classic/classic-group.ts";
import { memberError } from "../classic/member-error.ts";
import { renewSession } from "../classic/sessions.ts";
import { consumerCommitError } from "../consumer/check-commit.ts";
import type { GroupShardState } from "../group-shard-state.ts";
import type { GroupContext, GroupRecord, GroupStep } from "../group-step.ts";

/** The first version with GROUP_ID_NOT_FOUND. Earlier versions get ILLEGAL_GENERATION. */
const GROUP_ID_NOT_FOUND_SINCE_VERSION = 9;
/** An upper bound on the size of an offset record, excluding its strings. */
const RECORD_BYTES = 80;

export interface OffsetCommitCall {
  readonly request: OffsetCommitRequest;
  readonly apiVersion: number;
  readonly to: ReplyTo<OffsetCommitResponseDraft>;
}

/**
 * Handles OffsetCommit by writing one record per offset. The caller must remove unknown topics and
 * fill in both topic names and ids.
 */
export function commitOffsets(context: GroupContext, call: OffsetCommitCall): void {
  const { state, step } = context;
  const { request, to } = call;
  const error = commitError(state, call) ?? sizeError(request, step);
  if (error !== undefined) {
    step.reply(to, failedCommit(request, error));
    return;
  }

  renewClassicSession(context, request);
  const { offsetMetadataBytesMax } = state.config;

  step.reply(to, {
    topics: request.topics.map((topic) => ({
      name: topic.name,
      topicId: topic.topicId,
      partitions: topic.partitions.map((partition) => {
        const partitionIndex = partition.partitionIndex;
        if ((partition.committedMetadata ?? "").length > offsetMetadataBytesMax) {
          return { partitionIndex, errorCode: codeOf("OFFSET_METADATA_TOO_LARGE") };
        }
        step.write(offsetRecord(request, { topic, partition, nowMs: step.nowMs }));
        return { partitionIndex, errorCode: codeOf("NONE") };
      }),
    })),
  });
}

/** Renews the member's session in a classic group. In a consumer group, only heartbeats do that. */
function renewClassicSession(
  context: GroupContext,
  { groupId, memberId }: OffsetCommitRequest,
): void {
  const { groups } = context.state;
  const { step } = context;
  const group = groups.get(groupId);
  const member = group?.type === "classic" ? group.members.get(memberId) : undefined;
  if (group?.type === "classic" && member !== undefined) renewSession(step, group, member);
}

/** Returns a response with the same error for every partition of the request. */
export function failedCommit(
  request: OffsetCommitRequest,
  error: ErrorName,
): OffsetCommitResponseDraft {
  return {
    topics: request.topics.map(({ name, topicId, partitions }) => ({
      name,
      topicId,
      partitions: partitions.map(({ partitionIndex }) => ({
        partitionIndex,
        errorCode: codeOf(error),
      })),
    })),
  };
}

function commitError(state: GroupShardState, call: OffsetCommitCall): ErrorName | undefined {
  const { groupId, generationIdOrMemberEpoch } = call.request;
  const group = state.groups.get(groupId);
  if (group?.type === "share") return "GROUP_ID_NOT_FOUND";
  const isEmpty = group === undefined || group.state === "Empty";
  // The request comes from the admin client, or from a consumer that assigns its own partitions.
  if (generationIdOrMemberEpoch < 0 && isEmpty) return undefined;
  if (group === undefined) {
    const hasNotFoundError = call.apiVersion >= GROUP_ID_NOT_FOUND_SINCE_VERSION;
    return hasNotFoundError ? "GROUP_ID_NOT_FOUND" : "ILLEGAL_GENERATION";
  }
  return group.type === "classic"
    ? classicCommitError(group, call.request)
    : consumerCommitError(state, group, call.request, call.apiVersion);
}

function classicCommitError(
  group: ClassicGroup,
  { memberId, groupInstanceId, generationIdOrMemberEpoch }: OffsetCommitRequest,
): ErrorName | undefined {
  const isMember = generationIdOrMemberEpoch >= 0 || memberId !== "" || groupInstanceId !== null;
  if (!isMember) return "UNKNOWN_MEMBER_ID";
  const error = memberError(group, { memberId, groupInstanceId });
  if (error !== undefined) return error;
  if (generationIdOrMemberEpoch !== group.generationId) return "ILLEGAL_GENERATION";
  // The member has joined the new generation, but has no assignment in it yet.
  return group.state === "CompletingRebalance" ? "REBALANCE_IN_PROGRESS" : undefined;
}

interface CommitContents {
  readonly groupId: string;
  readonly topics: readonly {
    readonly name: string;
    readonly partitions: readonly { readonly committedMetadata: string | null }[];
  }[];
}

/** Returns an error if the commit does not fit in one batch, which it must do to be atomic. */
export function sizeError(
  { groupId, topics }: CommitContents,
  { batchBytesMax }: Pick<GroupStep, "batchBytesMax">,
): ErrorName | undefined {
  let bytes = BATCH_HEADER_BYTES;
  for (const { name, partitions } of topics) {
    const bytesPerRecord = RECORD_BYTES + Buffer.byteLength(groupId) + Buffer.byteLength(name);
    for (const { committedMetadata } of partitions) {
      bytes += bytesPerRecord + Buffer.byteLength(committedMetadata ?? "");
    }
  }
  return bytes > batchBytesMax ? "INVALID_COMMIT_OFFSET_SIZE" : undefined;
}

function offsetRecord(
  { groupId, retentionTimeMs }: OffsetCommitRequest,
  commit: { topic: TopicToCommit; partition: PartitionToCommit; nowMs: number },
): GroupRecord {
  const { topic, partition, nowMs } = commit;
  const key = { group: groupId, topic: topic.name, partition: partition.partitionIndex };
  const { committedOffset: offset, committedLeaderEpoch: leaderEpoch } = partition;
  const metadata = partition.committedMetadata ?? "";
  // Only version 1 of the record holds an expiry time, which overrides the broker's retention.
  if (retentionTimeMs >= 0) {
    const expireTimestamp = nowMs + retentionTimeMs;
    const value = { offset, metadata, commitTimestamp: nowMs, expireTimestamp };
    return { type: "OffsetCommit", key, version: 1, value };
  }
  const value = { offset, metadata, commitTimestamp: nowMs, leaderEpoch, topicId: topic.topicId };
  return { type: "OffsetCommit", key, version: 4, value };
}
