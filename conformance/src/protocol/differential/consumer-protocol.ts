import type { SeededRandom } from "@naru/harness/seeded-random";
import { until } from "@naru/harness/waiting";
import { groupCalls } from "@naru/harness/wire/group-calls";
import { untilMetadataApplied } from "@naru/harness/wire/metadata-barrier";
import type { BrokerSide } from "./broker-side.ts";
import { joinRequest, rebalanceClassic } from "./classic-rebalance.ts";
import { createCommonTopic } from "./common-topic.ts";
import { GroupMember, type OwnedTopic } from "./group-member.ts";
import type { BrokerPair } from "./broker-pair.ts";
import type { Scenario } from "./scenario.ts";
import { GROUP_KEY_TYPE, untilCoordinated } from "./transactional-ids.ts";

const STEPS = 50;
const MEMBERS_MAX = 4;
/** A timeout that never expires during a run. */
const LONG_MS = 300_000;
const SETTLED_LIMIT_MS = 5_000;

/**
 * Sends valid and invalid requests to groups of both protocols, which also triggers conversions.
 */
export const consumerProtocol: Scenario = {
  name: "consumer-protocol",
  async run(pair, random, scope) {
    const run = new GroupRun(pair, random, scope.topic);
    try {
      await run.begin();
      for (let step = 0; step < STEPS && !run.isStuck; step += 1) await run.step();
    } finally {
      run.end();
    }
  },
};

class GroupRun {
  readonly #pair: BrokerPair;
  readonly #random: SeededRandom;
  readonly #topics: readonly string[];
  readonly #groups: readonly string[];
  #members: GroupMember[] = [];
  /** Whether a classic member is blocked on other members, which makes results timing-dependent. */
  isStuck = false;

  constructor(pair: BrokerPair, random: SeededRandom, name: string) {
    this.#pair = pair;
    this.#random = random;
    this.#topics = [`${name}-t0`, `${name}-t1`];
    this.#groups = [`${name}-g0`, `${name}-g1`];
  }

  async begin(): Promise<void> {
    for (const [index, name] of this.#topics.entries()) {
      await createCommonTopic(this.#pair, { name, partitions: 3 - index });
    }
    for (const side of this.#pair.sides) {
      for (const groupId of this.#groups) await untilCoordinated(side, GROUP_KEY_TYPE, groupId);
    }
  }

  end(): void {
    for (const member of this.#members) member.close();
  }

  async step(): Promise<void> {
    const random = this.#random;
    const member = this.#members.length === 0 ? undefined : random.pick(this.#members);
    const roll = random.next();
    if (member === undefined || (roll < 0.16 && this.#members.length < MEMBERS_MAX)) {
      await this.#addMember();
    } else if (roll < 0.5) {
      await this.#sendMemberRequest(member);
    } else if (roll < 0.6) {
      await this.#leave(member);
    } else if (roll < 0.76) {
      await this.#commit(member);
    } else if (roll < 0.84) {
      await this.#fetch(member);
    } else if (roll < 0.9) {
      await this.#sendInvalidHeartbeat(member);
    } else if (roll < 0.96) {
      await this.#delete();
    } else {
      await this.#list();
    }
    await this.#compareState();
  }

  /** Adds a new member of either protocol. */
  async #addMember(): Promise<void> {
    const random = this.#random;
    const protocol = random.chance(0.65) ? "consumer" : "classic";
    // Classic members are static, because only instance ids sort the same way on both brokers.
    const isStatic = protocol === "classic" || random.chance(0.3);
    const groupId = random.pick(this.#groups);
    const groupMembers = this.#members.filter((each) => each.groupId === groupId);
    const taken = new Set(groupMembers.map((each) => protocol === "classic" && each.instanceId));
    const free = ["i0", "i1", "i2", "i3", "i4"].filter((each) => !taken.has(each));
    const instanceId = isStatic ? random.pick(free) : null;
    // Tie the member id to the instance id. If a member changed its instance id, Kafka would keep
    // the old one and fail on a later lookup.
    const memberId = `${groupId}-${instanceId ?? "m"}${random.below(3)}`;
    const member = new GroupMember({
      groupId,
      memberId: protocol === "classic" ? "" : memberId,
      instanceId,
      protocol,
    });
    this.#members.push(member);
    if (protocol === "consumer") return this.#join(member);
    await this.#joinClassic(member);
  }

  async #sendMemberRequest(member: GroupMember): Promise<void> {
    if (member.protocol === "classic") return this.#sendClassicRequest(member);
    if (this.#random.chance(0.15)) return this.#join(member);
    await this.#regularHeartbeat(member);
  }

  async #join(member: GroupMember): Promise<void> {
    const optionalFields = this.#optionalFields();
    const subscribedTopicNames = this.#someTopics();
    await this.#heartbeat(member, "join", () => ({
      memberEpoch: 0,
      rebalanceTimeoutMs: LONG_MS,
      subscribedTopicNames,
      topicPartitions: [],
      ...optionalFields,
    }));
  }

