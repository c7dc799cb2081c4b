import assert from "node:assert/strict";
import { describe, test } from "node:test";
import type { LeaveGroupResponseDraft } from "@naru/protocol/messages/leave-group";
import { GroupRig, errorOf } from "../group.fixture.ts";
import { leaveGroup } from "../requests/leave-group.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import { ConsumerClient, GROUP } from "./consumer.fixture.ts";

function groupOf(rig: GroupRig): ConsumerGroup {
  const group = rig.state.groups.get(GROUP);
  assert.ok(group?.type === "consumer");
  return group;
}

describe("members of a consumer group", () => {
  test("are indexed only by their latest instance id", () => {
    const rig = new GroupRig();
    new ConsumerClient(rig, "m", { topics: [], instanceId: "i1" }).join(() => {});
    new ConsumerClient(rig, "m", { topics: [], instanceId: "i2" }).join(() => {});
    assert.deepEqual([...groupOf(rig).staticMembers], [["i2", "m"]]);
    rig.checkReplay();
  });

  test("cannot force a topic search on every heartbeat by changing their pattern", async () => {
    const rig = new GroupRig();
    rig.topics.create("orders", 1);
    const client = new ConsumerClient(rig, "m", { pattern: "o.*" });
    client.join(() => {});
    await rig.clock.advance(0);
    const resolved = (): string[] => [...groupOf(rig).resolvedPatterns.keys()];
    assert.deepEqual(resolved(), ["o.*"]);
    client.change({ pattern: "p.*" }, () => {});
    await rig.clock.advance(0);
    assert.deepEqual(resolved(), []);
    client.beat(() => {});
    await rig.clock.advance(0);
    assert.deepEqual(resolved(), ["p.*"]);
  });

  test("each get UNKNOWN_MEMBER_ID when leaving a group that does not exist", () => {
    const rig = new GroupRig();
    const leavers = [
      { memberId: "a", groupInstanceId: null },
      { memberId: "", groupInstanceId: "i" },
    ];
    const responses: LeaveGroupResponseDraft[] = [];
    rig.submit<LeaveGroupResponseDraft>(
      (context, to) => leaveGroup(context, { groupId: GROUP, leavers, to }),
      { errorResponse: () => ({ errorCode: -1 }), done: (response) => responses.push(response) },
    );
    assert.equal(responses[0]?.errorCode, 0);
    const errors = responses[0]?.members?.map(({ errorCode }) => errorOf({ errorCode }));
    assert.deepEqual(errors, ["UNKNOWN_MEMBER_ID", "UNKNOWN_MEMBER_ID"]);
  });
});
