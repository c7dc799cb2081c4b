import assert from "node:assert/strict";
import type { JoinGroupRequestDraft } from "@naru/protocol/messages/join-group";
import { until } from "@naru/harness/waiting";
import type { WireConnection } from "@naru/harness/wire/connection";
import { groupCalls } from "@naru/harness/wire/group-calls";
import { errorName, type PartitionName } from "@naru/harness/wire/topic";
import { findCoordinator, stableOffset } from "../../transactions/transactional-writer.ts";
import { LIMIT_MS } from "./reproduction.ts";

/** A member of a classic group in one generation. */
export interface Member {
  readonly groupId: string;
  readonly memberId: string;
  readonly generationId: number;
}

interface Joiner {
  readonly groupId: string;
  readonly memberId?: string;
}

const GROUP_KEY_TYPE = 0;
const SESSION_TIMEOUT_MS = 600_000;

/** Waits for the coordinator, and returns the group's committed offset or -1. */
export async function committedOffset(
  connection: WireConnection,
  groupId: string,
  at: PartitionName,
): Promise<number> {
  await findCoordinator(connection, GROUP_KEY_TYPE, groupId);
  return until("a stable offset", LIMIT_MS, () => stableOffset(connection, groupId, at));
}

/** Commits an offset without joining the group. */
export async function commit(
  connection: WireConnection,
  groupId: string,
  at: PartitionName & { readonly offset: number },
): Promise<void> {
  await committedOffset(connection, groupId, at);
  const partitions = [
    { partitionIndex: at.partition, committedOffset: at.offset, committedMetadata: "" },
  ];
  const request = { groupId, memberId: "", topics: [{ name: at.topic, partitions }] };
  const response = await connection.response(groupCalls.commit, 8, request);
  assert.equal(errorName(response.topics[0]!.partitions[0]!.errorCode), "NONE");
}

/** Returns a JoinGroup request for version 3, which has no MEMBER_ID_REQUIRED round trip. */
export function joinRequest({ groupId, memberId = "" }: Joiner): JoinGroupRequestDraft {
  return {
    groupId,
    memberId,
    sessionTimeoutMs: SESSION_TIMEOUT_MS,
    rebalanceTimeoutMs: LIMIT_MS,
    protocolType: "reports",
    protocols: [{ name: "any", metadata: new Uint8Array() }],
  };
}

/** Joins a classic group as its only member, or rejoins if `memberId` is given. */
export async function join(connection: WireConnection, joiner: Joiner): Promise<Member> {
  const { groupId } = joiner;
  await findCoordinator(connection, GROUP_KEY_TYPE, groupId);
  return until(`a member of ${groupId}`, LIMIT_MS, async () => {
    const joined = await connection.response(groupCalls.join, 3, joinRequest(joiner));
    assert.equal(errorName(joined.errorCode), "NONE");
    return { groupId, memberId: joined.memberId, generationId: joined.generationId };
  });
}

/** Sends SyncGroup as the leader, and returns the error name and the size of the assignment. */
export async function sync(
  connection: WireConnection,
  member: Member,
  assignment: Uint8Array,
): Promise<{ error: string; sizeBytes: number }> {
  const request = { ...member, assignments: [{ memberId: member.memberId, assignment }] };
  const synced = await connection.response(groupCalls.sync, 3, request);
  return { error: errorName(synced.errorCode), sizeBytes: synced.assignment.length };
}
