import type { MixedProtocolSession } from "./mixed-protocol-session.ts";

/** A request sequence for a group with members of both protocols. */
export interface MixedScript {
  readonly name: string;
  readonly settings: Readonly<Record<string, string>>;
  run(talk: MixedProtocolSession): Promise<void>;
}

const atOnce = {
  "group.consumer.assignment.interval.ms": "0",
  "group.initial.rebalance.delay.ms": "0",
};
const policy = (value: string): Record<string, string> => ({
  ...atOnce,
  "group.consumer.migration.policy": value,
});

/** Creates a classic group whose only member owns all partitions. */
async function classicGroup(talk: MixedProtocolSession): Promise<void> {
  await talk.create("orders", 3);
  await talk.joinClassicAs("a");
  await talk.sync("a", { a: "orders:0,1,2" });
}

const upAndDown: MixedScript = {
  name: "up-and-down",
  settings: atOnce,
  async run(talk) {
    await classicGroup(talk);
    await talk.commitAs("a", 5);
    await talk.join("x", { topics: ["orders"] });
    await talk.commitAs("a", 6);
    await talk.commitAs("a", 7, 9);
    await talk.describe();
    await talk.lookAround();
    await talk.heartbeat("a");
    await talk.heartbeat("a", 7);
    await talk.sync("a");
    await talk.beat("x");
    await talk.joinClassicAs("a", { owned: "orders:0,1,2" });
    await talk.sync("a", {}, "roundrobin");
    await talk.sync("a");
    await talk.heartbeat("a");
    await talk.joinClassicAs("a", { owned: "orders:0,1" });
    await talk.sync("a");
    await talk.heartbeat("a");
    await talk.beat("x");
    await talk.describe();
    await talk.leave("x");
    await talk.describe();
    await talk.heartbeat("a");
    await talk.joinClassicAs("a", { owned: "orders:0,1" });
    await talk.sync("a", { a: "orders:0,1,2" });
    await talk.heartbeat("a");
    await talk.join("y", { topics: ["orders"] });
    await talk.leaveAs("a");
    await talk.beat("y");
    await talk.leave("y");
    await talk.describe();
  },
};

const secondClassic: MixedScript = {
  name: "second-classic",
  settings: atOnce,
  async run(talk) {
    await talk.create("orders", 3);
    await talk.join("x", { topics: ["orders"] });
    await talk.joinClassicAs("a", { protocols: ["range", "cooperative-sticky"] });
    await talk.joinClassicAs("b", { protocols: ["roundrobin"] });
    await talk.joinClassicAs("b", { protocols: ["cooperative-sticky"], version: 3 });
    await talk.sync("a");
    await talk.beat("x");
    await talk.beat("x");
    await talk.heartbeat("a");
    await talk.joinClassicAs("a", { protocols: ["range", "cooperative-sticky"] });
    await talk.sync("a");
    await talk.heartbeat("b");
    await talk.joinClassicAs("b", { protocols: ["cooperative-sticky"] });
    await talk.sync("b", {}, "cooperative-sticky");
    await talk.heartbeat("nobody");
    await talk.leaveAs("nobody");
    await talk.leaveAs("b");
    // The new owner of b's partitions would be random, so leave only one member.
    await talk.leaveAs("a");
    await talk.beat("x");
    await talk.describe();
    await talk.leave("x");
  },
};

const whileRebalancing: MixedScript = {
  name: "while-rebalancing",
  settings: atOnce,
  async run(talk) {
    // With more partitions, their distribution between the two new members would be random.
    await talk.create("orders", 1);
    await talk.joinClassicAs("a");
    await talk.sync("a", { a: "orders:0" });
    const waiting = talk.joinClassicAs("b", { waits: true });
    await talk.untilListedAs("PreparingRebalance");
    await talk.heartbeat("a");
    await talk.join("x", { topics: ["orders"] });
    await waiting;
    // The two responses arrive on different connections, in either order.
    talk.heard.push(...talk.heard.splice(-2).toSorted());
    await talk.joinClassicAs("a", { owned: "orders:0" });
    await talk.sync("a");
    await talk.joinClassicAs("b");
    await talk.sync("b");
    await talk.beat("x");
    await talk.describe();
  },
};

