import { randomUUID } from "node:crypto";
import * as timers from "node:timers/promises";
import { within } from "@naru/harness/waiting";
import { type Address, WireConnection } from "@naru/harness/wire/connection";
import { groupCalls } from "@naru/harness/wire/group-calls";
import { nameOf } from "@naru/harness/wire/topic";
import { captureRequest } from "./capture-request.ts";
import { HEARTBEAT_MS, STABLE_LIMIT_MS, type GroupSpec, type StableGroup } from "./stable-group.ts";

const VERSION = 1;
const REBALANCE_MS = 300_000;
const LEAVE_EPOCH = -1;

type Heartbeat = Parameters<typeof groupCalls.heartbeat.encode>[1];
type OwnedTopics = NonNullable<Heartbeat["topicPartitions"]>;

/** Starts all KIP-848 members at once, each on its own connection, and waits for a stable group. */
export async function stableConsumerGroup(
  address: Address,
  group: GroupSpec,
): Promise<StableGroup> {
  const members: ConsumerMember[] = [];
  for (let at = 0; at < group.members; at += 1) {
    members.push(new ConsumerMember(await WireConnection.open(address), group));
  }
  const startMs = performance.now();
  const isStable = (): boolean => {
    const owned = members.reduce((sum, { ownedCount }) => sum + ownedCount, 0);
    const { epoch } = members[0]!;
    const isBalanced = members.every((each) => each.epoch === epoch && each.ownedCount > 0);
    return owned === group.partitions && isBalanced;
  };
  const all = Promise.all(members.map((member) => member.run(isStable)));
  await within(`a stable ${group.groupId}`, STABLE_LIMIT_MS, all);
  const ms = Math.max(...members.map(({ changedAtMs }) => changedAtMs)) - startMs;
  const heartbeats = [];
  for (const member of members) heartbeats.push(await member.heartbeat());
  return { ms, heartbeats, end: () => endOf(members) };
}

async function endOf(members: readonly ConsumerMember[]): Promise<void> {
  for (const member of members) await member.leave();
}

class ConsumerMember {
  epoch = 0;
  ownedCount = 0;
  changedAtMs = 0;
  readonly #connection: WireConnection;
  readonly #group: GroupSpec;
  readonly #memberId = randomUUID();
  #owned: OwnedTopics = [];

  constructor(connection: WireConnection, group: GroupSpec) {
    this.#connection = connection;
    this.#group = group;
  }

  /** Joins, then reports the owned partitions in heartbeats until `isOver` returns true. */
  async run(isOver: () => boolean): Promise<void> {
    await this.#sendHeartbeat({
      ...this.#identity,
      rebalanceTimeoutMs: REBALANCE_MS,
      subscribedTopicNames: [this.#group.topic],
      topicPartitions: [],
    });
    while (!isOver()) {
      await timers.setTimeout(HEARTBEAT_MS);
      if (!isOver()) await this.#sendHeartbeat({ ...this.#identity, topicPartitions: this.#owned });
    }
  }

  /** Returns a steady-state heartbeat, which has only the group id, member id and epoch. */
  async heartbeat(): ReturnType<typeof captureRequest> {
    // Acknowledge the latest assignment first.
    await this.#sendHeartbeat({ ...this.#identity, topicPartitions: this.#owned });
    return captureRequest(this.#connection, groupCalls.heartbeat, {
      version: VERSION,
      draft: this.#identity,
      errorCodes: ({ errorCode }) => [errorCode],
    });
  }

  async leave(): Promise<void> {
    const draft = { ...this.#identity, memberEpoch: LEAVE_EPOCH };
    await this.#connection.response(groupCalls.heartbeat, VERSION, draft);
    this.#connection[Symbol.dispose]();
  }

  get #identity(): { groupId: string; memberId: string; memberEpoch: number } {
    const { groupId } = this.#group;
    return { groupId, memberId: this.#memberId, memberEpoch: this.epoch };
  }

  async #sendHeartbeat(draft: Heartbeat): Promise<void> {
    const response = await this.#connection.response(groupCalls.heartbeat, VERSION, draft);
    const { errorCode, errorMessage, assignment, memberEpoch } = response;
    if (errorCode !== 0) {
      throw new Error(`ConsumerGroupHeartbeat: ${nameOf(errorCode)} ${errorMessage ?? ""}`);
    }
    if (memberEpoch !== this.epoch || assignment !== null) this.changedAtMs = performance.now();
    this.epoch = memberEpoch;
    if (assignment === null) return;
    this.#owned = assignment.topicPartitions;
    this.ownedCount = this.#owned.reduce((sum, { partitions }) => sum + partitions.length, 0);
  }
}