  async #regularHeartbeat(member: GroupMember): Promise<void> {
    const random = this.#random;
    const epochDelta = random.pick([0, 0, 0, 0, 0, 0, 0, -1, -1, 1]);
    const kind = random.next();
    const isFull = random.chance(0.1);
    const changes = random.chance(0.15) ? { subscribedTopicNames: this.#someTopics() } : {};
    const optionalFields = random.chance(0.15) ? this.#optionalFields() : {};
    await this.#heartbeat(member, "beat", (side) => {
      const { epoch, owned } = member.state(side);
      return {
        memberEpoch: epoch + epochDelta,
        topicPartitions: kind < 0.7 ? owned : this.#wrongOwnedPartitions(side, kind, owned),
        ...(isFull
          ? { rebalanceTimeoutMs: LONG_MS, subscribedTopicNames: [...this.#topics].toReversed() }
          : {}),
        ...changes,
        ...optionalFields,
      };
    });
  }

  #wrongOwnedPartitions(
    side: BrokerSide,
    kind: number,
    owned: readonly OwnedTopic[],
  ): readonly OwnedTopic[] | null {
    if (kind < 0.8) return null;
    if (kind < 0.88) return [];
    if (kind < 0.94) return [{ topicId: side.topicId(this.#topics[0]!), partitions: [0, 1, 2] }];
    return [...owned, { topicId: side.topicId("nowhere"), partitions: [9] }];
  }

  #someTopics(): string[] {
    return this.#random.sample([...this.#topics, "nowhere"], this.#random.between(1, 2));
  }

  /** Returns random values for the optional heartbeat fields. */
  #optionalFields(): Partial<HeartbeatDraft> {
    const random = this.#random;
    const kind = random.next();
    if (kind < 0.5) return {};
    if (kind < 0.6) return { serverAssignor: random.pick(["range", "range", "uniform", "nope"]) };
    if (kind < 0.7) return { rackId: random.pick(["r1", "", " "]) };
    if (kind < 0.92) {
      const subscribedTopicRegex = random.pick([
        `${this.#topics[0]}`,
        `${this.#topics[0]!.slice(0, -1)}.*`,
        `${this.#topics[0]!.slice(0, -1)}.*`,
        "(",
        "a{1001}",
        "",
        "[z-a]",
      ]);
      return random.chance(0.5)
        ? { subscribedTopicRegex }
        : { subscribedTopicRegex, subscribedTopicNames: null };
    }
    if (kind < 0.96) return { rebalanceTimeoutMs: random.pick([-1, LONG_MS]) };
    // Avoid an empty list, which Kafka treats as the group's common subscription for a new member.
    return { subscribedTopicNames: null };
  }

  async #leave(member: GroupMember): Promise<void> {
    const random = this.#random;
    if (member.protocol === "classic" || random.chance(0.2)) return this.#leaveClassic(member);
    const memberEpoch = random.pick([-1, -1, -1, -2, -2, -3]);
    const sendsInstanceId = random.chance(0.85);
    await this.#heartbeat(member, `leave ${memberEpoch}`, () => ({
      memberEpoch,
      ...(sendsInstanceId ? {} : { instanceId: null }),
    }));
  }

  async #heartbeat(
    member: GroupMember,
    description: string,
    draftOf: (side: BrokerSide) => Partial<HeartbeatDraft>,
  ): Promise<void> {
    const version = this.#random.chance(0.8) ? 1 : 0;
    const { groupId, instanceId } = member;
    const drafts = this.#pair.sides.map((side) => ({
      groupId,
      memberId: member.state(side).memberId,
      instanceId,
      ...draftOf(side),
    }));
    if (version === 0) for (const draft of drafts) delete draft.subscribedTopicRegex;
    this.#pair.step(`${description} of ${member.state(this.#pair.kafka).memberId} ${instanceId}`);
    const responses = await this.#pair.send(groupCalls.heartbeat, version, (side) => {
      return drafts[this.#pair.sides.indexOf(side)]! as HeartbeatDraft;
    });
    for (const [index, side] of this.#pair.sides.entries()) {
      const response = responses[index];
      if (response === undefined || response.errorCode !== 0) continue;
      const state = member.state(side);
      state.epoch = Math.max(response.memberEpoch, 0);
      if (response.memberId !== null) state.memberId = response.memberId;
      if (response.memberEpoch < 0) state.owned = [];
      if (response.assignment !== null) state.owned = response.assignment.topicPartitions;
    }
    if (drafts[0]!.subscribedTopicRegex !== undefined) await this.#untilPatternsResolved(groupId);
  }

  /** Both brokers resolve a pattern after they respond, and then increment the group epoch. */
  async #untilPatternsResolved(groupId: string): Promise<void> {
    // Naru resolves it on its only thread, so it has finished once later writes are applied.
    await untilMetadataApplied(this.#pair.naru.connection);
    const epochOf = async (side: BrokerSide): Promise<number> => {
      const response = await side.connection.response(groupCalls.describeConsumer, 1, {
        groupIds: [groupId],
        includeAuthorizedOperations: false,
      });
      return response.groups[0]!.groupEpoch;
    };
    await until("patterns are looked up", SETTLED_LIMIT_MS, async () => {
      const [naruEpoch, kafkaEpoch] = await Promise.all(this.#pair.sides.map(epochOf));
      return naruEpoch === kafkaEpoch ? true : undefined;
    }).catch(() => undefined);
  }

  async #joinClassic(member: GroupMember): Promise<void> {
    const { groupId } = member;
    this.#pair.step(`classic join of ${member.instanceId}`);
    if ((await this.#groupTypeOf(groupId)) === "consumer") {
      await this.#joinConsumerGroup(member);
      return;
    }
    const members = this.#members.filter(
      (each) => each.groupId === groupId && each.protocol === "classic",
    );
    const { joined, isStuck } = await rebalanceClassic(this.#pair, members, this.#topics);
    this.isStuck ||= isStuck;
    this.#members = this.#members.filter(
      (each) => !members.includes(each) || joined.includes(each),
    );
  }

  /**
   * Returns whether this is a non-empty consumer group. In any other group, JoinGroup may block.
   */
  async #groupTypeOf(groupId: string): Promise<"consumer" | "other"> {
    const { connection } = this.#pair.kafka;
    const response = await connection.response(groupCalls.describeConsumer, 1, {
      groupIds: [groupId],
      includeAuthorizedOperations: false,
    });
    const { errorCode, members } = response.groups[0]!;
    return errorCode === 0 && members.length > 0 ? "consumer" : "other";
  }

  async #joinConsumerGroup(member: GroupMember): Promise<void> {
    const topics = this.#someTopics();
    const responses = await this.#pair.send(groupCalls.join, 9, (side) =>
      joinRequest(member, side, topics),
    );
    for (const [index, side] of this.#pair.sides.entries()) {
      const response = responses[index];
      if (response?.errorCode !== 0) continue;
      Object.assign(member.state(side), {
        memberId: response.memberId,
        epoch: response.generationId,
      });
    }
  }

  async #sendClassicRequest(member: GroupMember): Promise<void> {
    const random = this.#random;
    const epochDelta = random.pick([0, 0, 0, 0, -1, 1]);
    const roll = random.next();
    const { groupId, instanceId: groupInstanceId } = member;
    const identityOn = (side: BrokerSide): ClassicDraft => {
      const { memberId, epoch } = member.state(side);
      return { groupId, groupInstanceId, memberId, generationId: epoch + epochDelta };
    };
    if (roll < 0.4) {
      this.#pair.step(`classic heartbeat of ${groupInstanceId}`);
      await this.#pair.send(groupCalls.classicHeartbeat, 4, identityOn);
      return;
    }
    if (roll < 0.7) return this.#joinClassic(member);
    if ((await this.#groupTypeOf(groupId)) !== "consumer") return;
    const protocolName = random.pick(["range", "range", null, "roundrobin"]);
    const protocolType = random.pick(["consumer", "consumer", null, "connect"]);
    this.#pair.step(`classic sync of ${groupInstanceId}`);
    await this.#pair.send(groupCalls.sync, 5, (side) => {
      return { ...identityOn(side), protocolName, protocolType, assignments: [] };
    });
  }

  async #leaveClassic(member: GroupMember): Promise<void> {
    const random = this.#random;
    const { groupId, instanceId } = member;
    const isByInstance = instanceId !== null && random.chance(0.4);
    const groupInstanceId = random.chance(0.9) ? instanceId : null;
    this.#pair.step(`classic leave of ${instanceId}`);
    await this.#pair.send(groupCalls.leave, 5, (side) => ({
      groupId,
      members: [
        { memberId: isByInstance ? "" : member.state(side).memberId, groupInstanceId },
        ...(isByInstance ? [{ memberId: "nobody", groupInstanceId: null }] : []),
      ],
    }));
    if (member.protocol === "consumer") return;
    member.close();
    this.#members = this.#members.filter((each) => each !== member);
  }

  async #commit(member: GroupMember): Promise<void> {
    const random = this.#random;
    const version = random.between(2, 10);
    const epochDelta = random.pick([0, 0, 0, 0, -1, -1, -2, 1]);
    const isAnonymous = random.chance(0.15);
    const name = random.pick(this.#topics);
    const partitions = random.sample([0, 1, 2], random.between(1, 2)).map((partitionIndex) => ({
      partitionIndex,
      committedOffset: random.below(1_000),
      committedMetadata: random.pick(["", null, "m"]),
    }));
    const isStatic = version >= 7 && random.chance(0.7);
    this.#pair.step(`commit of ${member.state(this.#pair.kafka).memberId} ${member.instanceId}`);
    await this.#pair.send(groupCalls.commit, version, (side) => {
      const { memberId, epoch } = member.state(side);
      const topic = version >= 10 ? { topicId: side.topicId(name) } : { name };
      return {
        groupId: member.groupId,
        memberId: isAnonymous ? "" : memberId,
        generationIdOrMemberEpoch: isAnonymous ? -1 : epoch + epochDelta,
        ...(isStatic ? { groupInstanceId: member.instanceId } : {}),
        topics: [{ ...topic, partitions }],
      };
    });
  }

  async #fetch(member: GroupMember): Promise<void> {
    const random = this.#random;
    const version = random.between(1, 10);
    const epochDelta = random.pick([0, 0, -1, 1]);
    const isMember = version >= 9 && random.chance(0.7);
    const name = random.pick(this.#topics);
    const partitionIndexes = [0, 1, 2];
    const { groupId } = member;
    this.#pair.step(`fetch of ${groupId}`);
    await this.#pair.send(groupCalls.fetchOffsets, version, (side) => {
      if (version < 8) return { groupId, topics: [{ name, partitionIndexes }] };
      const { memberId, epoch } = member.state(side);
      const identity = isMember ? { memberId, memberEpoch: epoch + epochDelta } : {};
      const topic = version >= 10 ? { topicId: side.topicId(name) } : { name };
      return { groups: [{ groupId, ...identity, topics: [{ ...topic, partitionIndexes }] }] };
    });
  }

  /** Sends an invalid heartbeat that no real client would send. */
  async #sendInvalidHeartbeat(member: GroupMember): Promise<void> {
    const random = this.#random;
    const invalidFields: Partial<HeartbeatDraft> = random.pick<Partial<HeartbeatDraft>>([
      { groupId: "" },
      { groupId: " " },
      { memberId: "" },
      { memberId: " " },
      { instanceId: "" },
      { rackId: "" },
      { memberId: "stranger", memberEpoch: 3 },
      { memberId: "stranger", memberEpoch: -1 },
      { memberId: "stranger", memberEpoch: -2, instanceId: "i0" },
      { memberId: "stranger", memberEpoch: 3, instanceId: "i9" },
      { groupId: "no such group", memberEpoch: 3 },
      { groupId: "no such group", memberEpoch: -1 },
      { memberEpoch: 0, rebalanceTimeoutMs: -1, topicPartitions: [] },
      { memberEpoch: 0, rebalanceTimeoutMs: 5, topicPartitions: null },
      { memberEpoch: 0, rebalanceTimeoutMs: 5, topicPartitions: [] },
    ]);
    const version = random.below(2);
    const { groupId, instanceId } = member;
    this.#pair.step(`strange ${JSON.stringify(invalidFields)}`);
    await this.#pair.send(groupCalls.heartbeat, version, (side) => {
      const { memberId, epoch } = member.state(side);
      return { groupId, instanceId, memberId, memberEpoch: epoch, ...invalidFields };
    });
  }

  async #delete(): Promise<void> {
    const random = this.#random;
    const groupId = random.pick(this.#groups);
    this.#pair.step(`delete of ${groupId}`);
    if (random.chance(0.5)) {
      await this.#pair.send(groupCalls.delete, 2, { groupsNames: [groupId, "no such group"] });
      return;
    }
    const topics = this.#topics.map((name) => ({ name, partitions: [{ partitionIndex: 0 }] }));
    await this.#pair.send(groupCalls.deleteOffsets, 0, { groupId, topics });
  }

  /** Compares the ListGroups responses, restricted to the groups of this run. */
  async #list(): Promise<void> {
    const random = this.#random;
    const version = random.between(4, 5);
    const states = ["Stable", "stable", "Empty", "Assigning", "Reconciling", "Dead", "nothing"];
    const statesFilter = random.chance(0.5) ? [] : random.sample(states, random.between(1, 3));
    const types = ["consumer", "Classic", "share", "nothing"];
    const typesFilter = random.chance(0.5) ? [] : random.sample(types, random.between(1, 2));
    this.#pair.step(`list ${[...statesFilter, ...typesFilter].join()}`);
    const results: unknown[] = [];
    for (const side of this.#pair.sides) {
      const response = await side.connection.response(groupCalls.list, version, {
        statesFilter,
        ...(version >= 5 ? { typesFilter } : {}),
      });
      const groups = response.groups.filter(({ groupId }) => this.#groups.includes(groupId));
      results.push(Object.fromEntries(side.flatten({ ...response, groups })));
    }
    this.#pair.compare("ListGroups", results[0], results[1]);
  }

  async #compareState(): Promise<void> {
    const groupIds = [...this.#groups];
    const version = this.#random.below(2);
    await this.#pair.send(groupCalls.describeConsumer, version, {
      groupIds,
      includeAuthorizedOperations: true,
    });
    const groups = [...groupIds, "no such group"];
    await this.#pair.send(groupCalls.describeClassic, this.#random.between(4, 6), { groups });
    for (const groupId of groupIds) {
      await this.#pair.send(groupCalls.fetchOffsets, 9, { groups: [{ groupId, topics: null }] });
    }
  }
}

type HeartbeatDraft = Parameters<typeof groupCalls.heartbeat.encode>[1];

interface ClassicDraft {
  readonly groupId: string;
  readonly groupInstanceId: string | null;
  readonly memberId: string;
  readonly generationId: number;
}
