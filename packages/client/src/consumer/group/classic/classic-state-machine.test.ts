import assert from "node:assert/strict";
import { test } from "node:test";
import type { TopicPartition } from "../../topic-partition.ts";
import { ClassicStateMachine } from "./classic-state-machine.ts";

function partitions(text: string): TopicPartition[] {
  if (text === "") return [];
  return text.split(" ").map((name) => {
    const [topic = "", partition] = name.split("-");
    return { topic, partition: Number(partition) };
  });
}

/** Drives the state machine of one member. */
class MemberDriver {
  readonly rules: ClassicStateMachine;
  #generationId = 0;

  constructor(options: { readonly isCooperative?: boolean } = {}) {
    this.rules = new ClassicStateMachine({ groupId: "g", isCooperative: false, ...options });
    this.rules.subscribe(["t"]);
    this.rules.start();
  }

  /** Runs all steps that need no coordinator, and returns their descriptions. */
  steps(): string {
    const taken: string[] = [];
    for (;;) {
      const step = this.rules.next();
      if (!("partitions" in step)) return [...taken, step.kind].join(", ");
      const names = step.partitions.map(({ topic, partition }) => `${topic}-${partition}`);
      taken.push([step.kind, ...names].join(" "));
      this.rules.onStepDone(step);
    }
  }

  join(assignment: string): string {
    this.#generationId += 1;
    this.rules.onJoinSent();
    this.rules.onJoined({ memberId: "m", generationId: this.#generationId });
    assert.equal(this.steps(), "sync");
    this.rules.onSynced(partitions(assignment));
    return this.steps();
  }
}

test("with the eager protocol, all partitions are revoked before the member rejoins", () => {
  const driver = new MemberDriver();
  assert.equal(driver.steps(), "join");
  assert.equal(driver.join("t-0 t-1"), "assign t-0 t-1, wait");
  driver.rules.onHeartbeatError("REBALANCE_IN_PROGRESS", 1);
  assert.equal(driver.steps(), "revoke t-0 t-1, join");
  assert.equal(driver.join("t-1"), "assign t-1, wait");
});

test("with the cooperative protocol, only moving partitions are revoked, and then the member rejoins", () => {
  const driver = new MemberDriver({ isCooperative: true });
  driver.join("t-0 t-1 t-2");
  driver.rules.onHeartbeatError("REBALANCE_IN_PROGRESS", 1);
  assert.equal(driver.steps(), "join");
  assert.equal(driver.join("t-0 t-1"), "revoke t-2, assign, join");
  assert.equal(driver.join("t-0 t-1"), "assign, wait");
});

test("a cooperative member revokes unsubscribed topics before it rejoins", () => {
  const driver = new MemberDriver({ isCooperative: true });
  driver.rules.subscribe(["t", "u"]);
  driver.join("t-0 u-0");
  driver.rules.subscribe(["u"]);
  assert.equal(driver.steps(), "revoke t-0, join");
});

test("partitions are lost after UNKNOWN_MEMBER_ID or ILLEGAL_GENERATION", () => {
  for (const error of ["UNKNOWN_MEMBER_ID", "ILLEGAL_GENERATION"] as const) {
    const driver = new MemberDriver();
    driver.join("t-0");
    driver.rules.onHeartbeatError(error, 1);
    assert.equal(driver.steps(), "lose t-0, join");
    assert.equal(driver.rules.memberId, error === "UNKNOWN_MEMBER_ID" ? "" : "m");
    assert.equal(driver.rules.generationId, -1);
  }
});

test("heartbeat and commit errors from an earlier generation are ignored", () => {
  const driver = new MemberDriver();
  driver.join("t-0");
  driver.rules.rejoin("a test");
  driver.steps();
  driver.join("t-0");
  driver.rules.onHeartbeatError("ILLEGAL_GENERATION", 1);
  driver.rules.onCommitError("UNKNOWN_MEMBER_ID", 1);
  assert.equal(driver.steps(), "wait");
});

test("after MEMBER_ID_REQUIRED, the member rejoins with the assigned id", () => {
  const driver = new MemberDriver();
  driver.rules.onJoinSent();
  driver.rules.onJoinError("MEMBER_ID_REQUIRED", "m-1");
  assert.equal(driver.steps(), "join");
  assert.equal(driver.rules.memberId, "m-1");
});

test("a cooperative member keeps its partitions when SyncGroup returns REBALANCE_IN_PROGRESS", () => {
  const driver = new MemberDriver({ isCooperative: true });
  driver.join("t-0");
  driver.rules.rejoin("a test");
  driver.rules.onJoinSent();
  driver.rules.onJoined({ memberId: "m", generationId: 2 });
  driver.rules.onSyncError("REBALANCE_IN_PROGRESS");
  assert.equal(driver.steps(), "join");
  assert.deepEqual(driver.rules.owned, partitions("t-0"));
  assert.equal(driver.rules.lastAssignment.generationId, 1);
});

test("a fatal error loses the partitions and ends the membership", () => {
  const driver = new MemberDriver();
  driver.join("t-0");
  driver.rules.onHeartbeatError("FENCED_INSTANCE_ID", 1);
  assert.equal(driver.steps(), "lose t-0, fail");
  driver.rules.reset();
  assert.equal(driver.steps(), "wait");
  driver.rules.start();
  assert.equal(driver.steps(), "join");
});

test("a static member that is fenced before its first assignment rejoins once, then fails", () => {
  const driver = new MemberDriver();
  for (const next of ["join", "fail"]) {
    driver.rules.onJoinSent();
    driver.rules.onJoined({ memberId: "m", generationId: 1 });
    driver.rules.onSyncError("FENCED_INSTANCE_ID");
    assert.equal(driver.steps(), next);
    if (next === "join") assert.equal(driver.rules.memberId, "");
  }
});

test("a leaving member revokes its partitions, even during a rebalance", () => {
  const driver = new MemberDriver({ isCooperative: true });
  driver.join("t-0");
  driver.rules.rejoin("a test");
  driver.rules.onJoinSent();
  driver.rules.leave();
  assert.equal(driver.steps(), "revoke t-0, leave");
});
