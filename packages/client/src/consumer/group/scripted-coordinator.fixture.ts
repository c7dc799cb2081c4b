// Fixtures for group member tests: a scripted coordinator, and an owner that records rebalance
// events.
import {
  decodeConsumerGroupHeartbeatRequest,
  encodeConsumerGroupHeartbeatResponse,
  type ConsumerGroupHeartbeatRequest,
} from "@naru/protocol/messages/consumer-group-heartbeat";
import { apis, codeOf, type ApiDefinition, type ErrorName } from "@naru/protocol";
import {
  decodeFindCoordinatorRequest,
  encodeFindCoordinatorResponse,
} from "@naru/protocol/messages/find-coordinator";
import { decodeHeartbeatRequest, encodeHeartbeatResponse } from "@naru/protocol/messages/heartbeat";
import {
  decodeJoinGroupRequest,
  encodeJoinGroupResponse,
  type JoinGroupRequest,
} from "@naru/protocol/messages/join-group";
import {
  decodeLeaveGroupRequest,
  encodeLeaveGroupResponse,
} from "@naru/protocol/messages/leave-group";
import {
  decodeOffsetCommitRequest,
  encodeOffsetCommitResponse,
} from "@naru/protocol/messages/offset-commit";
import {
  decodeOffsetFetchRequest,
  encodeOffsetFetchResponse,
} from "@naru/protocol/messages/offset-fetch";
import {
  decodeSyncGroupRequest,
  encodeSyncGroupResponse,
} from "@naru/protocol/messages/sync-group";
import assert from "node:assert/strict";
import type { Cluster } from "../../cluster/cluster.ts";
import { script, ScriptedCluster, TOPIC_ID } from "../../scripted-broker.fixture.ts";
import { consumerSettings, type ConsumerKeys } from "../consumer-settings.ts";
import type { TopicPartition } from "../topic-partition.ts";
import type { GroupMember, PartitionOwner } from "./group-member.ts";
import { memberFor } from "./create-member.ts";
import type { Lease } from "./lease.ts";

/** The fault to inject into a request: an error, no response, or a disconnect. */
type Fault = ErrorName | "silent" | "hang-up";

/** The coordinator of a group with one member, of either protocol, on broker 1 or on `nodeId`. */
export class ScriptedCoordinator {
  readonly cluster: ScriptedCluster;
  nodeId = 1;
  /** The group leader's member id. If undefined, the joining member is the leader. */
  leader: string | undefined;
  readonly joins: JoinGroupRequest[] = [];
  /** The heartbeats of the consumer protocol. */
  readonly heartbeats: ConsumerGroupHeartbeatRequest[] = [];
  /** The members that left, with their reasons. */
  readonly left: string[] = [];
  /** The commits in order, formatted as "t-0: 5". */
  readonly commits: string[] = [];
  readonly committedEpochs: number[] = [];
  readonly #faults = new Map<number, Fault[]>();
  #generationId = 0;

  constructor(cluster: ScriptedCluster) {
    this.cluster = cluster;
    cluster.on(
      apis.FindCoordinator,
      script(
        decodeFindCoordinatorRequest,
        encodeFindCoordinatorResponse,
        ({ coordinatorKeys }) => ({
          coordinators: coordinatorKeys.map((key) => {
            const host = `broker${this.nodeId}`;
            return { key, nodeId: this.nodeId, host, port: 9092, errorCode: 0, errorMessage: null };
          }),
        }),
      ),
    );
    cluster.on(
      apis.OffsetFetch,
      script(decodeOffsetFetchRequest, encodeOffsetFetchResponse, ({ groups }) => ({
        groups: groups.map(({ groupId, topics }) => ({
          groupId,
          errorCode: 0,
          topics: (topics ?? []).map(({ name, partitionIndexes }) => ({
            name,
            partitions: partitionIndexes.map((partitionIndex) => ({
              partitionIndex,
              committedOffset: 0,
              metadata: "",
              errorCode: 0,
            })),
          })),
        })),
      })),
    );
    this.#scriptMembership();
    this.#scriptHeartbeats();
    // Limit OffsetCommit to the versions with topic names, as before Kafka 4.2.
    cluster.versions.set(apis.OffsetCommit.key, { min: 2, max: 9 });
    cluster.on(
      apis.OffsetCommit,
      script(decodeOffsetCommitRequest, encodeOffsetCommitResponse, ({ topics }) => {
        const fault = this.#fault(apis.OffsetCommit);
        if (fault === "silent" || fault === "hang-up") return fault;
        for (const { name, partitions } of fault === "NONE" ? topics : []) {
          for (const { partitionIndex, committedOffset, committedLeaderEpoch } of partitions) {
            this.commits.push(`${name}-${partitionIndex}: ${committedOffset}`);
            this.committedEpochs.push(committedLeaderEpoch);
          }
        }
        return {
          topics: topics.map(({ name, partitions }) => ({
            name,
            partitions: partitions.map(({ partitionIndex }) => ({
              partitionIndex,
              errorCode: codeOf(fault),
            })),
          })),
        };
      }),
    );
  }

  /** Queues faults for the next requests to this API. */
  fail(api: ApiDefinition, ...faults: readonly Fault[]): void {
    this.#faults.set(api.key, [...(this.#faults.get(api.key) ?? []), ...faults]);
  }

