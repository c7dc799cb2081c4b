import type { ConsumerGroupSession } from "./consumer-group-session.ts";

/** A request sequence for a consumer group. It is deterministic except for ids and timestamps. */
export interface GroupScript {
  readonly name: string;
  /** Required broker settings. Scripts with equal settings share a broker. */
  readonly settings: Readonly<Record<string, string>>;
  run(session: ConsumerGroupSession): Promise<void>;
}

/** Computes a new target assignment immediately after every change. */
const immediateAssignment = { "group.consumer.assignment.interval.ms": "0" };
/** Delays new assignments long enough that only an explicit pause outlasts the interval. */
const delayedAssignment = { "group.consumer.assignment.interval.ms": "3000" };
const shortSessions = {
  ...immediateAssignment,
  "group.consumer.min.heartbeat.interval.ms": "100",
  "group.consumer.heartbeat.interval.ms": "500",
  "group.consumer.min.session.timeout.ms": "1000",
  "group.consumer.session.timeout.ms": "5000",
};
const maxTwoMembers = { ...immediateAssignment, "group.consumer.max.size": "2" };

/** Sends enough heartbeats for the members to reconcile to their target assignments. */
const reconcile = async (
  session: ConsumerGroupSession,
  ...names: readonly string[]
): Promise<void> => {
  for (let round = 0; round < 3; round += 1)
    for (const name of names) await session.consumerHeartbeat(name);
};

const oneMember: GroupScript = {
  name: "one-member",
  settings: delayedAssignment,
  async run(session) {
    await session.create("orders", 3);
    await session.join("a", { topics: ["orders"] });
    await session.consumerHeartbeat("a");
    await session.commit("a", { "orders-0": 1, "orders-1": 2, "orders-2": 3 });
    await session.describe();
    await session.describeAndList();
    await session.delete();
    await session.leave("a");
    await session.describe();
    await session.leave("a");
    await session.deleteOffset("orders", 0);
    await session.delete();
    await session.describe();
  },
};

const secondMember: GroupScript = {
  name: "second-member",
  settings: delayedAssignment,
  async run(session) {
    await session.create("orders", 3);
    await session.join("a", { topics: ["orders"] });
    await session.join("b", { topics: ["orders"] });
    await session.consumerHeartbeat("a");
    await session.consumerHeartbeat("b");
    await session.describe();
    await session.elapse(3_100);
    await session.consumerHeartbeat("a");
    await session.describe();
    await session.consumerHeartbeat("b");
    await session.consumerHeartbeat("a");
    await session.consumerHeartbeat("b");
    await session.describe();
    await session.leave("a");
    await session.consumerHeartbeat("b");
    await session.elapse(3_100);
    await reconcile(session, "b");
  },
};

const epochs: GroupScript = {
  name: "epochs",
  settings: immediateAssignment,
  async run(session) {
    await session.create("orders", 4);
    await session.join("a", { topics: ["orders"] });
    await session.consumerHeartbeat("a", { epoch: 99 });
    await session.consumerHeartbeat("a", { epoch: 1 });
    // Simulate a lost response. Member a then sends its previous epoch.
    await session.join("b", { topics: ["orders"] });
    await session.consumerHeartbeat("a", { reports: "nothing" });
    await session.consumerHeartbeat("a");
    await session.consumerHeartbeat("a", { epoch: 2 });
    await session.consumerHeartbeat("a", { epoch: 2, reports: "nothing" });
    await session.commit("a", { "orders-0": 1 });
    await session.commit("a", { "orders-0": 2 }, { epoch: 2 });
    await session.commit("b", { "orders-0": 3 });
    await reconcile(session, "a", "b");
    for (const partition of [0, 1, 2, 3]) {
      await session.commit("a", { [`orders-${partition}`]: 4 }, { epoch: 2 });
      await session.commit("b", { [`orders-${partition}`]: 5 }, { epoch: 2 });
    }
    await session.commit("a", { "orders-0": 6 }, { epoch: 99 });
    await session.commit("a", { "orders-0": 6 }, { version: 8 });
    await session.commit("nobody", { "orders-0": 7 }, { epoch: 3 });
    await session.commit("", { "orders-0": 8 }, { epoch: -1 });
    await session.fetch("a", 3);
    await session.fetch("a", 2);
    await session.fetch("a", 99);
    await session.fetch("nobody", 3);
    await session.fetch(null, -1);
    await session.deleteOffset("orders", 0);
    await session.describe();
  },
};

