import assert from "node:assert/strict";
import { test } from "node:test";
import { ConsumerStateMachine } from "./consumer-state-machine.ts";

/** Drives the state machine of one member. A topic's id is its name in upper case. */
class MemberDriver {
  readonly known = new Set(["T", "U"]);
  nowMs = 0;
  readonly rules = new ConsumerStateMachine({
    groupId: "g",
    memberId: "m",
    instanceId: null,
    rackId: null,
    rebalanceTimeoutMs: 300_000,
    serverAssignor: null,
    nameOf: (topicId) => (this.known.has(topicId) ? topicId.toLowerCase() : undefined),
  });

  constructor() {
    this.rules.subscribe({ names: ["t"], pattern: null });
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

  /**
   * Exchanges a heartbeat, with an assignment such as "T:0,1 U:0". Returns the request's fields.
   */
  beat(memberEpoch: number, assignment?: string): object {
    const { request, snapshot } = this.rules.heartbeat();
    const parts = assignment?.split(" ").filter((text) => text !== "");
    const topics = parts?.map((text) => {
      const [topicId = "", partitions = ""] = text.split(":");
      return { topicId, partitions: partitions.split(",").map(Number) };
    });
    const response = { throttleTimeMs: 0, errorCode: 0, errorMessage: null, memberId: "m" };
    this.rules.onResponse(
      {
        ...response,
        memberEpoch,
        heartbeatIntervalMs: 5_000,
        assignment: topics === undefined ? null : { topicPartitions: topics },
      },
      snapshot,
      this.nowMs,
    );
    this.nowMs += 5_000;
    const { groupId, memberId, instanceId, ...fields } = request;
    assert.deepEqual(
      { groupId, memberId, instanceId },
      { groupId: "g", memberId: "m", instanceId: null },
    );
    return fields;
  }
}

const joining = {
  memberEpoch: 0,
  rackId: null,
  rebalanceTimeoutMs: 300_000,
  serverAssignor: null,
  subscribedTopicNames: ["t"],
  subscribedTopicRegex: null,
  topicPartitions: [],
};

test("the first heartbeat has all fields, and later ones only the changed fields", () => {
  const driver = new MemberDriver();
  assert.deepEqual(driver.beat(1, "T:0,1"), joining);
  assert.equal(driver.steps(), "assign t-0 t-1, wait");
  assert.ok(driver.rules.hasPendingChanges);
  const owned = [{ topicId: "T", partitions: [0, 1] }];
  assert.deepEqual(driver.beat(1), { memberEpoch: 1, topicPartitions: owned });
  assert.ok(!driver.rules.hasPendingChanges);
  assert.deepEqual(driver.beat(1), { memberEpoch: 1 });
});

test("a new member delays reporting an empty assignment, in case its partitions arrive soon", () => {
  // The coordinator may not know a newly created topic yet.
  const driver = new MemberDriver();
  driver.beat(1, "");
  assert.equal(driver.steps(), "wait");
  assert.ok(driver.rules.isAwaitingAssignment);
  driver.beat(2, "T:0");
  assert.equal(driver.steps(), "assign t-0, wait");
  const surplus = new MemberDriver();
  surplus.beat(1, "");
  surplus.nowMs = 10;
  surplus.beat(1);
  assert.equal(surplus.steps(), "wait");
  surplus.beat(1);
  assert.equal(surplus.steps(), "assign, wait");
  assert.ok(!surplus.rules.isAwaitingAssignment);
});

test("a revocation is acknowledged only after it has completed", () => {
  const driver = new MemberDriver();
  driver.beat(1, "T:0,1");
  driver.steps();
  driver.beat(1);
  driver.beat(1, "T:0");
  const revoke = driver.rules.next();
  assert.equal(revoke.kind, "revoke");
  assert.ok(!driver.rules.hasPendingChanges);
  assert.deepEqual(driver.beat(1), { memberEpoch: 1 });
  assert.equal(driver.steps(), "revoke t-1, assign, wait");
  const owned = [{ topicId: "T", partitions: [0] }];
  assert.deepEqual(driver.beat(2), { memberEpoch: 1, topicPartitions: owned });
});

test("a fenced member sends no heartbeat until its lost partitions are handled, then rejoins", () => {
  for (const error of ["FENCED_MEMBER_EPOCH", "UNKNOWN_MEMBER_ID", "GROUP_ID_NOT_FOUND"] as const) {
    const driver = new MemberDriver();
    driver.beat(1, "T:0");
    driver.steps();
    driver.rules.onHeartbeatError(error, 1);
    assert.ok(!driver.rules.needsHeartbeats);
    assert.equal(driver.steps(), "lose t-0, wait");
    assert.deepEqual(driver.beat(3), joining);
  }
});

test("a member that is fenced during a callback loses all partitions before it rejoins", () => {
  for (const [assignment, lost] of [
    ["T:0", "lose t-0, wait"],
    ["T:0,1,2", "lose t-0 t-1 t-2, wait"],
  ] as const) {
    const driver = new MemberDriver();
    driver.beat(1, "T:0,1");
    driver.steps();
    driver.beat(1, assignment);
    const step = driver.rules.next();
    assert.ok("partitions" in step);
    driver.rules.onHeartbeatError("FENCED_MEMBER_EPOCH", 1);
    driver.rules.onStepDone(step);
    assert.ok(!driver.rules.needsHeartbeats);
    assert.equal(driver.steps(), lost);
    assert.deepEqual(driver.beat(3), joining);
  }
});

test("after a heartbeat without a response, all fields are sent again", () => {
  const driver = new MemberDriver();
  driver.beat(1, "T:0");
  driver.steps();
  driver.rules.onNoResponse();
  const topicPartitions = [{ topicId: "T", partitions: [0] }];
  assert.deepEqual(driver.beat(1), { ...joining, memberEpoch: 1, topicPartitions });
});

test("a subscription change is followed by an assign step, even if the assignment is unchanged", () => {
  const driver = new MemberDriver();
  driver.beat(1, "T:0");
  driver.steps();
  assert.ok(!driver.rules.subscribe({ names: ["t"], pattern: null }));
  driver.beat(1);
  assert.equal(driver.steps(), "wait");
  assert.ok(driver.rules.subscribe({ names: ["t", "u"], pattern: null }));
  // The coordinator delays the assignment.
  driver.beat(1);
  assert.equal(driver.steps(), "wait");
  driver.beat(2, "T:0 U:0");
  assert.equal(driver.steps(), "assign u-0, wait");
  assert.ok(driver.rules.subscribe({ names: ["t"], pattern: null }));
  assert.ok(driver.rules.subscribe({ names: ["t", "u"], pattern: null }));
  driver.beat(2);
  driver.beat(2);
  assert.equal(driver.steps(), "assign, wait");
});

test("a topic with an unknown id is assigned once its name is resolved", () => {
  const driver = new MemberDriver();
  driver.beat(1, "T:0 V:0");
  assert.equal(driver.steps(), "assign t-0, wait");
  assert.ok(driver.rules.hasUnresolvedTopics);
  driver.known.add("V");
  assert.equal(driver.steps(), "assign v-0, wait");
  const other = new MemberDriver();
  other.beat(1, "V:0");
  assert.equal(other.steps(), "wait");
});

test("switching from a pattern to topic names sends an empty regex to clear the pattern", () => {
  const driver = new MemberDriver();
  driver.rules.subscribe({ names: [], pattern: "t.*" });
  driver.beat(1);
  driver.rules.subscribe({ names: ["u"], pattern: null });
  const subscription = { subscribedTopicNames: ["u"], subscribedTopicRegex: "" };
  assert.deepEqual(driver.beat(1), { memberEpoch: 1, ...subscription });
});

test("a fatal error loses the partitions and ends the membership", () => {
  const driver = new MemberDriver();
  driver.beat(1, "T:0");
  driver.steps();
  driver.rules.onHeartbeatError("UNSUPPORTED_ASSIGNOR", 1);
  assert.equal(driver.steps(), "lose t-0, fail");
});

test("the error for a cluster without the consumer protocol names the option to change", () => {
  const driver = new MemberDriver();
  driver.rules.onHeartbeatError("UNSUPPORTED_VERSION", 0);
  const step = driver.rules.next();
  assert.ok(step.kind === "fail");
  assert.match(step.error.message, /requires Apache Kafka 4\.0.*set groupProtocol to "classic"/);
});
