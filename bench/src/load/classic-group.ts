import * as timers from "node:timers/promises";
import { within } from "@naru/harness/waiting";
import { type Address, WireConnection } from "@naru/harness/wire/connection";
import { assignmentBytes, subscriptionBytes } from "@naru/harness/wire/embedded-protocol";
import { groupCalls } from "@naru/harness/wire/group-calls";
import { nameOf } from "@naru/harness/wire/topic";
import { captureRequest } from "./capture-request.ts";
import { HEARTBEAT_MS, STABLE_LIMIT_MS, type GroupSpec, type StableGroup } from "./stable-group.ts";

const JOIN_VERSION = 9;
const SYNC_VERSION = 5;
const HEARTBEAT_VERSION = 4;
const LEAVE_VERSION = 5;
const SESSION_MS = 300_000;
const PROTOCOL = "range";

/** Starts all members at once, each on its own connection, and waits until the group is stable. */
export async function stableClassicGroup(address: Address, group: GroupSpec): Promise<StableGroup> {
  const members: ClassicMember[] = [];
  for (let at = 0; at < group.members; at += 1) {
    members.push(new ClassicMember(await WireConnection.open(address), group));
  }
  const startMs = performance.now();
  const isStable = (): boolean => {
    const generation = members[0]!.syncedGeneration;
    return generation > 0 && members.every((each) => each.syncedGeneration === generation);
  };
  const all = Promise.all(members.map((member) => member.run(isStable)));
  await within(`a stable ${group.groupId}`, STABLE_LIMIT_MS, all);
  const ms = Math.max(...members.map(({ syncedAtMs }) => syncedAtMs)) - startMs;
  const heartbeats = [];
  for (const member of members) heartbeats.push(await member.heartbeat());
  return { ms, heartbeats, end: () => endOf(members) };
}

async function endOf(members: readonly ClassicMember[]): Promise<void> {
  for (const member of members) await member.leave();
}

class ClassicMember {
  /** The generation in which the member received its assignment, or 0 if it has none. */
  syncedGeneration = 0;
  syncedAtMs = 0;
  readonly #connection: WireConnection;
  readonly #group: GroupSpec;
  #memberId = "";
  #generationId = -1;

  constructor(connection: WireConnection, group: GroupSpec) {
    this.#connection = connection;
    this.#group = group;
  }

  /** Joins, syncs and heartbeats like a consumer, and rejoins when a heartbeat returns an error. */
  async run(isOver: () => boolean): Promise<void> {
    while (!isOver()) {
      const members = await this.#join();
      if (!(await this.#sync(members))) continue;
      this.syncedGeneration = this.#generationId;
      this.syncedAtMs = performance.now();
      while (!isOver()) {
        await timers.setTimeout(HEARTBEAT_MS);
        if (isOver() || (await this.#sendHeartbeat()) !== "NONE") break;
      }
      if (!isOver()) this.syncedGeneration = 0;
    }
  }

  heartbeat(): ReturnType<typeof captureRequest> {
    return captureRequest(this.#connection, groupCalls.classicHeartbeat, {
      version: HEARTBEAT_VERSION,
      draft: this.#identity,
      errorCodes: ({ errorCode }) => [errorCode],
    });
  }

  async leave(): Promise<void> {
    const members = [{ memberId: this.#memberId }];
    const draft = { groupId: this.#group.groupId, members };
    await this.#connection.response(groupCalls.leave, LEAVE_VERSION, draft);
    this.#connection[Symbol.dispose]();
  }

  get #identity(): { groupId: string; memberId: string; generationId: number } {
    const { groupId } = this.#group;
    return { groupId, memberId: this.#memberId, generationId: this.#generationId };
  }

  /** Joins the group. Returns all member ids if this member is the leader. */
  async #join(): Promise<readonly string[]> {
    for (;;) {
      const response = await this.#connection.response(groupCalls.join, JOIN_VERSION, {
        groupId: this.#group.groupId,
        memberId: this.#memberId,
        sessionTimeoutMs: SESSION_MS,
        rebalanceTimeoutMs: SESSION_MS,
        protocolType: "consumer",
        protocols: [{ name: PROTOCOL, metadata: subscriptionBytes([this.#group.topic], []) }],
      });
      const error = nameOf(response.errorCode);
      this.#memberId = response.memberId;
      this.#generationId = response.generationId;
      if (error === "NONE") return response.members.map(({ memberId }) => memberId);
      if (error !== "MEMBER_ID_REQUIRED") throw new Error(`JoinGroup: ${error}, expected NONE.`);
    }
  }

  async #sync(members: readonly string[]): Promise<boolean> {
    const { topic, partitions } = this.#group;
    const indexes = Array.from({ length: partitions }, (_, index) => index);
    const assignments = members.map((memberId, at) => {
      const own = indexes.filter((index) => index % members.length === at);
      return { memberId, assignment: assignmentBytes([{ topic, partitions: own }]) };
    });
    const response = await this.#connection.response(groupCalls.sync, SYNC_VERSION, {
      ...this.#identity,
      protocolType: "consumer",
      protocolName: PROTOCOL,
      assignments,
    });
    const error = nameOf(response.errorCode);
    if (error === "NONE" || error === "REBALANCE_IN_PROGRESS") return error === "NONE";
    throw new Error(`SyncGroup: ${error}, expected NONE or REBALANCE_IN_PROGRESS.`);
  }

  async #sendHeartbeat(): Promise<string> {
    const { classicHeartbeat } = groupCalls;
    const draft = this.#identity;
    const response = await this.#connection.response(classicHeartbeat, HEARTBEAT_VERSION, draft);
    return nameOf(response.errorCode);
  }
}
