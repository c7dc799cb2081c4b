import assert from "node:assert/strict";
import { test } from "node:test";
import { assignorNamed } from "./assignors.ts";
import type { GroupAssignment, GroupToAssign, SubscribedMember } from "./partition-assignor.ts";

/** Parses topics as "t:3 u:3" and members as "a:tu b:t", or with racks "t:x,y,xy" and "a:t@x". */
function group(topics: string, members: string, owned: GroupAssignment = new Map()): GroupToAssign {
  return {
    topics: new Map(
      topics.split(" ").map((text) => {
        const [topic = "", partitions = ""] = text.split(":");
        const racks = /^\d+$/.test(partitions)
          ? Array.from({ length: Number(partitions) }, () => "")
          : partitions.split(",");
        return [topic, racks.map((each) => new Set(each))];
      }),
    ),
    members: members.split(" ").map((text): SubscribedMember => {
      const [, memberId = "", reads = "", rackId] = /^(\w+):(\w+)(?:@(\w))?$/.exec(text)!;
      return {
        memberId,
        groupInstanceId: null,
        rackId: rackId ?? null,
        topics: reads.split(""),
        ownedPartitions: owned.get(memberId) ?? [],
        generationId: owned.has(memberId) ? 1 : -1,
        userData: null,
      };
    }),
  };
}

function assign(name: string, input: GroupToAssign): string {
  const assigned = assignorNamed(name)!.assign(input);
  return input.members
    .map(({ memberId }) => `${memberId}: ${textOf(assigned, memberId)}`)
    .join("; ");
}

function textOf(assigned: GroupAssignment, memberId: string): string {
  const names = (assigned.get(memberId) ?? []).map(({ topic, partition }) => topic + partition);
  return names.toSorted().join(" ");
}

test("range gives the first members one extra partition of each topic", () => {
  assert.equal(assign("range", group("t:3 u:3", "b:tu a:tu")), "b: t2 u2; a: t0 t1 u0 u1");
  assert.equal(assign("range", group("t:3", "a:t b:u c:t")), "a: t0 t1; b: ; c: t2");
});

test("range prefers same-rack partitions and keeps co-partitioned topics together", () => {
  assert.equal(assign("range", group("t:y,x", "a:t@x b:t@y")), "a: t1; b: t0");
  const joined = group("t:y,x,z u:y,x,z", "a:tu@x b:tu@y c:tu@z");
  assert.equal(assign("range", joined), "a: t1 u1; b: t0 u0; c: t2 u2");
});

test("roundrobin continues its rotation across topics", () => {
  assert.equal(assign("roundrobin", group("t:3 u:3", "a:tu b:tu")), "a: t0 t2 u1; b: t1 u0 u2");
  assert.equal(assign("roundrobin", group("t:1 u:2", "a:tu b:u")), "a: t0 u1; b: u0");
});

test("cooperative-sticky does not reassign a partition until its owner has revoked it", () => {
  const first = assignorNamed("cooperative-sticky")!.assign(group("t:4", "a:t"));
  const second = group("t:4", "a:t b:t", first);
  assert.equal(assign("cooperative-sticky", second), "a: t0 t1; b: ");
  const revoked = new Map([["a", first.get("a")!.slice(0, 2)]]);
  const third = group("t:4", "a:t b:t", revoked);
  assert.equal(assign("cooperative-sticky", third), "a: t0 t1; b: t2 t3");
});

test("members with different subscriptions get partition counts that are as even as possible", () => {
  assert.equal(
    assign("cooperative-sticky", group("t:2 u:4", "a:tu b:u")),
    "a: t0 t1 u2; b: u0 u1 u3",
  );
});

test("an assignor is found by its name or its Java class name", () => {
  const { name } = assignorNamed("org.apache.kafka.clients.consumer.StickyAssignor")!;
  assert.equal(name, "sticky");
  assert.equal(assignorNamed("CooperativeStickyAssignor")?.name, "cooperative-sticky");
  assert.equal(assignorNamed("StreamsPartitionAssignor"), undefined);
});

test("range and roundrobin order static members before dynamic members", () => {
  const { topics, members } = group("t:3", "a:t b:t");
  const mixed = { topics, members: [members[0]!, { ...members[1]!, groupInstanceId: "z" }] };
  const reversed = { topics, members: mixed.members.toReversed() };
  assert.equal(assign("range", mixed), "a: t2; b: t0 t1");
  assert.equal(assign("roundrobin", reversed), "b: t0 t2; a: t1");
});