const invalidRequests: GroupScript = {
  name: "wrong-requests",
  settings: immediateAssignment,
  async run(session) {
    const join = { topicPartitions: [], rebalanceTimeoutMs: 1_000, subscribedTopicNames: ["x"] };
    await session.sendHeartbeat("", join);
    await session.sendHeartbeat("", join, 0);
    await session.sendHeartbeat("a", { ...join, groupId: "" });
    await session.sendHeartbeat("a", { ...join, instanceId: "" });
    await session.sendHeartbeat("a", { ...join, rackId: " " });
    await session.sendHeartbeat("a", { ...join, rebalanceTimeoutMs: -1 });
    await session.sendHeartbeat("a", { ...join, topicPartitions: null });
    await session.sendHeartbeat("a", { ...join, subscribedTopicNames: null });
    await session.sendHeartbeat("a", { ...join, serverAssignor: "mine" });
    await session.sendHeartbeat("a", {
      ...join,
      subscribedTopicNames: null,
      subscribedTopicRegex: "(?=x)",
    });
    await session.sendHeartbeat("a", {
      ...join,
      subscribedTopicNames: null,
      subscribedTopicRegex: "(",
    });
    await session.sendHeartbeat("a", { memberEpoch: -2 });
    await session.sendHeartbeat("a", { memberEpoch: -3 });
    await session.sendHeartbeat("a", { memberEpoch: -1 });
    await session.sendHeartbeat("a", { memberEpoch: 5 });
    await session.sendHeartbeat("a", { memberEpoch: -2, instanceId: "i" });
  },
};

const staticMembers: GroupScript = {
  name: "static-members",
  settings: immediateAssignment,
  async run(session) {
    await session.create("orders", 4);
    await session.join("a1", { topics: ["orders"], instanceId: "a" });
    await session.join("b1", { topics: ["orders"], instanceId: "b" });
    await reconcile(session, "a1", "b1");
    await session.join("a2", { topics: ["orders"], instanceId: "a" });
    await session.leave("a1", -2);
    await session.describe();
    await session.consumerHeartbeat("b1");
    await session.join("a2", { topics: ["orders"], instanceId: "a" });
    await session.consumerHeartbeat("a1");
    await reconcile(session, "a2", "b1");
    await session.sendHeartbeat("a3", { memberEpoch: 3, instanceId: "a" });
    await session.sendHeartbeat("a3", { memberEpoch: 3, instanceId: "z" });
    await session.sendHeartbeat("a3", { memberEpoch: -1, instanceId: "a" });
    await session.sendHeartbeat("a3", { memberEpoch: -2, instanceId: "z" });
    await session.leave("a2", -2);
    await session.join("a3", { topics: ["orders"], instanceId: "a", assignor: "range" });
    await session.leave("b1");
    await reconcile(session, "a3");
    await session.leaveClassic([
      { memberId: "", groupInstanceId: "a" },
      { memberId: "nobody" },
      { memberId: "", groupInstanceId: "z" },
    ]);
    await session.describe();
  },
};

const subscriptions: GroupScript = {
  name: "subscriptions",
  settings: immediateAssignment,
  async run(session) {
    await session.create("orders", 2);
    await session.create("payments", 2);
    await session.join("a", { topics: ["orders", "absent"] });
    await session.join("b", { topics: ["payments", "orders"], assignor: "range" });
    await reconcile(session, "a", "b");
    await session.changeSubscription("a", { topics: ["payments"] });
    await reconcile(session, "a", "b");
    await session.changeSubscription("b", { topics: [] });
    await reconcile(session, "a", "b");
    await session.changeSubscription("b", { topics: ["orders", "orders"], assignor: "uniform" });
    await reconcile(session, "b", "a");
    await session.describe();
    await session.create("absent", 1);
    await session.changeSubscription("a", { topics: ["payments", "absent"] });
    await session.addPartitions("payments", 3);
    await reconcile(session, "a", "b");
    await session.remove("orders");
    await reconcile(session, "a", "b");
    await session.describe();
    await session.join("a", { topics: ["payments"] });
    await reconcile(session, "a", "b");
  },
};

