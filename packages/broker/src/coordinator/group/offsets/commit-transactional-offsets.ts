import { ZERO_UUID, codeOf, type ErrorName } from "@naru/protocol";
import type {
  TxnOffsetCommitRequest,
  TxnOffsetCommitRequestTxnOffsetCommitRequestPartition as PartitionToCommit,
  TxnOffsetCommitResponseDraft,
} from "@naru/protocol/messages/txn-offset-commit";
import type { ReplyTo } from "../../runtime/step.ts";
import type { ClassicGroup } from "../classic/classic-group.ts";
import { memberError } from "../classic/member-error.ts";
import { consumerTransactionalCommitError } from "../consumer/check-commit.ts";
import type { GroupShardState } from "../group-shard-state.ts";
import type { GroupContext, GroupRecord } from "../group-step.ts";
import { sizeError } from "./commit-offsets.ts";

/** Before this version, ILLEGAL_GENERATION replaces GROUP_ID_NOT_FOUND and STALE_MEMBER_EPOCH. */
const SPECIFIC_ERRORS_SINCE_VERSION = 6;

export interface TxnOffsetCommitCall {
  readonly request: TxnOffsetCommitRequest;
  readonly apiVersion: number;
  readonly to: ReplyTo<TxnOffsetCommitResponseDraft>;
}

/**
 * Handles TxnOffsetCommit. The offsets are written transactionally and take effect when the
 * transaction commits. The caller must verify that the offsets partition is part of the
 * transaction.
 */
export function commitTransactionalOffsets(
  { state, step }: GroupContext,
  call: TxnOffsetCommitCall,
): void {
  const { request, to } = call;
  const error = transactionalCommitError(state, call) ?? sizeError(request, step);
  if (error !== undefined) {
    step.reply(to, failedTxnOffsetCommit(request, error));
    return;
  }

  const { offsetMetadataBytesMax } = state.config;
  step.reply(to, {
    throttleTimeMs: 0,
    topics: request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map((partition) => {
        const { partitionIndex, committedMetadata } = partition;
        if ((committedMetadata ?? "").length > offsetMetadataBytesMax) {
          return { partitionIndex, errorCode: codeOf("OFFSET_METADATA_TOO_LARGE") };
        }

        const { nowMs } = step;
        // Kafka 4.3 writes no topic id here, so it cannot detect a recreated topic.
        const topicId = state.topics.byName(name)?.id ?? ZERO_UUID;
        step.write(offsetRecord(request.groupId, { topic: name, topicId, partition, nowMs }));
        return { partitionIndex, errorCode: codeOf("NONE") };
      }),
    })),
  });
}

/** Returns a response with the same error for every partition of the request. */
export function failedTxnOffsetCommit(
  request: Pick<TxnOffsetCommitRequest, "topics">,
  error: ErrorName,
): TxnOffsetCommitResponseDraft {
  const errorCode = codeOf(error);
  return {
    throttleTimeMs: 0,
    topics: request.topics.map(({ name, topicId, partitions }) => ({
      name,
      topicId,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
    })),
  };
}

/**
 * Validates the member and generation. Requests before version 3 have neither and are accepted.
 * Commits are also allowed during a rebalance, because producers are fenced by their epoch.
 */
function transactionalCommitError(
  state: GroupShardState,
  { request, apiVersion }: TxnOffsetCommitCall,
): ErrorName | undefined {
  const { groupId, generationId } = request;
  const group = state.groups.get(groupId);
  const errorForVersion = (error: ErrorName): ErrorName =>
    apiVersion >= SPECIFIC_ERRORS_SINCE_VERSION ? error : "ILLEGAL_GENERATION";
  if (group === undefined)
    return generationId < 0 ? undefined : errorForVersion("GROUP_ID_NOT_FOUND");
  if (group.type === "share") return "GROUP_ID_NOT_FOUND";
  if (group.type === "consumer") {
    const error = consumerTransactionalCommitError(state, group, request);
    return error === "STALE_MEMBER_EPOCH" ? errorForVersion(error) : error;
  }
  return classicCommitError(group, request);
}

function classicCommitError(
  group: ClassicGroup,
  { memberId, groupInstanceId, generationId }: TxnOffsetCommitRequest,
): ErrorName | undefined {
  if (generationId < 0 && group.state === "Empty") return undefined;
  if (generationId < 0 && memberId === "" && groupInstanceId === null) return undefined;
  const error = memberError(group, { memberId, groupInstanceId });
  if (error !== undefined) return error;
  return generationId === group.generationId ? undefined : "ILLEGAL_GENERATION";
}

function offsetRecord(
  group: string,
  commit: {
    readonly topic: string;
    readonly topicId: string;
    readonly partition: PartitionToCommit;
    readonly nowMs: number;
  },
): GroupRecord {
  const { topic, topicId, partition, nowMs } = commit;
  return {
    type: "OffsetCommit",
    key: { group, topic, partition: partition.partitionIndex },
    version: 4,
    value: {
      offset: partition.committedOffset,
      leaderEpoch: partition.committedLeaderEpoch,
      metadata: partition.committedMetadata ?? "",
      commitTimestamp: nowMs,
      topicId,
    },
  };
}