  #fault(api: ApiDefinition): Fault {
    return this.#faults.get(api.key)?.shift() ?? "NONE";
  }

  /** The member gets all partitions of topic "t" when it joins. */
  #scriptHeartbeats(): void {
    this.cluster.on(
      apis.ConsumerGroupHeartbeat,
      script(
        decodeConsumerGroupHeartbeatRequest,
        encodeConsumerGroupHeartbeatResponse,
        (request) => {
          this.heartbeats.push(request);
          const fault = this.#fault(apis.ConsumerGroupHeartbeat);
          if (fault === "silent" || fault === "hang-up") return fault;
          const partitions = [...this.cluster.topics.get("t")!.leaders.keys()];
          const isJoining = request.memberEpoch === 0 && fault === "NONE";
          return {
            throttleTimeMs: 0,
            errorCode: codeOf(fault),
            memberId: request.memberId,
            memberEpoch: Math.max(1, request.memberEpoch),
            heartbeatIntervalMs: 5_000,
            assignment: isJoining ? { topicPartitions: [{ topicId: TOPIC_ID, partitions }] } : null,
          };
        },
      ),
    );
  }

  #scriptMembership(): void {
    this.cluster.on(
      apis.JoinGroup,
      script(decodeJoinGroupRequest, encodeJoinGroupResponse, (request) => {
        this.joins.push(request);
        const isNew = request.memberId === "" && request.groupInstanceId === null;
        const fault = isNew ? "MEMBER_ID_REQUIRED" : this.#fault(apis.JoinGroup);
        if (fault === "silent" || fault === "hang-up") return fault;
        const memberId = request.memberId === "" ? `m-${this.joins.length}` : request.memberId;
        if (fault !== "NONE") {
          return { errorCode: codeOf(fault), memberId, leader: "", protocolName: "", members: [] };
        }
        this.#generationId += 1;
        const { name, metadata } = request.protocols[0]!;
        const generationId = this.#generationId;
        const members = [{ memberId, metadata }];
        return {
          errorCode: 0,
          memberId,
          leader: this.leader ?? memberId,
          generationId,
          protocolName: name,
          members,
        };
      }),
    );
    this.cluster.on(
      apis.SyncGroup,
      script(decodeSyncGroupRequest, encodeSyncGroupResponse, ({ assignments }) => {
        const fault = this.#fault(apis.SyncGroup);
        if (fault === "silent" || fault === "hang-up") return fault;
        const assignment = assignments[0]?.assignment ?? new Uint8Array();
        return { errorCode: codeOf(fault), assignment };
      }),
    );
    this.cluster.on(
      apis.Heartbeat,
      script(decodeHeartbeatRequest, encodeHeartbeatResponse, () => {
        const fault = this.#fault(apis.Heartbeat);
        return fault === "silent" || fault === "hang-up" ? fault : { errorCode: codeOf(fault) };
      }),
    );
    this.cluster.on(
      apis.LeaveGroup,
      script(decodeLeaveGroupRequest, encodeLeaveGroupResponse, ({ members }) => {
        const fault = this.#fault(apis.LeaveGroup);
        if (fault === "silent" || fault === "hang-up") return fault;
        for (const { memberId, reason } of members) this.left.push(`${memberId}: ${reason}`);
        return { errorCode: codeOf(fault), members: [] };
      }),
    );
  }
}

/** A partition owner that records every event. */
export class RecordingOwner implements PartitionOwner {
  readonly events: string[] = [];
  lease?: Lease;
  /** Delays revocation, to simulate a record that is still being processed. */
  hold: Promise<void> = Promise.resolve();

  partitionsAssigned(partitions: readonly TopicPartition[]): Promise<void> {
    return this.#record("assigned", partitions);
  }

  async partitionsRevoked(partitions: readonly TopicPartition[]): Promise<void> {
    await this.hold;
    return this.#record("revoked", partitions);
  }

  partitionsLost(partitions: readonly TopicPartition[]): Promise<void> {
    return this.#record("lost", partitions);
  }

  membershipFailed(error: Error): void {
    this.events.push(`failed: ${error.message}`);
  }

  #record(what: string, partitions: readonly TopicPartition[]): Promise<void> {
    const names = partitions.map(({ topic, partition }) => `${topic}-${partition}`);
    this.events.push([what, ...names].join(" "));
    return Promise.resolve();
  }
}

export interface MemberRig {
  readonly brokers: ScriptedCluster;
  readonly coordinator: ScriptedCoordinator;
  readonly cluster: Cluster;
  readonly owner: RecordingOwner;
  readonly member: GroupMember;
  /** Advances virtual time. */
  readonly pass: (ms: number) => Promise<void>;
}

/** A member of group "g" that has joined, and reads topic "t" with two partitions. */
export async function startMember(options: ConsumerKeys = {}, brokerCount = 1): Promise<MemberRig> {
  const brokers = await ScriptedCluster.start({ brokerCount });
  brokers.topics.set("t", { leaders: [1, 1] });
  const coordinator = new ScriptedCoordinator(brokers);
  const cluster = brokers.client();
  const owner = new RecordingOwner();
  const member = memberFor(cluster, consumerSettings({ groupId: "g", ...options }), owner);
  member.subscribe({ kind: "topics", topics: ["t"] });
  member.start();
  const pass = (ms: number): Promise<void> => brokers.run(brokers.sim.clock.after(ms));
  await pass(1_000);
  assert.deepEqual(owner.events.splice(0), ["assigned t-0 t-1"]);
  return { brokers, coordinator, cluster, owner, member, pass };
}
