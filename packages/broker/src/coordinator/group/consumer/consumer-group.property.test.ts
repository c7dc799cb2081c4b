import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import type { ConsumerGroupHeartbeatResponseDraft } from "@naru/protocol/messages/consumer-group-heartbeat";
import * as fc from "fast-check";
import { GroupRig, errorOf } from "../group.fixture.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import type { ConsumerMember } from "./consumer-member.ts";
import { ConsumerClient, GROUP, type Reported, type MemberSettings } from "./consumer.fixture.ts";
import { markMetadataStale } from "./group-epoch.ts";

const names = ["a", "b", "c", "d"] as const;
const topics = ["orders", "paid", "ordeal"] as const;
/** Enough rounds to outlast any session and for every member to reconcile. */
const SETTLING_ROUNDS = 12;
type Name = (typeof names)[number];

const settings: readonly MemberSettings[] = [
  { topics: ["orders"] },
  { topics: ["orders", "paid"] },
  { topics: ["paid"], assignor: "range" },
  { topics: ["orders"], assignor: "range" },
  { topics: [] },
  { pattern: "ord.*" },
  { pattern: "ord.*", topics: ["paid"] },
];

type MemberAction =
  | "join"
  | "beat"
  | "unheard"
  | "unheard-silent"
  | "silent"
  | "full"
  | "change"
  | "leave"
  | "rest"
  | "commit";

type Action =
  | { readonly kind: MemberAction; readonly name: Name; readonly wish: number }
  | { readonly kind: "topic"; readonly topic: (typeof topics)[number]; readonly count: number }
  | { readonly kind: "advance"; readonly ms: number }
  | { readonly kind: "restart" };

const actions: fc.Arbitrary<Action> = fc.oneof(
  {
    weight: 16,
    arbitrary: fc.record({
      kind: fc.constantFrom<MemberAction>(
        "join",
        "join",
        "beat",
        "beat",
        "beat",
        "beat",
        "beat",
        "beat",
        "unheard",
        "unheard",
        "unheard",
        "unheard-silent",
        "unheard-silent",
        "silent",
        "full",
        "change",
        "leave",
        "rest",
        "commit",
        "commit",
      ),
      name: fc.constantFrom(...names),
      wish: fc.nat({ max: settings.length - 1 }),
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constant("topic" as const),
      topic: fc.constantFrom(...topics),
      count: fc.constantFrom(0, 1, 3, 4),
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant("advance" as const),
      ms: fc.constantFrom(1, 1_000, 11_000, 31_000, 45_000),
    }),
  },
  { weight: 1, arbitrary: fc.constant({ kind: "restart" as const }) },
);

/**
 * Drives well-behaved clients with arbitrary timing, and checks the invariants after each action.
 */
class World {
  readonly rig = new GroupRig({ offsetsRetentionCheckIntervalMs: 1_000_000_000 });
  readonly #clients = new Map<Name, ConsumerClient>();
  #incarnationCount = 0;
  #epoch = 0;
  #assignmentEpoch = 0;
  #offset = 0;

  constructor() {
    this.rig.topics.create("orders", 3);
  }

  async act(action: Action): Promise<void> {
    switch (action.kind) {
      case "advance":
        await this.rig.clock.advance(action.ms);
        break;
      case "restart":
        this.rig.restart();
        break;
      case "topic":
        this.#change(action.topic, action.count);
        break;
      default:
        this.#member(action.kind, action.name, settings[action.wish]!);
    }
    this.#check();
  }

