import type { MixedProtocolSession } from "./mixed-protocol-session.ts";

/** A request sequence for a group with members of both protocols. */
export interface MixedScript {
  readonly name: string;
  readonly settings: Readonly<Record<string, string>>;
  run(session: MixedProtocolSession): Promise<void>;
}

const immediateAssignment = {
  "group.consumer.assignment.interval.ms": "0",
  "group.initial.rebalance.delay.ms": "0",
};
const policy = (value: string): Record<string, string> => ({
  ...immediateAssignment,
  "group.consumer.migration.policy": value,
});

/** Creates a classic group whose only member owns all partitions. */
async function createClassicGroup(session: MixedProtocolSession): Promise<void> {
  await session.create("orders", 3);
  await session.joinClassicAs("a");
  await session.sync("a", { a: "orders:0,1,2" });
}

const upgradeAndDowngrade: MixedScript = {
  name: "up-and-down",
  settings: immediateAssignment,
  async run(session) {
    await createClassicGroup(session);
    await session.commitAs("a", 5);
    await session.join("x", { topics: ["orders"] });
    await session.commitAs("a", 6);
    await session.commitAs("a", 7, 9);
    await session.describe();
    await session.describeAndList();
    await session.heartbeat("a");
    await session.heartbeat("a", 7);
    await session.sync("a");
    await session.consumerHeartbeat("x");
    await session.joinClassicAs("a", { owned: "orders:0,1,2" });
    await session.sync("a", {}, "roundrobin");
    await session.sync("a");
    await session.heartbeat("a");
    await session.joinClassicAs("a", { owned: "orders:0,1" });
    await session.sync("a");
    await session.heartbeat("a");
    await session.consumerHeartbeat("x");
    await session.describe();
    await session.leave("x");
    await session.describe();
    await session.heartbeat("a");
    await session.joinClassicAs("a", { owned: "orders:0,1" });
    await session.sync("a", { a: "orders:0,1,2" });
    await session.heartbeat("a");
    await session.join("y", { topics: ["orders"] });
    await session.leaveAs("a");
    await session.consumerHeartbeat("y");
    await session.leave("y");
    await session.describe();
  },
};

const secondClassic: MixedScript = {
  name: "second-classic",
  settings: immediateAssignment,
  async run(session) {
    await session.create("orders", 3);
    await session.join("x", { topics: ["orders"] });
    await session.joinClassicAs("a", { protocols: ["range", "cooperative-sticky"] });
    await session.joinClassicAs("b", { protocols: ["roundrobin"] });
    await session.joinClassicAs("b", { protocols: ["cooperative-sticky"], version: 3 });
    await session.sync("a");
    await session.consumerHeartbeat("x");
    await session.consumerHeartbeat("x");
    await session.heartbeat("a");
    await session.joinClassicAs("a", { protocols: ["range", "cooperative-sticky"] });
    await session.sync("a");
    await session.heartbeat("b");
    await session.joinClassicAs("b", { protocols: ["cooperative-sticky"] });
    await session.sync("b", {}, "cooperative-sticky");
    await session.heartbeat("nobody");
    await session.leaveAs("nobody");
    await session.leaveAs("b");
    // The new owner of b's partitions would be random, so leave only one member.
    await session.leaveAs("a");
    await session.consumerHeartbeat("x");
    await session.describe();
    await session.leave("x");
  },
};

const whileRebalancing: MixedScript = {
  name: "while-rebalancing",
  settings: immediateAssignment,
  async run(session) {
    // With more partitions, their distribution between the two new members would be random.
    await session.create("orders", 1);
    await session.joinClassicAs("a");
    await session.sync("a", { a: "orders:0" });
    const waiting = session.joinClassicAs("b", { isBlocking: true });
    await session.untilListedAs("PreparingRebalance");
    await session.heartbeat("a");
    await session.join("x", { topics: ["orders"] });
    await waiting;
    // The two responses arrive on different connections, in either order.
    session.transcript.push(...session.transcript.splice(-2).toSorted());
    await session.joinClassicAs("a", { owned: "orders:0" });
    await session.sync("a");
    await session.joinClassicAs("b");
    await session.sync("b");
    await session.consumerHeartbeat("x");
    await session.describe();
  },
};

