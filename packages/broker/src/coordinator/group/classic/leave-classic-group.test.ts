import assert from "node:assert/strict";
import { test } from "node:test";
import type { LeaveGroupResponseDraft } from "@naru/protocol/messages/leave-group";
import { GroupRig } from "../group.fixture.ts";
import { leaveClassicGroup } from "./leave-classic-group.ts";

test("the logged reason of a rebalance counts only the members that have left", async () => {
  const rig = new GroupRig();
  for (const client of ["a", "b"])
    rig.join(client, { groupId: "g", memberId: "", instanceId: client }, () => {});
  await rig.clock.advance(10_000);
  const leavers = ["a", "unknown"].map((groupInstanceId) => ({ memberId: "", groupInstanceId }));
  rig.submit<LeaveGroupResponseDraft>(
    (context, to) => leaveClassicGroup(context, rig.classicGroup("g")!, leavers, to),
    { errorResponse: (error) => assert.fail(error), done() {} },
  );
  assert.match(rig.infos.at(-1)!, /1 members have left/);
});