  /** Sends heartbeats from live clients until dead members have expired and the group is stable. */
  async settle(): Promise<void> {
    if (this.#clients.size === 0) this.#join("a", { topics: ["orders"] });
    for (let round = 0; round < SETTLING_ROUNDS; round += 1) {
      await this.rig.clock.advance(11_000);
      for (const [name, client] of this.#clients)
        client.full((response) => this.#onResponse(name, response));
      this.#check();
    }
    const group = this.#group();
    if (group === undefined || group.members.size === 0) return;
    assert.equal(group.state, "Stable");
    const assignedPartitions = [...group.members.values()].flatMap(({ assigned }) =>
      [...assigned].flatMap(([id, partitions]) => [...partitions.keys()].map((p) => `${id}-${p}`)),
    );
    const read = [...group.subscribedTopics].flatMap((name) => {
      const topic = this.rig.topics.byName(name);
      const indexes = Array.from({ length: topic?.partitionCount ?? 0 }, (_, index) => index);
      return indexes.map((index) => `${topic!.id}-${index}`);
    });
    assert.deepEqual(assignedPartitions.toSorted(), read.toSorted());
  }

  #change(topic: string, count: number): void {
    const partitions = this.rig.topics.byName(topic)?.partitionCount ?? 0;
    if (count === 0) this.rig.topics.delete(topic);
    else if (partitions === 0) this.rig.topics.create(topic, count);
    else if (partitions < count) this.rig.topics.grow(topic, count);
    markMetadataStale(this.rig.state, new Set([topic]));
  }

  #member(kind: MemberAction, name: Name, wish: MemberSettings): void {
    const client = this.#clients.get(name);
    if (kind === "join" || client === undefined) return this.#join(name, wish);
    switch (kind) {
      case "leave":
        return this.#leave(name, -1);
      case "rest":
        return this.#leave(name, -2);
      case "commit":
        return this.#commit(client, this.#offset % 3);
      case "change":
        return client.change(wish, (response) => this.#onResponse(name, response));
      case "beat":
        return this.#beat(name, client);
      default:
        return this.#unusualBeat(kind, name, client);
    }
  }

  /** Sends an unusual heartbeat: with a lost response, without owned partitions, or a full one. */
  #unusualBeat(
    kind: "unheard" | "unheard-silent" | "silent" | "full",
    name: Name,
    client: ConsumerClient,
  ): void {
    const onResponse = (response: ConsumerGroupHeartbeatResponseDraft): void =>
      this.#onResponse(name, response);
    switch (kind) {
      case "unheard":
        return client.beatWithLostResponse(() => {});
      case "unheard-silent":
        return client.beatWithLostResponse(() => {}, { says: "nothing" });
      case "silent":
        return client.beat(onResponse, { says: "nothing" });
      case "full":
        return client.full(onResponse);
    }
  }

  #leave(name: Name, epoch: -1 | -2): void {
    const client = this.#clients.get(name);
    if (client === undefined || (epoch === -2 && client.settings.instanceId === null)) return;
    client.leave(epoch, () => {});
    this.#clients.delete(name);
  }

  /** Joins as a new process with a new member id. c and d are static members. */
  #join(name: Name, wish: MemberSettings): void {
    this.#incarnationCount += 1;
    const instanceId = name === "c" || name === "d" ? name : null;
    const member = { ...wish, instanceId, rebalanceMs: 30_000 };
    const client = new ConsumerClient(this.rig, `${name}${this.#incarnationCount}`, member);
    this.#clients.set(name, client);
    client.join((response) => this.#onResponse(name, response));
  }

  /** Sends a heartbeat and asserts that only the current or previous member epoch is accepted. */
  #beat(name: Name, client: ConsumerClient): void {
    const member = this.#group()?.members.get(client.memberId);
    const { epoch } = client;
    client.beat((response) => {
      const isKnown = epoch === member?.memberEpoch || epoch === member?.previousMemberEpoch;
      assert.ok(isKnown || response.errorCode !== 0, "a member that is behind is fenced");
      this.#onResponse(name, response);
    });
  }

  #onResponse(name: Name, { errorCode }: ConsumerGroupHeartbeatResponseDraft): void {
    // The member is fenced or unknown, or its instance id is taken. It must rejoin.
    if (errorCode !== 0) this.#clients.delete(name);
  }

  /** Commits an offset for a partition that the member may or may not own. */
  #commit(client: ConsumerClient, partition: number): void {
    const topic = "orders";
    const topicId = this.rig.topics.byName(topic)?.id;
    if (topicId === undefined) return;
    const member = this.#group()?.members.get(client.memberId);
    const isAllowed = mayCommit(member, { topicId, partition, epoch: client.epoch });
    this.#offset += 1;
    const offset = this.#offset;
    client.commit({ topic, topicId, partition, offset }, (response) => {
      const wasTaken = errorOf(response.topics[0]!.partitions[0]!) === "NONE";
      assert.equal(wasTaken, isAllowed, "only valid commits are accepted");
      const stored = this.rig.state.offsets.find(GROUP, topic, partition)?.offset;
      assert.equal(stored === offset, wasTaken);
    });
  }

  #group(): ConsumerGroup | undefined {
    const group = this.rig.state.groups.get(GROUP);
    return group?.type === "consumer" ? group : undefined;
  }

  #check(): void {
    this.rig.checkReplay();
    const group = this.#group();
    if (group === undefined) return;
    assert.ok(group.groupEpoch >= this.#epoch, "group epochs never decrease");
    assert.ok(group.assignmentEpoch >= this.#assignmentEpoch, "assignment epochs never decrease");
    assert.ok(group.assignmentEpoch <= group.groupEpoch);
    this.#epoch = group.groupEpoch;
    this.#assignmentEpoch = group.assignmentEpoch;
    checkOwners(group);
    this.#checkClients(group);
    for (const memberId of group.staticMembers.values()) assert.ok(group.members.has(memberId));
    for (const memberId of group.targets.keys()) assert.ok(group.members.has(memberId));
    for (const pattern of group.resolvedPatterns.keys()) assert.ok(group.patterns.of(pattern) > 0);
  }

  /** Asserts that no two clients in the group believe that they own the same partition. */
  #checkClients({ members }: ConsumerGroup): void {
    const believed = new Map<string, string>();
    for (const { memberId, owned } of this.#clients.values()) {
      if (!members.has(memberId)) continue;
      for (const partition of named(owned)) {
        const other = believed.get(partition);
        assert.equal(other, undefined, `two clients believe they own ${partition}`);
        believed.set(partition, memberId);
      }
    }
  }
}