const staticMembers: MixedScript = {
  name: "static-conversion",
  settings: immediateAssignment,
  async run(session) {
    await session.create("orders", 2);
    await session.join("x", { topics: ["orders"], instanceId: "i" });
    await session.joinClassicAs("a", { instanceId: "j" });
    await session.consumerHeartbeat("x");
    await session.consumerHeartbeat("x");
    await session.heartbeat("a");
    await session.joinClassicAs("a", { instanceId: "j" });
    await session.sync("a");
    await session.describe();
    // Replace the last consumer-protocol member with a classic member of the same instance id.
    await session.joinClassicAs("y", { instanceId: "i" });
    await session.describe();
    await session.heartbeat("a");
    await session.heartbeat("y");
    // Replace both classic members with consumer-protocol members, one at a time.
    await session.join("z", { topics: ["orders"], instanceId: "i" });
    await session.describe();
    await session.heartbeat("y");
    await session.join("w", { topics: ["orders"], instanceId: "j" });
    await session.describe();
  },
};

const rebalanceTimeouts: MixedScript = {
  name: "staying-away",
  settings: immediateAssignment,
  async run(session) {
    await session.create("orders", 2);
    await session.join("x", { topics: ["orders"] });
    await session.joinClassicAs("a", { rebalanceTimeoutMs: 1_000 });
    await session.untilMemberCount(1);
    await session.heartbeat("a");
    await session.joinClassicAs("b", { rebalanceTimeoutMs: 3_000 });
    await session.sync("b");
    await session.join("y", { topics: ["orders"] });
    await session.heartbeat("b");
    await session.elapse(2_000);
    await session.heartbeat("b");
    // Past the first deadline, but before the one that the second heartbeat would have set.
    await session.elapse(2_000);
    await session.heartbeat("b");
    await session.describe();
  },
};

const sessionTimeouts: MixedScript = {
  name: "sessions",
  settings: {
    ...immediateAssignment,
    "group.min.session.timeout.ms": "500",
    "group.consumer.min.heartbeat.interval.ms": "100",
    "group.consumer.heartbeat.interval.ms": "500",
    "group.consumer.min.session.timeout.ms": "1000",
    "group.consumer.session.timeout.ms": "4000",
  },
  async run(session) {
    await session.create("orders", 2);
    await session.join("x", { topics: ["orders"] });
    await session.joinClassicAs("a", { sessionTimeoutMs: 1_500 });
    await session.sync("a");
    await session.untilMemberCount(1);
    await session.heartbeat("a");
    await session.consumerHeartbeat("x");
    await session.joinClassicAs("b", { sessionTimeoutMs: 6_000 });
    await session.sync("b");
    // The last consumer-protocol member expires, which downgrades the group to classic.
    await session.untilListedAs("classic");
    await session.heartbeat("b");
    await session.joinClassicAs("b", { sessionTimeoutMs: 6_000 });
    await session.sync("b", { b: "orders:0,1" });
    await session.describe();
    await session.describeAndList();
  },
};

const unconvertible: MixedScript = {
  name: "unconvertible",
  settings: immediateAssignment,
  async run(session) {
    await session.create("orders", 3);
    await session.joinClassicAs("a");
    await session.sync("a", { a: "orders:0,1,2+mine" });
    await session.join("x", { topics: ["orders"] });
    await session.heartbeat("a");
    await session.describe();
  },
};

function migrationPolicyScript(value: string): MixedScript {
  return {
    name: `policy-${value}`,
    settings: policy(value),
    async run(session) {
      await createClassicGroup(session);
      await session.join("x", { topics: ["orders"] });
      await session.leaveAs("a");
      await session.join("x", { topics: ["orders"] });
      await session.joinClassicAs("b");
      await session.sync("b");
      await session.leave("x");
      await session.heartbeat("b");
      await session.describe();
    },
  };
}

/** A script whose second half runs on another broker, with the same data directory. */
export const brokerHandover = {
  name: "two-lives",
  settings: immediateAssignment,
  async before(session: MixedProtocolSession): Promise<void> {
    await createClassicGroup(session);
    await session.join("x", { topics: ["orders"] });
    await session.heartbeat("a");
    await session.joinClassicAs("a", { owned: "orders:0,1,2" });
    await session.sync("a");
    await session.describe();
  },
  async after(session: MixedProtocolSession): Promise<void> {
    await session.describe();
    await session.heartbeat("a");
    await session.consumerHeartbeat("x");
    await session.joinClassicAs("a", { owned: "orders:0,1" });
    await session.sync("a");
    await session.commitAs("a", 3);
    await session.consumerHeartbeat("x");
    await session.describe();
    await session.leave("x");
    await session.joinClassicAs("a", { owned: "orders:0,1" });
    await session.sync("a", { a: "orders:0,1,2" });
  },
} as const;

export const mixedScripts: readonly MixedScript[] = [
  upgradeAndDowngrade,
  secondClassic,
  whileRebalancing,
  staticMembers,
  rebalanceTimeouts,
  sessionTimeouts,
  unconvertible,
  migrationPolicyScript("disabled"),
  migrationPolicyScript("upgrade"),
  migrationPolicyScript("DOWNGRADE"),
];
