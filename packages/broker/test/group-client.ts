// A test client that sends group coordinator requests to a broker, one request per method.
import { errorByCode, type ErrorName } from "@naru/protocol";
import { deleteGroupsCall } from "@naru/protocol/messages/delete-groups";
import { describeGroupsCall } from "@naru/protocol/messages/describe-groups";
import { findCoordinatorCall } from "@naru/protocol/messages/find-coordinator";
import { heartbeatCall } from "@naru/protocol/messages/heartbeat";
import { joinGroupCall } from "@naru/protocol/messages/join-group";
import { leaveGroupCall } from "@naru/protocol/messages/leave-group";
import { listGroupsCall } from "@naru/protocol/messages/list-groups";
import { offsetCommitCall } from "@naru/protocol/messages/offset-commit";
import { offsetFetchCall } from "@naru/protocol/messages/offset-fetch";
import { syncGroupCall } from "@naru/protocol/messages/sync-group";
import type { WireClient } from "./wire-client.ts";

const encoder = new TextEncoder();
const KEYS_SINCE_VERSION = 4;
const BATCH_LEAVE_SINCE_VERSION = 3;
const GROUPS_SINCE_VERSION = 8;

/** The result of a JoinGroup request. */
export interface JoinResult {
  readonly error: ErrorName;
  readonly memberId: string;
  readonly generationId: number;
}

export class GroupClient {
  readonly #wire: WireClient;

  constructor(wire: WireClient) {
    this.#wire = wire;
  }

  async findCoordinator(
    groupId: string,
    version = 6,
  ): Promise<{ error: ErrorName; nodeId: number }> {
    const isBatch = version >= KEYS_SINCE_VERSION;
    const request = isBatch ? { keyType: 0, coordinatorKeys: [groupId] } : { key: groupId };
    const response = await this.#wire.call(findCoordinatorCall, request, version);
    const { errorCode, nodeId } = isBatch ? response.coordinators[0]! : response;
    return { error: errorByCode(errorCode), nodeId };
  }

  async join(groupId: string, memberId = "", version = 9): Promise<JoinResult> {
    const protocols = [{ name: "range", metadata: encoder.encode("m") }];
    const timeouts = { sessionTimeoutMs: 10_000, rebalanceTimeoutMs: 20_000 };
    const request = { groupId, memberId, protocolType: "consumer", protocols, ...timeouts };
    const response = await this.#wire.call(joinGroupCall, request, version);
    const { generationId } = response;
    return { error: errorByCode(response.errorCode), memberId: response.memberId, generationId };
  }

  async sync(
    groupId: string,
    { memberId, generationId }: JoinResult,
    version = 5,
  ): Promise<string> {
    const assignments = [{ memberId, assignment: encoder.encode(`all of ${generationId}`) }];
    const protocol = { protocolType: "consumer", protocolName: "range" };
    const request = { groupId, memberId, generationId, assignments, ...protocol };
    const response = await this.#wire.call(syncGroupCall, request, version);
    if (response.errorCode !== 0) return errorByCode(response.errorCode);
    return new TextDecoder().decode(response.assignment);
  }

  async heartbeat(groupId: string, member: JoinResult, version = 4): Promise<ErrorName> {
    const { memberId, generationId } = member;
    const request = { groupId, memberId, generationId };
    return errorByCode((await this.#wire.call(heartbeatCall, request, version)).errorCode);
  }

  async leave(groupId: string, { memberId }: JoinResult, version = 5): Promise<ErrorName> {
    const isBatch = version >= BATCH_LEAVE_SINCE_VERSION;
    const request = isBatch ? { groupId, members: [{ memberId }] } : { groupId, memberId };
    const response = await this.#wire.call(leaveGroupCall, request, version);
    return errorByCode(response.members[0]?.errorCode ?? response.errorCode);
  }

  /** Commits an offset for partition 0 of a topic. Without `member`, acts as an admin client. */
  async commit(
    groupId: string,
    options: { topic: string; offset: number; topicId?: string; member?: JoinResult },
    version = 9,
  ): Promise<ErrorName> {
    const { memberId = "", generationId = -1 } = options.member ?? {};
    const partition = {
      partitionIndex: 0,
      committedOffset: options.offset,
      committedMetadata: "m",
    };
    const topicRef =
      options.topicId === undefined ? { name: options.topic } : { topicId: options.topicId };
    const topics = [{ ...topicRef, partitions: [partition] }];
    const request = { groupId, memberId, generationIdOrMemberEpoch: generationId, topics };
    const response = await this.#wire.call(offsetCommitCall, request, version);
    return errorByCode(response.topics[0]!.partitions[0]!.errorCode);
  }

  async committed(
    groupId: string,
    { topic, topicId }: { topic: string; topicId?: string },
    version = 9,
  ): Promise<number | ErrorName> {
    const topicRef = topicId === undefined ? { name: topic } : { topicId };
    const topics = [{ ...topicRef, partitionIndexes: [0] }];
    const isBatch = version >= GROUPS_SINCE_VERSION;
    const request = isBatch
      ? { groups: [{ groupId, topics }] }
      : { groupId, topics: [{ name: topic, partitionIndexes: [0] }] };
    const response = await this.#wire.call(offsetFetchCall, request, version);
    const group = isBatch ? response.groups[0]! : response;
    if (group.errorCode !== 0) return errorByCode(group.errorCode);
    const { errorCode, committedOffset } = group.topics[0]!.partitions[0]!;
    return errorCode === 0 ? committedOffset : errorByCode(errorCode);
  }

  async state(groupId: string, version = 6): Promise<string> {
    const request = { groups: [groupId] };
    return (await this.#wire.call(describeGroupsCall, request, version)).groups[0]!.groupState;
  }

  async list(version = 5): Promise<string[]> {
    const response = await this.#wire.call(listGroupsCall, {}, version);
    return response.groups.map(({ groupId }) => groupId);
  }

  async delete(groupId: string, version = 2): Promise<ErrorName> {
    const response = await this.#wire.call(deleteGroupsCall, { groupsNames: [groupId] }, version);
    return errorByCode(response.results[0]!.errorCode);
  }
}
