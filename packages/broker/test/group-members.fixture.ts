// Simulated members of the classic and consumer group protocols. Like real clients, they stop using
// a revoked partition before they acknowledge the revocation.
import assert from "node:assert/strict";
import { Reader, Writer, errorByCode } from "@naru/protocol";
import {
  consumerGroupHeartbeatCall,
  type ConsumerGroupHeartbeatRequestDraft,
  type ConsumerGroupHeartbeatResponse,
} from "@naru/protocol/messages/consumer-group-heartbeat";
import {
  decodeConsumerProtocolAssignment,
  encodeConsumerProtocolAssignment,
} from "@naru/protocol/messages/consumer-protocol-assignment";
import { encodeConsumerProtocolSubscription } from "@naru/protocol/messages/consumer-protocol-subscription";
import { heartbeatCall } from "@naru/protocol/messages/heartbeat";
import { joinGroupCall } from "@naru/protocol/messages/join-group";
import { leaveGroupCall } from "@naru/protocol/messages/leave-group";
import { syncGroupCall } from "@naru/protocol/messages/sync-group";
import { RetriableError, GroupMember } from "./group-member.fixture.ts";
import { GROUP, SESSION_MS, type GroupWorld } from "./group-world.fixture.ts";
import type { TestClient } from "./test-client.ts";

const TOPICS = ["orders", "payments"];
/** Longer than the session timeout, so that a rebalance waits until a silent member expires. */
const REBALANCE_MS = 30_000;
const VERSION = 1;

/** Errors after which a member drops its partitions and rejoins. */
const REJOIN_ERRORS =
  /^(UNKNOWN_MEMBER_ID|FENCED_MEMBER_EPOCH|GROUP_ID_NOT_FOUND|ILLEGAL_GENERATION)$/;

export class ConsumerMember extends GroupMember {
  readonly #pattern: string | null;
  #lives = 0;
  #epoch = 0;
  /**
   * Set after a lost response. The next heartbeat sends the full state and gets the full
   * assignment.
   */
  #isUnsure = false;
  /** The highest member epoch received. It must not decrease for the same member id. */
  #highestEpoch = 0;

  constructor(world: GroupWorld, name: string, pattern: string | null) {
    super(world, name);
    this.#pattern = pattern;
  }

  protected get identity(): { readonly memberId: string; readonly epoch: number } {
    return { memberId: `${this.name}-${this.#lives}`, epoch: this.#epoch };
  }

  protected async beat(client: TestClient): Promise<void> {
    const sentAtMs = this.world.nowMs;
    const isFull = this.#epoch === 0 || this.#isUnsure;
    this.#isUnsure = true;
    const response = await this.#send(client, {
      memberEpoch: this.#epoch,
      rebalanceTimeoutMs: isFull ? REBALANCE_MS : -1,
      subscribedTopicNames: isFull && this.#pattern === null ? TOPICS : null,
      subscribedTopicRegex: isFull ? this.#pattern : null,
      topicPartitions: listed(this.owned),
    });
    const error = errorByCode(response.errorCode);
    if (REJOIN_ERRORS.test(error)) {
      this.giveUpAll();
      this.#epoch = 0;
      this.#highestEpoch = 0;
      this.#lives += 1;
      return;
    }
    if (error !== "NONE") throw new RetriableError(error);
    const { memberEpoch, assignment } = response;
    assert.ok(memberEpoch >= this.#highestEpoch, `${this.name}: epoch fell to ${memberEpoch}`);
    this.#highestEpoch = memberEpoch;
    this.#isUnsure = false;
    this.#epoch = memberEpoch;
    if (assignment === null) return this.alive(sentAtMs);
    const names = assignment.topicPartitions.flatMap(({ topicId, partitions }) =>
      partitions.map((partition) => `${topicId}-${partition}`),
    );
    this.own(names, sentAtMs);
  }

  protected async leaveGroup(client: TestClient): Promise<void> {
    await this.#send(client, { memberEpoch: -1 });
  }

  #send(
    client: TestClient,
    what: Partial<ConsumerGroupHeartbeatRequestDraft>,
  ): Promise<ConsumerGroupHeartbeatResponse> {
    const { memberId, epoch } = this.identity;
    const request = { groupId: GROUP, memberId, memberEpoch: epoch, ...what };
    return this.world.withTimeout(client.wire.call(consumerGroupHeartbeatCall, request, 1));
  }
}

function listed(owned: ReadonlySet<string>): { topicId: string; partitions: number[] }[] {
  const byTopic = new Map<string, number[]>();
  for (const name of owned) {
    const at = name.lastIndexOf("-");
    const partitions = byTopic.get(name.slice(0, at)) ?? [];
    byTopic.set(name.slice(0, at), [...partitions, Number(name.slice(at + 1))]);
  }
  return Array.from(byTopic, ([topicId, partitions]) => ({ topicId, partitions }));
}

/** A classic member with eager rebalancing: it revokes all partitions before it rejoins. */
export class ClassicMember extends GroupMember {
  #memberId = "";
  #generationId = -1;
  /** The topic metadata of its last assignment as group leader. Undefined for a follower. */
  #assignedTopics: string | undefined;