/** A member may commit at its current epoch, or at an older one if it owned the partition then. */
function mayCommit(
  member: ConsumerMember | undefined,
  at: { topicId: string; partition: number; epoch: number },
): boolean {
  if (member === undefined || at.epoch > member.memberEpoch) return false;
  if (at.epoch === member.memberEpoch) return true;
  const { assigned, pendingRevocation } = member;
  const since = [assigned, pendingRevocation]
    .map((held) => held.get(at.topicId)?.get(at.partition))
    .find((epoch) => epoch !== undefined);
  return since !== undefined && at.epoch >= since;
}

/** No partition is held by two members, and targets do not overlap. */
function checkOwners({ members, targets, assignmentEpoch }: ConsumerGroup): void {
  const owners = new Map<string, string>();
  for (const { memberId, memberEpoch, assigned, pendingRevocation } of members.values()) {
    assert.ok(memberEpoch <= assignmentEpoch, "a member is not ahead of the assignment");
    for (const held of [assigned, pendingRevocation]) {
      for (const [topicId, partitions] of held) {
        for (const [partition, epoch] of partitions) {
          const key = `${topicId}-${partition}`;
          assert.equal(owners.get(key), undefined, `${key} has two owners`);
          owners.set(key, memberId);
          assert.ok(epoch <= assignmentEpoch, "a partition's epoch is not in the future");
        }
      }
    }
  }
  const wanted = new Set<string>();
  for (const target of targets.values()) {
    for (const [topicId, partitions] of target) {
      for (const partition of partitions) {
        assert.ok(!wanted.has(`${topicId}-${partition}`), "targets do not overlap");
        wanted.add(`${topicId}-${partition}`);
      }
    }
  }
}

function named(owned: Reported): string[] {
  return owned.flatMap(({ topicId, partitions }) => partitions.map((p) => `${topicId}-${p}`));
}

/** Initial actions that leave two reconciled members, as a useful starting state. */
const begun: readonly Action[] = [
  { kind: "join", name: "a", wish: 0 },
  { kind: "join", name: "b", wish: 0 },
  { kind: "advance", ms: 1_000 },
  { kind: "beat", name: "a", wish: 0 },
  { kind: "beat", name: "a", wish: 0 },
  { kind: "beat", name: "b", wish: 0 },
];

// Goal: the invariants of a consumer group hold for any interleaving of member actions.
// Method: four clients, two of them static, perform random actions. The run also includes pauses,
// lost responses, topic creation, expansion and deletion, and coordinator restarts. After each
// action, the state is compared with a replay of the log.
test("no partition has two owners, epochs never decrease, and stale commits are rejected", async () => {
  await fc.assert(
    fc.property(fc.array(actions, { minLength: 20, maxLength: 120, size: "max" }), async (list) => {
      const world = new World();
      for (const action of [...begun, ...list]) await world.act(action);
    }),
    { numRuns: bySize({ small: 10, medium: 50 }) },
  );
});

// Goal: a group converges.
// Method: after a random history, the remaining members only send heartbeats. Each must reach its
// target, and every subscribed partition must be assigned.
test("members reach their target assignment after a few heartbeats", async () => {
  await fc.assert(
    fc.property(fc.array(actions, { minLength: 20, maxLength: 60, size: "max" }), async (list) => {
      const world = new World();
      for (const action of list) await world.act(action);
      await world.settle();
    }),
    { numRuns: bySize({ small: 10, medium: 50 }) },
  );
});
