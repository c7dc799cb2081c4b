import type { ApiCall } from "@naru/connection";
import { ClosedError, errorByCode, ProtocolError, type ErrorName } from "@naru/protocol";
import { joinGroupCall, type JoinGroupResponse } from "@naru/protocol/messages/join-group";
import { groupBy } from "@naru/runtime";
import { heartbeatCall } from "@naru/protocol/messages/heartbeat";
import { syncGroupCall } from "@naru/protocol/messages/sync-group";
import { withCoordinator } from "../admin/groups/coordinator.ts";
import type { AssignedTopic } from "../admin/groups/group-description.ts";
import { alterGroupOffsets, type Committer } from "../admin/groups/group-offsets.ts";
import type { Cluster as SharedCluster } from "../cluster/cluster.ts";
import { rangeAssignor } from "../consumer/group/assignors/range-assignor.ts";
import { leaveCall } from "../consumer/group/classic/leave-group.ts";
import {
  assignmentBytes,
  readAssignment,
  readSubscription,
  subscriptionBytes,
} from "../consumer/group/classic/membership-codec.ts";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import { sharedCluster, type Cluster } from "./cluster.ts";

interface GroupMembershipOptions {
  readonly groupId: string;
  readonly topics: readonly string[];
  readonly sessionTimeoutMs?: number;
  /** How long a rebalance waits for this member to join again. */
  readonly maxPollIntervalMs?: number;
  /** Enables static membership. */
  readonly groupInstanceId?: string | null;
}

/** Gives each member its own connection, because JoinGroup blocks at the broker. */
let memberCount = 0;

/**
 * A member of a classic group, with the range assignor and eager rebalances. The caller calls
 * `heartbeat` every few seconds, and commits before it rejoins.
 *
 * @deprecated Use `kafka.consumer({ groupId })`.
 */
export class GroupMembership {
  readonly #cluster: SharedCluster;
  readonly #options: Required<GroupMembershipOptions>;
  readonly #lane: string;
  #memberId = "";
  #generationId = -1;
  #topics: readonly string[];
  #hasLeft = false;