const staticMembers: MixedScript = {
  name: "static-conversion",
  settings: atOnce,
  async run(talk) {
    await talk.create("orders", 2);
    await talk.join("x", { topics: ["orders"], instanceId: "i" });
    await talk.joinClassicAs("a", { instanceId: "j" });
    await talk.beat("x");
    await talk.beat("x");
    await talk.heartbeat("a");
    await talk.joinClassicAs("a", { instanceId: "j" });
    await talk.sync("a");
    await talk.describe();
    // Replace the last consumer-protocol member with a classic member of the same instance id.
    await talk.joinClassicAs("y", { instanceId: "i" });
    await talk.describe();
    await talk.heartbeat("a");
    await talk.heartbeat("y");
    // Replace both classic members with consumer-protocol members, one at a time.
    await talk.join("z", { topics: ["orders"], instanceId: "i" });
    await talk.describe();
    await talk.heartbeat("y");
    await talk.join("w", { topics: ["orders"], instanceId: "j" });
    await talk.describe();
  },
};

const stayingAway: MixedScript = {
  name: "staying-away",
  settings: atOnce,
  async run(talk) {
    await talk.create("orders", 2);
    await talk.join("x", { topics: ["orders"] });
    await talk.joinClassicAs("a", { rebalanceTimeoutMs: 1_000 });
    await talk.untilMemberCount(1);
    await talk.heartbeat("a");
    await talk.joinClassicAs("b", { rebalanceTimeoutMs: 3_000 });
    await talk.sync("b");
    await talk.join("y", { topics: ["orders"] });
    await talk.heartbeat("b");
    await talk.pause(2_000);
    await talk.heartbeat("b");
    // Past the first deadline, but before the one that the second heartbeat would have set.
    await talk.pause(2_000);
    await talk.heartbeat("b");
    await talk.describe();
  },
};

const sessions: MixedScript = {
  name: "sessions",
  settings: {
    ...atOnce,
    "group.min.session.timeout.ms": "500",
    "group.consumer.min.heartbeat.interval.ms": "100",
    "group.consumer.heartbeat.interval.ms": "500",
    "group.consumer.min.session.timeout.ms": "1000",
    "group.consumer.session.timeout.ms": "4000",
  },
  async run(talk) {
    await talk.create("orders", 2);
    await talk.join("x", { topics: ["orders"] });
    await talk.joinClassicAs("a", { sessionTimeoutMs: 1_500 });
    await talk.sync("a");
    await talk.untilMemberCount(1);
    await talk.heartbeat("a");
    await talk.beat("x");
    await talk.joinClassicAs("b", { sessionTimeoutMs: 6_000 });
    await talk.sync("b");
    // The last consumer-protocol member expires, which downgrades the group to classic.
    await talk.untilListedAs("classic");
    await talk.heartbeat("b");
    await talk.joinClassicAs("b", { sessionTimeoutMs: 6_000 });
    await talk.sync("b", { b: "orders:0,1" });
    await talk.describe();
    await talk.lookAround();
  },
};

const unconvertible: MixedScript = {
  name: "unconvertible",
  settings: atOnce,
  async run(talk) {
    await talk.create("orders", 3);
    await talk.joinClassicAs("a");
    await talk.sync("a", { a: "orders:0,1,2+mine" });
    await talk.join("x", { topics: ["orders"] });
    await talk.heartbeat("a");
    await talk.describe();
  },
};

function forbidden(value: string): MixedScript {
  return {
    name: `policy-${value}`,
    settings: policy(value),
    async run(talk) {
      await classicGroup(talk);
      await talk.join("x", { topics: ["orders"] });
      await talk.leaveAs("a");
      await talk.join("x", { topics: ["orders"] });
      await talk.joinClassicAs("b");
      await talk.sync("b");
      await talk.leave("x");
      await talk.heartbeat("b");
      await talk.describe();
    },
  };
}

/** A script whose second half runs on another broker, with the same data directory. */
export const twoLives = {
  name: "two-lives",
  settings: atOnce,
  async before(talk: MixedProtocolSession): Promise<void> {
    await classicGroup(talk);
    await talk.join("x", { topics: ["orders"] });
    await talk.heartbeat("a");
    await talk.joinClassicAs("a", { owned: "orders:0,1,2" });
    await talk.sync("a");
    await talk.describe();
  },
  async after(talk: MixedProtocolSession): Promise<void> {
    await talk.describe();
    await talk.heartbeat("a");
    await talk.beat("x");
    await talk.joinClassicAs("a", { owned: "orders:0,1" });
    await talk.sync("a");
    await talk.commitAs("a", 3);
    await talk.beat("x");
    await talk.describe();
    await talk.leave("x");
    await talk.joinClassicAs("a", { owned: "orders:0,1" });
    await talk.sync("a", { a: "orders:0,1,2" });
  },
} as const;

export const mixedScripts: readonly MixedScript[] = [
  upAndDown,
  secondClassic,
  whileRebalancing,
  staticMembers,
  stayingAway,
  sessions,
  unconvertible,
  forbidden("disabled"),
  forbidden("upgrade"),
  forbidden("DOWNGRADE"),
];
