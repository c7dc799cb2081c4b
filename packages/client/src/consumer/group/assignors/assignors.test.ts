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