  constructor(cluster: Cluster, options: GroupMembershipOptions) {
    this.#cluster = sharedCluster(cluster);
    this.#options = {
      sessionTimeoutMs: SESSION_TIMEOUT_MS,
      maxPollIntervalMs: REBALANCE_TIMEOUT_MS,
      groupInstanceId: null,
      ...options,
    };
    this.#topics = options.topics;
    memberCount += 1;
    this.#lane = `group-membership-${memberCount}`;
  }

  /** Sets the topics for the next `join`. */
  subscribe(topics: readonly string[]): void {
    this.#topics = topics;
  }

  /** Joins or rejoins the group, and returns this member's assignment. */
  async join(): Promise<AssignedTopic[]> {
    for (;;) {
      const joined = await this.#joinOnce();
      const assigned = joined === undefined ? undefined : await this.#sync(joined);
      if (assigned !== undefined) return assigned;
    }
  }

  /** Returns false when the member must commit and rejoin. */
  async heartbeat(): Promise<boolean> {
    const { groupId } = this.#options;
    const response = await this.#request(heartbeatCall, { groupId, ...this.#identity() });
    return this.#checkResponse(response.errorCode);
  }

  /** Commits offsets. Returns false when the member must rejoin. */
  async commit(offsets: readonly (TopicPartition & { offset: number })[]): Promise<boolean> {
    if (offsets.length === 0) return true;
    const { groupId } = this.#options;
    const outcomes = await alterGroupOffsets(this.#cluster, groupId, offsets, this.#identity());
    const failed = outcomes.find(({ error }) => error !== "NONE");
    return failed === undefined || this.#throwUnlessRejoinable(failed.error);
  }

  /** Leaves the group, and fails a pending `join`. A static member sends no LeaveGroup request. */
  async leave(): Promise<void> {
    const { groupId, groupInstanceId } = this.#options;
    this.#hasLeft = true;
    this.#cluster.closeLane(this.#lane);
    if (this.#memberId === "" || groupInstanceId !== null) return;
    const members = [{ memberId: this.#memberId, groupInstanceId: null }];
    this.#memberId = "";
    await withCoordinator(this.#cluster, groupId, async ({ nodeId }) => {
      const response = await this.#cluster.requestNode(nodeId, leaveCall, { groupId, members });
      throwIfMoved(response);
    });
  }

  #identity(): Committer {
    const { groupInstanceId } = this.#options;
    return { memberId: this.#memberId, generationId: this.#generationId, groupInstanceId };
  }

  async #joinOnce(): Promise<JoinGroupResponse | undefined> {
    const { groupId, sessionTimeoutMs, maxPollIntervalMs, groupInstanceId } = this.#options;
    const metadata = subscriptionBytes({
      topics: this.#topics,
      ownedPartitions: [],
      generationId: -1,
      rackId: null,
      userData: null,
    });
    const response = await this.#request(joinGroupCall, {
      groupId,
      sessionTimeoutMs,
      rebalanceTimeoutMs: maxPollIntervalMs,
      memberId: this.#memberId,
      groupInstanceId,
      protocolType: CONSUMER_PROTOCOL_TYPE,
      protocols: [{ name: "range", metadata }],
    });

    if (errorByCode(response.errorCode) === "MEMBER_ID_REQUIRED") {
      this.#memberId = response.memberId;
      return undefined;
    }
    if (!this.#checkResponse(response.errorCode)) return undefined;

    this.#memberId = response.memberId;
    this.#generationId = response.generationId;
    return response;
  }

  async #sync(joined: JoinGroupResponse): Promise<AssignedTopic[] | undefined> {
    const isLeader = joined.leader === joined.memberId && !joined.skipAssignment;
    const response = await this.#request(syncGroupCall, {
      groupId: this.#options.groupId,
      ...this.#identity(),
      protocolType: CONSUMER_PROTOCOL_TYPE,
      protocolName: joined.protocolName,
      assignments: isLeader ? await this.#assign(joined) : [],
    });
    if (!this.#checkResponse(response.errorCode)) return undefined;
    const { partitions } = readAssignment(response.assignment);
    return Array.from(
      groupBy(partitions, ({ topic }) => topic),
      ([topic, found]) => ({ topic, partitions: found.map(({ partition }) => partition) }),
    );
  }

  async #assign(
    joined: JoinGroupResponse,
  ): Promise<{ memberId: string; assignment: Uint8Array }[]> {
    const members = joined.members.map((member) => readSubscription(member));
    const view = await this.#cluster.refresh([...new Set(members.flatMap(({ topics }) => topics))]);
    const topics = new Map(
      Array.from(view.topics, ([name, { partitions }]) => [name, partitions.map(() => NO_RACKS)]),
    );
    return Array.from(rangeAssignor.assign({ members, topics }), ([memberId, partitions]) => ({
      memberId,
      assignment: assignmentBytes(partitions),
    }));
  }

  #request<Draft, Response extends { errorCode: number }>(
    call: ApiCall<Draft, Response>,
    request: Draft,
  ): Promise<Response> {
    return withCoordinator(this.#cluster, this.#options.groupId, async ({ nodeId }) => {
      if (this.#hasLeft) throw new ClosedError("the member has left the group.");
      const response = await this.#cluster.requestNode(nodeId, call, request, {
        lane: this.#lane,
        timeoutMs: this.#options.maxPollIntervalMs + 5_000,
      });
      throwIfMoved(response);
      return response;
    });
  }

  #checkResponse(errorCode: number): boolean {
    const error = errorByCode(errorCode);
    return error === "NONE" || this.#throwUnlessRejoinable(error);
  }

  /** Returns false if rejoining fixes the error, and throws it otherwise. */
  #throwUnlessRejoinable(error: ErrorName): false {
    if (error === "UNKNOWN_MEMBER_ID") this.#memberId = "";
    else if (error !== "REBALANCE_IN_PROGRESS" && error !== "ILLEGAL_GENERATION") {
      throw new ProtocolError(
        error,
        `group ${this.#options.groupId}: the coordinator returned ${error}.`,
      );
    }
    // Keep the generation id, because commits with it are accepted until this member rejoins.
    return false;
  }
}

const NO_RACKS: ReadonlySet<string> = new Set();
const CONSUMER_PROTOCOL_TYPE = "consumer";
/** Kafka's default `session.timeout.ms`, and a `max.poll.interval.ms` reduced to one minute. */
const SESSION_TIMEOUT_MS = 45_000;
const REBALANCE_TIMEOUT_MS = 60_000;

const COORDINATOR_MOVED_ERRORS: ReadonlySet<ErrorName> = new Set([
  "COORDINATOR_LOAD_IN_PROGRESS",
  "COORDINATOR_NOT_AVAILABLE",
  "NOT_COORDINATOR",
]);

function throwIfMoved({ errorCode }: { readonly errorCode: number }): void {
  const error = errorByCode(errorCode);
  if (COORDINATOR_MOVED_ERRORS.has(error)) throw new ProtocolError(error);
}
