import { heartbeatCall } from "@naru/protocol/messages/heartbeat";
import type { JoinGroupResponse } from "@naru/protocol/messages/join-group";
import { syncGroupCall } from "@naru/protocol/messages/sync-group";
import type { WireConnection } from "@naru/harness/wire/connection";
import {
  assignmentBytes,
  assignmentText,
  subscriptionBytes,
} from "@naru/harness/wire/embedded-protocol";
import { groupCalls } from "@naru/harness/wire/group-calls";
import { errorName } from "@naru/harness/wire/topic";
import { groupRecords } from "./group-records.ts";
import { ConsumerGroupSession } from "./consumer-group-session.ts";

const SYNC_VERSION = 5;
const HEARTBEAT_VERSION = 4;
const COMMIT_VERSION = 8;

/** The JoinGroup parameters of a classic member. */
export interface ClassicJoinOptions {
  readonly topics?: readonly string[];
  /** Owned partitions, such as `orders:0,1`. */
  readonly owned?: string;
  readonly protocols?: readonly string[];
  readonly instanceId?: string;
  readonly sessionTimeoutMs?: number;
  readonly rebalanceTimeoutMs?: number;
  readonly version?: number;
  /** Whether the request blocks until other members act, and so needs its own connection. */
  readonly isBlocking?: boolean;
}

const defaultJoinOptions = {
  topics: ["orders"],
  protocols: ["range"],
  owned: "",
  version: 9,
  sessionTimeoutMs: 10_000,
  rebalanceTimeoutMs: 10_000,
} as const satisfies ClassicJoinOptions;

/** A session that also has classic members, whose ids the broker generates. */
export class MixedProtocolSession extends ConsumerGroupSession {
  #connection: WireConnection;
  /** A second connection, for a request that blocks while other requests are sent. */
  readonly #blockingConnection: WireConnection;
  readonly #ids = new Map<string, string>();
  readonly #generations = new Map<string, number>();
  readonly #instances = new Map<string, string>();

  constructor(groupId: string, connection: WireConnection, blockingConnection: WireConnection) {
    super(connection, groupId);
    this.#connection = connection;
    this.#blockingConnection = blockingConnection;
  }

  override async moveTo(connection: WireConnection): Promise<void> {
    this.#connection = connection;
    await super.moveTo(connection);
  }

  /** Sends JoinGroup, and repeats it with the new member id after MEMBER_ID_REQUIRED. */
  async joinClassicAs(name: string, options: ClassicJoinOptions = {}): Promise<void> {
    const { topics, protocols, owned, version, ...timeouts } = {
      ...defaultJoinOptions,
      ...options,
    };
    const topicNames = topics.map((topic) => this.topic(topic));
    const metadata = subscriptionBytes(topicNames, this.#parsePartitions(owned));
    if (options.instanceId !== undefined) this.#instances.set(name, options.instanceId);
    const connection = options.isBlocking === true ? this.#blockingConnection : this.#connection;
    const { groupId, memberId, groupInstanceId } = this.#identityOf(name);
    const response = await connection.response(groupCalls.join, version, {
      groupId,
      sessionTimeoutMs: timeouts.sessionTimeoutMs,
      rebalanceTimeoutMs: timeouts.rebalanceTimeoutMs,
      memberId: this.#ids.has(name) ? memberId : "",
      groupInstanceId,
      protocolType: "consumer",
      protocols: protocols.map((protocol) => ({ name: protocol, metadata })),
    });
    if (response.memberId !== "") this.#ids.set(name, response.memberId);
    this.#recordJoin(name, response);
    if (errorName(response.errorCode) === "MEMBER_ID_REQUIRED")
      await this.joinClassicAs(name, options);
  }

  #recordJoin(name: string, response: JoinGroupResponse): void {
    const error = errorName(response.errorCode);
    if (error !== "NONE") {
      this.transcript.push(`${name} joins <- ${error}`);
      return;
    }
    const { generationId, protocolName, leader, members, skipAssignment } = response;
    this.#generations.set(name, generationId);
    this.transcript.push(
      `${name} joins <- generation ${generationId} ${protocolName} leader '${leader}' ` +
        `of ${members.length}${skipAssignment ? ", nothing to assign" : ""}`,
    );
  }