/** Returns the group with each member's claim in its user data, as the sticky assignor sends it. */
function withClaims(input: GroupToAssign, claims: Record<string, string>): GroupToAssign {
  const members = input.members.map((member) => {
    const [names = "", generation = "-1"] = claims[member.memberId]?.split("@") ?? [];
    const partitions = Array.from(names.matchAll(/(\w)(\d)/g), ([, topic, index]) => ({
      topic: topic!,
      partition: Number(index),
    }));
    const claim = { partitions, generationId: Number(generation) };
    return { ...member, userData: assignorNamed("sticky")!.userData!(claim) };
  });
  return { ...input, members };
}

for (const [behaviour, topics, members, claims, expected] of [
  ["keeps owned partitions", "t:4", "a:t b:t", { a: "t1 t3@1", b: "t2@1" }, "a: t1 t3; b: t0 t2"],
  ["trusts the newer claim", "t:2", "a:t b:t", { a: "t0@1", b: "t0@2" }, "a: t1; b: t0"],
  [
    "trusts the newer claim of the first member",
    "t:2",
    "a:t b:t",
    { a: "t1@2", b: "t1@1" },
    "a: t1; b: t0",
  ],
  [
    "trusts neither of two equal claims",
    "t:2",
    "a:t b:t",
    { a: "t0@1", b: "t0@1" },
    "a: t0; b: t1",
  ],
  ["ignores a claim on a deleted partition", "t:2", "a:t b:t", { a: "t1 t5@1" }, "a: t1; b: t0"],
  ["prefers a member's rack", "t:y,x,y,x,x", "a:t@x b:t@y", {}, "a: t1 t3 t4; b: t0 t2"],
  ["first assigns the partitions in the fewest racks", "t:xy,x", "a:t@x b:t@y", {}, "a: t1; b: t0"],
  ["balances before it prefers a rack", "t:x,x,x,y", "a:t@x b:t@y", {}, "a: t0 t1; b: t2 t3"],
  [
    "moves partitions to their rack",
    "t:y,x",
    "a:t@x b:t@y",
    { a: "t0@1", b: "t1@1" },
    "a: t1; b: t0",
  ],
  [
    "prefers racks with different subscriptions",
    "t:x,y u:x",
    "a:tu@x b:t@y",
    {},
    "a: t0 u0; b: t1",
  ],
  [
    "revokes the partitions of an unsubscribed topic",
    "t:1 u:1",
    "a:u b:t",
    { a: "t0 u0@1" },
    "a: u0; b: t0",
  ],
  [
    "moves a partition to a new member with another subscription",
    "t:2 u:2",
    "a:tu b:u",
    { a: "t0 t1 u0 u1@1" },
    "a: t0 t1; b: u0 u1",
  ],
  [
    "returns a partition to its previous owner",
    "t:3 u:1",
    "a:t b:t c:tu",
    { b: "t0@1", c: "t0 t1 t2 u0@2" },
    "a: t1; b: t0; c: t2 u0",
  ],
  [
    "undoes a move instead of swapping partitions",
    "t:3 u:3",
    "a:tu b:tu c:u d:u",
    { a: "t1 t2 u0 u1 u2@1" },
    "a: t2 u2; b: t0 t1; c: u0; d: u1",
  ],
] as const) {
  test(`sticky ${behaviour}`, () => {
    assert.equal(assign("sticky", withClaims(group(topics, members), claims)), expected);
  });
}

test("sticky reads Java's user data, with or without a generation, and ignores invalid bytes", () => {
  const ownsT1 = "00000001" + "000174" + "00000001" + "00000001";
  const { topics, members } = group("t:2", "a:t b:t");
  const assignWith = (hex: string): string => {
    const first = { ...members[0]!, userData: Buffer.from(hex, "hex") };
    return assign("sticky", { topics, members: [first, members[1]!] });
  };

  const claim = { partitions: [{ topic: "t", partition: 1 }], generationId: 7 };
  const userData = assignorNamed("sticky")!.userData!(claim)!;
  assert.equal(Buffer.from(userData).toString("hex"), `${ownsT1}00000007`);
  assert.equal(assignWith(`${ownsT1}00000007`), "a: t1; b: t0");
  assert.equal(assignWith(ownsT1), "a: t1; b: t0");
  assert.equal(assignWith(`${ownsT1}00`), "a: t0; b: t1");
});
