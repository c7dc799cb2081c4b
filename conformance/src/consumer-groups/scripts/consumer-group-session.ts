import * as timers from "node:timers/promises";
import type { ConsumerGroupHeartbeatRequestDraft as Heartbeat } from "@naru/protocol/messages/consumer-group-heartbeat";
import { until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import type { WireConnection } from "@naru/harness/wire/connection";
import { groupCalls } from "@naru/harness/wire/group-calls";
import { untilMetadataApplied } from "@naru/harness/wire/metadata-barrier";
import { createTopic, errorName } from "@naru/harness/wire/topic";
import { groupRecords } from "./group-records.ts";

const TIMEOUT_MS = 10_000;
const HEARTBEAT_VERSION = 1;
const COMMIT_VERSION = 9;

/** The fields that a member sends in its first heartbeat, and again when they change. */
export interface HeartbeatOptions {
  readonly topics?: readonly string[];
  readonly pattern?: string;
  readonly assignor?: string;
  readonly instanceId?: string;
  readonly rebalanceTimeoutMs?: number;
}

interface Member {
  readonly options: HeartbeatOptions;
  epoch: number;
  owned: readonly { topicId: string; partitions: readonly number[] }[];
}

/**
 * Sends requests to one group's coordinator and records the responses without ids and timestamps.
 */
export class ConsumerGroupSession {
  readonly transcript: string[] = [];
  readonly groupId: string;
  #connection: WireConnection;
  readonly #members = new Map<string, Member>();
  readonly #topicNames = new Map<string, string>();

  constructor(connection: WireConnection, groupId: string) {
    this.#connection = connection;
    this.groupId = groupId;
  }

  /** Prefixes a topic name with the group id, to isolate scripts from each other. */
  topic(name: string): string {
    return `${this.groupId}.${name}`;
  }

  /** Continues the session with another broker that has taken over the data directory. */
  async moveTo(connection: WireConnection): Promise<void> {
    this.#connection = connection;
    await this.#untilCoordinatorReady("NONE");
  }

  async begin(): Promise<void> {
    await this.#untilCoordinatorReady("GROUP_ID_NOT_FOUND");
  }

  async #untilCoordinatorReady(expected: string): Promise<void> {
    await until("the coordinator", TIMEOUT_MS, async () => {
      const found = await this.#connection.response(groupCalls.findCoordinator, 4, {
        keyType: 0,
        coordinatorKeys: [this.groupId],
      });
      return found.coordinators[0]!.errorCode === 0 ? true : undefined;
    });
    await until("the group's shard", TIMEOUT_MS, async () => {
      const response = await this.#connection.response(groupCalls.describeConsumer, 1, {
        groupIds: [this.groupId],
        includeAuthorizedOperations: false,
      });
      return errorName(response.groups[0]!.errorCode) === expected ? true : undefined;
    });
  }

  async create(name: string, partitions: number): Promise<void> {
    await createTopic(this.#connection, this.topic(name), { partitions });
    const metadata = await this.#connection.response(calls.metadata, 12, {
      topics: [{ name: this.topic(name), topicId: "AAAAAAAAAAAAAAAAAAAAAA" }],
    });
    this.#topicNames.set(metadata.topics[0]!.topicId, name);
    await untilMetadataApplied(this.#connection);
  }

  async addPartitions(name: string, count: number): Promise<void> {
    await this.#connection.response(calls.createPartitions, 3, {
      topics: [{ name: this.topic(name), count, assignments: null }],
      timeoutMs: TIMEOUT_MS,
      validateOnly: false,
    });
    await untilMetadataApplied(this.#connection);
  }

  async remove(name: string): Promise<void> {
    await this.#connection.response(calls.deleteTopics, 5, {
      topicNames: [this.topic(name)],
      timeoutMs: TIMEOUT_MS,
    });
    await untilMetadataApplied(this.#connection);
  }

  /** Lets a coordinator interval elapse whose end shows only in the response to a heartbeat. */
  async elapse(ms: number): Promise<void> {
    await timers.setTimeout(ms);
  }

  /** Waits until the coordinator has written `count` batches with a resolved regular expression. */
  async untilPatternsResolved(count: number): Promise<void> {
    await until("the regular expression", TIMEOUT_MS, async () => {
      const batches = await groupRecords(this.#connection, this.groupId);
      const resolved = batches.filter((batch) =>
        batch.some(
          ({ type, value }) => type === "ConsumerGroupRegularExpression" && value !== null,
        ),
      );
      return resolved.length >= count ? true : undefined;
    });
  }

  /** Waits until the group is listed with the given state or type. */
  async untilListedAs(stateOrType: string): Promise<void> {
    await until(`the group to be ${stateOrType}`, TIMEOUT_MS, async () => {
      const { groups } = await this.#connection.response(groupCalls.list, 5, {});
      return groups.find(
        ({ groupId, groupState, groupType }) =>
          groupId === this.groupId && [groupState, groupType].includes(stateOrType),
      );
    });
  }

  /** Waits until timeouts have reduced the consumer group to `count` members. */
  async untilMemberCount(count: number): Promise<void> {
    await until(`${count} members`, TIMEOUT_MS, async () => {
      const { groups } = await this.#connection.response(groupCalls.describeConsumer, 1, {
        groupIds: [this.groupId],
        includeAuthorizedOperations: false,
      });
      return groups[0]!.members.length === count ? true : undefined;
    });
  }

  join(name: string, options: HeartbeatOptions): Promise<void> {
    this.#members.set(name, { options, epoch: 0, owned: [] });
    return this.sendHeartbeat(name, {
      memberEpoch: 0,
      topicPartitions: [],
      ...this.#heartbeatFields(options),
      rebalanceTimeoutMs: options.rebalanceTimeoutMs ?? 30_000,
    });
  }

  /** Sends a regular heartbeat with the member epoch and, by default, the owned partitions. */
  consumerHeartbeat(
    name: string,
    options: { reports?: "owned" | "nothing"; epoch?: number } = {},
  ): Promise<void> {
    const member = this.#members.get(name);
    return this.sendHeartbeat(name, {
      memberEpoch: options.epoch ?? member?.epoch ?? -7,
      instanceId: member?.options.instanceId ?? null,
      topicPartitions: options.reports === "nothing" ? null : (member?.owned ?? []),
    });
  }

  changeSubscription(name: string, options: HeartbeatOptions): Promise<void> {
    const member = this.#members.get(name)!;
    return this.sendHeartbeat(name, {
      memberEpoch: member.epoch,
      topicPartitions: member.owned,
      ...this.#heartbeatFields({ instanceId: member.options.instanceId ?? "", ...options }),
    });
  }

  leave(name: string, epoch = -1): Promise<void> {
    const instanceId = this.#members.get(name)?.options.instanceId ?? null;
    return this.sendHeartbeat(name, { memberEpoch: epoch, instanceId });
  }

  /** Sends an arbitrary, possibly invalid heartbeat, and records the response. */
  async sendHeartbeat(
    name: string,
    draft: Partial<Heartbeat>,
    version = HEARTBEAT_VERSION,
  ): Promise<void> {
    const response = await this.#connection.response(groupCalls.heartbeat, version, {
      groupId: this.groupId,
      memberId: name,
      memberEpoch: 0,
      ...draft,
    });
    const member = this.#members.get(name);
    if (member !== undefined && response.errorCode === 0) {
      member.epoch = response.memberEpoch;
      if (response.assignment !== null) member.owned = response.assignment.topicPartitions;
    }
    const assigned =
      response.assignment === null ? "" : ` ${this.#formatAssignment(response.assignment)}`;
    const message = response.errorMessage === null ? "" : ` ${response.errorMessage}`;
    const epoch = response.errorCode === 0 ? ` epoch ${response.memberEpoch}` : "";
    const interval = ` every ${response.heartbeatIntervalMs}`;
    this.#record(
      `${name} <- ${errorName(response.errorCode)}${message}${epoch}${assigned}${interval}`,
    );
  }

  async commit(
    name: string,
    offsets: Readonly<Record<string, number>>,
    options: { epoch?: number; version?: number } = {},
  ): Promise<void> {
    const topics = Object.entries(offsets).map(([at, committedOffset]) => {
      const [topic = "", index] = at.split("-");
      const partitions = [
        { partitionIndex: Number(index), committedOffset, committedMetadata: "" },
      ];
      return { name: this.topic(topic), partitions };
    });
    const response = await this.#connection.response(
      groupCalls.commit,
      options.version ?? COMMIT_VERSION,
      {
        groupId: this.groupId,
        memberId: name,
        generationIdOrMemberEpoch: options.epoch ?? this.#members.get(name)?.epoch ?? -1,
        groupInstanceId: null,
        topics,
      },
    );
    const codes = response.topics.flatMap(({ partitions }) => partitions.map((p) => p.errorCode));
    this.#record(`${name} commits <- ${codes.map(errorName).join()}`);
  }

  async fetch(name: string | null, epoch: number): Promise<void> {
    const response = await this.#connection.response(groupCalls.fetchOffsets, 9, {
      groups: [{ groupId: this.groupId, memberId: name, memberEpoch: epoch, topics: null }],
      requireStable: false,
    });
    const { errorCode, topics } = response.groups[0]!;
    const offsets = topics.flatMap((topic) =>
      topic.partitions.map((p) => `${topic.name}-${p.partitionIndex}:${p.committedOffset}`),
    );
    this.#record(`${name} fetches <- ${errorName(errorCode)} ${offsets.toSorted().join()}`);
  }

  async describe(): Promise<void> {
    const response = await this.#connection.response(groupCalls.describeConsumer, 1, {
      groupIds: [this.groupId],
      includeAuthorizedOperations: true,
    });
    for (const group of response.groups) {
      const { members, errorCode, ...state } = group;
      this.#record(`${errorName(errorCode)} ${JSON.stringify(state)}`);
      for (const member of members.toSorted((a, b) => (a.memberId < b.memberId ? -1 : 1))) {
        const { assignment, targetAssignment, subscribedTopicNames, ...rest } = member;
        const fields = { ...rest, subscribedTopicNames: subscribedTopicNames.toSorted() };
        const assigned = this.#formatAssignment(assignment);
        this.#record(
          `  ${JSON.stringify(fields)} has ${assigned} of ${this.#formatAssignment(targetAssignment)}`,
        );
      }
    }
  }

  /** Records how DescribeGroups and ListGroups report the group. */
  async describeAndList(): Promise<void> {
    for (const version of [5, 6]) {
      const groups = [this.groupId];
      const response = await this.#connection.response(groupCalls.describeClassic, version, {
        groups,
        includeAuthorizedOperations: false,
      });
      this.#record(`described as classic, version ${version}: ${JSON.stringify(response.groups)}`);
    }
    const filters = { statesFilter: [], typesFilter: ["Consumer"] };
    const { groups } = await this.#connection.response(groupCalls.list, 5, filters);
    const listed = groups.filter(({ groupId }) => groupId === this.groupId);
    this.#record(`listed as consumer: ${JSON.stringify(listed)}`);
  }

  async deleteOffset(topic: string, partitionIndex: number): Promise<void> {
    const topics = [{ name: this.topic(topic), partitions: [{ partitionIndex }] }];
    const draft = { groupId: this.groupId, topics };
    const response = await this.#connection.response(groupCalls.deleteOffsets, 0, draft);
    const code = response.topics[0]?.partitions[0]?.errorCode ?? response.errorCode;
    this.#record(`offset of ${topic}-${partitionIndex} deleted <- ${errorName(code)}`);
  }

  async delete(): Promise<void> {
    const groupsNames = [this.groupId];
    const response = await this.#connection.response(groupCalls.delete, 2, { groupsNames });
    this.#record(`deleted <- ${response.results.map((r) => errorName(r.errorCode)).join()}`);
  }

  /** Sends the first JoinGroup request of a classic member, which has no member id. */
  async joinClassic(): Promise<void> {
    const response = await this.#connection.response(groupCalls.join, 9, {
      groupId: this.groupId,
      sessionTimeoutMs: 10_000,
      rebalanceTimeoutMs: 10_000,
      memberId: "",
      protocolType: "consumer",
      protocols: [{ name: "range", metadata: new Uint8Array(0) }],
    });
    this.#record(`classic member <- ${errorName(response.errorCode)}`);
  }

  async leaveClassic(
    members: readonly { memberId: string; groupInstanceId?: string }[],
  ): Promise<void> {
    const draft = { groupId: this.groupId, members };
    const response = await this.#connection.response(groupCalls.leave, 5, draft);
    const codes = response.members.map(({ errorCode }) => errorName(errorCode));
    this.#record(`taken out <- ${errorName(response.errorCode)} ${codes.join()}`);
  }

  /** Appends the group's `__consumer_offsets` records to the transcript, batch by batch. */
  async records(): Promise<void> {
    const batches = await groupRecords(this.#connection, this.groupId);
    for (const batch of batches) {
      // The order of the members' records within a batch is unspecified.
      const lines = batch.map((record) => this.normalize(JSON.stringify(this.#sorted(record))));
      this.transcript.push(`  batch: ${lines.toSorted().join("\n         ")}`);
    }
  }

  #heartbeatFields(options: HeartbeatOptions): Partial<Heartbeat> {
    const { topics, pattern, instanceId } = options;
    return {
      subscribedTopicNames: topics?.map((name) => this.topic(name)) ?? null,
      subscribedTopicRegex: pattern ?? null,
      serverAssignor: options.assignor ?? null,
      instanceId: instanceId === undefined || instanceId === "" ? null : instanceId,
    };
  }

  #formatAssignment({
    topicPartitions,
  }: {
    readonly topicPartitions: readonly { topicId: string; partitions: readonly number[] }[];
  }): string {
    const all = topicPartitions.flatMap(({ topicId, partitions }) =>
      partitions.map((partition) => `${this.#topicNames.get(topicId) ?? topicId}-${partition}`),
    );
    return `[${all.toSorted().join(" ")}]`;
  }

  /** Recursively sorts topics by name, because Kafka's order is unspecified. */
  #sorted(value: unknown): unknown {
    if (Array.isArray(value)) {
      const name = (item: unknown): string =>
        this.#topicNames.get((item as { topicId?: string } | null)?.topicId ?? "") ?? "";
      return value
        .map((item) => this.#sorted(item))
        .toSorted((a, b) => (name(a) < name(b) ? -1 : name(a) > name(b) ? 1 : 0));
    }
    if (typeof value !== "object" || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, field]) => [key, this.#sorted(field)]),
    );
  }

  #record(line: string): void {
    this.transcript.push(this.normalize(line));
  }

  /** Replaces ids and addresses with stable placeholders. */
  protected normalize(text: string): string {
    let normalized = text;
    for (const [id, name] of this.#topicNames) normalized = normalized.replaceAll(id, name);
    // Any remaining 22-character id is a member id that the broker generated.
    return normalized.replaceAll("/127.0.0.1", "/host").replaceAll(/"[\w-]{22}"/g, '"some id"');
  }
}
