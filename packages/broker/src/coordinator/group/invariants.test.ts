import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { groupRecord } from "./classic/classic-group-record.ts";
import { ClassicGroup } from "./classic/classic-group.ts";
import { groupEpochRecord } from "./consumer/consumer-group-records.ts";
import { GroupRig } from "./group.fixture.ts";
import type { GroupRecord } from "./group-step.ts";

/** Writes a record as a handler would. The rig throws any error that the shard logs. */
function write(rig: GroupRig, record: GroupRecord): void {
  rig.submit<string>(
    ({ step }, to) => {
      step.write(record);
      step.reply(to, "written");
    },
    { errorResponse: (error) => error, done: () => {} },
  );
}

function classicRecord(change: (group: ClassicGroup) => void): GroupRecord {
  const group = new ClassicGroup("g");
  change(group);
  return groupRecord(group, 0);
}

// Goal: a bug in a handler does not corrupt the log. Method: write invalid records directly.
describe("an operation that breaks an invariant of a group fails", () => {
  test("when a generation would decrease", () => {
    const rig = new GroupRig();
    write(
      rig,
      classicRecord((group) => (group.generationId = 5)),
    );
    write(
      rig,
      classicRecord((group) => (group.generationId = 5)),
    );
    const before = rig.log.batches.length;
    assert.throws(
      () =>
        write(
          rig,
          classicRecord((group) => (group.generationId = 4)),
        ),
      /generation 4 follows 5/,
    );
    assert.equal(rig.log.batches.length, before);
  });

  test("when the leader is not a member", () => {
    const rig = new GroupRig();
    const record = classicRecord((group) => {
      group.protocolType = "consumer";
      group.add({
        memberId: "a",
        groupInstanceId: null,
        clientId: "a",
        clientHost: "/127.0.0.1",
        rebalanceTimeoutMs: 1_000,
        sessionTimeoutMs: 1_000,
        protocols: [],
        assignment: new Uint8Array(0),
        isNew: false,
        awaitingJoin: undefined,
        awaitingSync: undefined,
      });
      group.leaderId = "b";
    });
    assert.throws(() => write(rig, record), /leader b is not a member/);
  });

  test("when a group epoch would decrease", () => {
    const rig = new GroupRig();
    write(rig, groupEpochRecord("g", 5, 0n));
    assert.throws(() => write(rig, groupEpochRecord("g", 4, 0n)), /group epoch 4 follows 5/);
  });
});