const topicCreatedLater: GroupScript = {
  name: "topic-comes",
  settings: immediateAssignment,
  async run(session) {
    await session.join("a", { topics: ["late"] });
    await session.consumerHeartbeat("a");
    await session.create("late", 2);
    await session.consumerHeartbeat("a");
    await session.addPartitions("late", 3);
    await session.consumerHeartbeat("a");
    await session.remove("late");
    await session.consumerHeartbeat("a");
    await session.consumerHeartbeat("a");
    await session.describe();
  },
};

const patterns: GroupScript = {
  name: "patterns",
  settings: immediateAssignment,
  async run(session) {
    // Use one topic. With several, the assignment would depend on the random topic ids.
    await session.create("orders", 2);
    const pattern = session.topic("ord.*").replaceAll("-", "[-]");
    await session.join("a", { pattern });
    await session.untilPatternsResolved(1);
    await session.consumerHeartbeat("a");
    await session.consumerHeartbeat("a");
    await session.describe();
    await session.join("b", { pattern });
    await reconcile(session, "a", "b");
    await session.changeSubscription("b", { pattern: "", topics: ["orders"] });
    await reconcile(session, "a", "b");
    await session.changeSubscription("b", { pattern: "(" });
    await session.changeSubscription("b", { pattern: `${pattern}s` });
    await session.consumerHeartbeat("b");
    // The coordinator resolves regular expressions at most once every ten seconds.
    await session.elapse(10_000);
    await session.consumerHeartbeat("b");
    await session.untilPatternsResolved(2);
    await reconcile(session, "a", "b");
    await session.create("ordeal", 1);
    await session.elapse(10_500);
    await session.consumerHeartbeat("a");
    await session.untilPatternsResolved(3);
    await reconcile(session, "a", "b");
    await session.leave("b");
    await session.describe();
    await session.leave("a");
  },
};

const memberTimeouts: GroupScript = {
  name: "deaths",
  settings: shortSessions,
  async run(session) {
    // Enough partitions that b must revoke one for c, and so exceeds its rebalance timeout.
    await session.create("orders", 6);
    await session.join("a", { topics: ["orders"] });
    await session.join("b", { topics: ["orders"], rebalanceTimeoutMs: 2_000 });
    await reconcile(session, "a", "b");
    await session.elapse(2_500);
    await session.consumerHeartbeat("a");
    await session.untilMemberCount(1);
    await session.consumerHeartbeat("a");
    await session.consumerHeartbeat("b");
    await session.describe();
    await session.join("b", { topics: ["orders"], rebalanceTimeoutMs: 2_000 });
    await reconcile(session, "a", "b");
    // Member b must revoke a partition, but never acknowledges the revocation.
    await session.join("c", { topics: ["orders"] });
    await reconcile(session, "a", "c");
    await session.consumerHeartbeat("b", { reports: "nothing" });
    await session.consumerHeartbeat("b", { reports: "nothing" });
    await session.untilMemberCount(2);
    await reconcile(session, "a", "c");
    await session.consumerHeartbeat("b");
    await session.describe();
  },
};

const maxGroupSize: GroupScript = {
  name: "sizes",
  settings: maxTwoMembers,
  async run(session) {
    await session.create("orders", 1);
    await session.join("a", { topics: ["orders"] });
    await session.join("b", { topics: ["orders"] });
    await session.join("c", { topics: ["orders"] });
    await session.consumerHeartbeat("a");
    await session.leave("a");
    await session.join("c", { topics: ["orders"] });
  },
};

const otherProtocol: GroupScript = {
  name: "other-protocol",
  settings: immediateAssignment,
  async run(session) {
    await session.create("orders", 1);
    await session.commit("", { "orders-0": 5 }, { epoch: -1 });
    await session.join("a", { topics: ["orders"] });
    await session.leave("a");
    await session.joinClassic();
    await session.describeAndList();
    await session.describe();
    await session.join("a", { topics: ["orders"] });
    await session.fetch(null, -1);
    await session.describe();
  },
};

export const groupScripts: readonly GroupScript[] = [
  oneMember,
  secondMember,
  epochs,
  invalidRequests,
  staticMembers,
  subscriptions,
  topicCreatedLater,
  patterns,
  maxGroupSize,
  otherProtocol,
  memberTimeouts,
];