  /**
   * Sends SyncGroup. The leader passes `assignments` by member name, as `orders:0,1`, optionally
   * followed by `+` and the assignor's user data.
   */
  async sync(
    name: string,
    assignments: Readonly<Record<string, string>> = {},
    protocolName = "range",
  ): Promise<void> {
    const response = await this.#connection.response(syncGroupCall, SYNC_VERSION, {
      ...this.#identityOf(name),
      protocolType: "consumer",
      protocolName,
      assignments: Object.entries(assignments).map(([other, text]) => {
        const [partitions = "", userData] = text.split("+");
        const assignment = assignmentBytes(this.#parsePartitions(partitions), userData);
        return { memberId: this.#ids.get(other) ?? "", assignment };
      }),
    });
    const error = errorName(response.errorCode);
    const assigned = error === "NONE" ? assignmentText(response.assignment) : "";
    this.transcript.push(`${name} syncs <- ${error} ${response.protocolName} ${assigned}`);
  }

  async heartbeat(name: string, generationId?: number): Promise<void> {
    const identity = this.#identityOf(name);
    const response = await this.#connection.response(heartbeatCall, HEARTBEAT_VERSION, {
      ...identity,
      generationId: generationId ?? identity.generationId,
    });
    this.transcript.push(`${name} beats <- ${errorName(response.errorCode)}`);
  }

  async leaveAs(name: string): Promise<void> {
    const members = [{ memberId: this.#ids.get(name) ?? name }];
    const response = await this.#connection.response(groupCalls.leave, 5, {
      groupId: this.groupId,
      members,
    });
    const codes = response.members.map(({ errorCode }) => errorName(errorCode));
    this.transcript.push(`${name} leaves <- ${errorName(response.errorCode)} ${codes.join()}`);
  }

  async commitAs(name: string, offset: number, generationId?: number): Promise<void> {
    const { memberId, groupInstanceId, generationId: current } = this.#identityOf(name);
    const partitions = [{ partitionIndex: 0, committedOffset: offset, committedMetadata: "" }];
    const response = await this.#connection.response(groupCalls.commit, COMMIT_VERSION, {
      groupId: this.groupId,
      memberId,
      generationIdOrMemberEpoch: generationId ?? current,
      groupInstanceId,
      topics: [{ name: this.topic("orders"), partitions }],
    });
    const codes = response.topics.flatMap((topic) => topic.partitions.map((p) => p.errorCode));
    this.transcript.push(`${name} commits <- ${codes.map(errorName).join()}`);
  }

  override async describe(): Promise<void> {
    const from = this.transcript.length;
    await super.describe();
    const [group = "", ...members] = this.transcript.splice(from);
    this.transcript.push(group, ...members.toSorted());
  }

  /** Appends the group's records to the transcript, and replaces member ids with names. */
  override async records(): Promise<void> {
    for (const batch of await groupRecords(this.#connection, this.groupId)) {
      const lines = batch.map((record) => this.normalize(JSON.stringify(normalizeMembers(record))));
      this.transcript.push(`  batch: ${lines.toSorted().join("\n         ")}`);
    }
    this.transcript.splice(
      0,
      this.transcript.length,
      ...this.transcript.map((line) => this.normalize(line)),
    );
  }

  protected override normalize(text: string): string {
    let normalized = text;
    for (const [name, id] of this.#ids) normalized = normalized.replaceAll(id, name);
    return super.normalize(normalized);
  }

  #identityOf(name: string) {
    return {
      groupId: this.groupId,
      memberId: this.#ids.get(name) ?? name,
      generationId: this.#generations.get(name) ?? -1,
      groupInstanceId: this.#instances.get(name) ?? null,
    };
  }

  /** Parses `orders:0,1`, using the session's prefixed topic name. Returns no topics for "". */
  #parsePartitions(text: string): { topic: string; partitions: number[] }[] {
    if (text === "") return [];
    const [topic = "", partitions = ""] = text.split(":");
    return [{ topic: this.topic(topic), partitions: partitions.split(",").map(Number) }];
  }
}

/** Normalizes the member order and the leader, which are arbitrary after a downgrade to classic. */
function normalizeMembers(record: unknown): unknown {
  const { type, value } = record as { type: string; value: StoredGroup | null };
  if (type !== "GroupMetadata" || value === null || value.members.length < 2) return record;
  const members = value.members.toSorted((a, b) =>
    String(a.groupInstanceId) < String(b.groupInstanceId) ? -1 : 1,
  );
  return { ...(record as object), value: { ...value, leader: "one of them", members } };
}

interface StoredGroup {
  readonly members: readonly { readonly groupInstanceId: string | null }[];
}