  protected get identity(): { readonly memberId: string; readonly epoch: number } {
    return { memberId: this.#memberId, epoch: this.#generationId };
  }

  protected async beat(client: TestClient): Promise<void> {
    if (this.#generationId < 0) return this.#join(client);
    // The leader triggers a rebalance when the topic metadata changes.
    if (this.#assignedTopics !== undefined && this.#assignedTopics !== shapeOf(this.world)) {
      return this.#join(client);
    }
    const sentAtMs = this.world.nowMs;
    const { memberId, epoch: generationId } = this.identity;
    const request = { groupId: GROUP, memberId, generationId };
    const response = await this.world.withTimeout(client.wire.call(heartbeatCall, request, 4));
    const error = errorByCode(response.errorCode);
    if (error === "NONE") return this.alive(sentAtMs);
    if (error === "REBALANCE_IN_PROGRESS") return this.#join(client);
    this.#failed(error);
  }

  protected async leaveGroup(client: TestClient): Promise<void> {
    const request = { groupId: GROUP, members: [{ memberId: this.#memberId }] };
    await this.world.withTimeout(client.wire.call(leaveGroupCall, request, 5));
  }

  async #join(client: TestClient): Promise<void> {
    this.giveUpAll();
    const request = {
      groupId: GROUP,
      memberId: this.#memberId,
      sessionTimeoutMs: SESSION_MS,
      rebalanceTimeoutMs: REBALANCE_MS,
      protocolType: "consumer",
      protocols: [{ name: "range", metadata: subscription() }],
    };
    const response = await this.#awaitRebalance(client.wire.call(joinGroupCall, request, 9));
    const error = errorByCode(response.errorCode);
    if (error === "MEMBER_ID_REQUIRED") {
      this.#memberId = response.memberId;
      return this.#join(client);
    }
    if (error !== "NONE") return this.#failed(error);
    this.#memberId = response.memberId;
    this.#generationId = response.generationId;
    const isLeader = response.leader === response.memberId;
    this.#assignedTopics = isLeader ? shapeOf(this.world) : undefined;
    await this.#sync(client, response.members);
  }

  async #sync(client: TestClient, members: readonly { memberId: string }[]): Promise<void> {
    const sentAtMs = this.world.nowMs;
    const request = {
      groupId: GROUP,
      memberId: this.#memberId,
      generationId: this.#generationId,
      protocolType: "consumer",
      protocolName: "range",
      assignments: members.map(({ memberId }, index) => ({
        memberId,
        assignment: assignmentOf(this.world, { memberIndex: index, count: members.length }),
      })),
    };
    const response = await this.#awaitRebalance(client.wire.call(syncGroupCall, request, 5));
    const error = errorByCode(response.errorCode);
    if (error !== "NONE") return this.#failed(error);
    this.own(namesIn(this.world, response.assignment), sentAtMs);
  }

  /**
   * Awaits a JoinGroup or SyncGroup response. The timeout is long because these wait for other
   * members.
   */
  async #awaitRebalance<Response>(response: Promise<Response>): Promise<Response> {
    const late = this.world.sim.clock.after(2 * REBALANCE_MS).then(() => {
      throw new RetriableError("the rebalance timed out");
    });
    return Promise.race([response, late]);
  }

  #failed(error: string): void {
    if (error === "REBALANCE_IN_PROGRESS") {
      this.giveUpAll();
      this.#generationId = -1;
      return;
    }
    if (!REJOIN_ERRORS.test(error)) throw new RetriableError(error);
    this.giveUpAll();
    if (error === "UNKNOWN_MEMBER_ID") this.#memberId = "";
    this.#generationId = -1;
  }
}

function shapeOf({ topics }: GroupWorld): string {
  return Array.from(topics, ([name, { id, partitionCount }]) => `${name} ${id} ${partitionCount}`)
    .toSorted()
    .join();
}

function subscription(): Uint8Array {
  const writer = new Writer();
  writer.int16(VERSION);
  encodeConsumerProtocolSubscription(writer, { topics: TOPICS, ownedPartitions: [] }, VERSION);
  return writer.toBytes();
}

function assignmentOf(
  { topics }: GroupWorld,
  { memberIndex, count }: { memberIndex: number; count: number },
): Uint8Array {
  const assignedPartitions = Array.from(topics, ([topic, { partitionCount }]) => {
    const all = Array.from({ length: partitionCount }, (_, index) => index);
    return { topic, partitions: all.filter((index) => index % count === memberIndex) };
  });
  const writer = new Writer();
  writer.int16(VERSION);
  encodeConsumerProtocolAssignment(writer, { assignedPartitions }, VERSION);
  return writer.toBytes();
}

function namesIn({ topics }: GroupWorld, assignment: Uint8Array): string[] {
  if (assignment.length === 0) return [];
  const reader = new Reader(assignment);
  const decoded = decodeConsumerProtocolAssignment(reader, reader.int16("version"));
  return decoded.assignedPartitions.flatMap(({ topic, partitions }) => {
    const id = topics.get(topic)?.id;
    return id === undefined ? [] : partitions.map((partition) => `${id}-${partition}`);
  });
}
