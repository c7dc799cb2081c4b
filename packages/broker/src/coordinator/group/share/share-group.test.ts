import assert from "node:assert/strict";
import { test } from "node:test";
import type { ShareGroupHeartbeatResponseDraft as Response } from "@naru/protocol/messages/share-group-heartbeat";
import { GroupRig, errorOf, untagged } from "../group.fixture.ts";
import { failedHeartbeat } from "../requests/consumer-group-heartbeat.ts";
import { completeOperation } from "./complete-operation.ts";
import { shareGroupHeartbeat } from "./share-heartbeat.ts";
import { deleteShareGroup, initializedPartitions } from "./share-offsets.ts";
import type { OperationOutcome } from "./operation-effect.ts";
import { removeDeletedTopics } from "./state-operations.ts";

const groupId = "workers";

class Rig extends GroupRig {
  readonly responses = new Map<string, Response>();
  deletion: string | undefined;

  constructor() {
    super({ shareGroupSizeMax: 2 });
    this.topics.create("jobs", 2);
  }

  heartbeat(
    memberId: string,
    memberEpoch = this.responses.get(memberId)?.memberEpoch ?? 0,
  ): string {
    const subscribedTopicNames = memberEpoch === 0 ? ["jobs"] : null;
    const request = {
      groupId,
      memberId,
      memberEpoch,
      subscribedTopicNames,
      rackId: null,
      ...untagged,
    };
    this.responses.delete(memberId);
    this.submit<Response>(
      (context, to) => shareGroupHeartbeat(context, { request, clientId: "", clientHost: "" }, to),
      {
        errorResponse: (error) => failedHeartbeat({ error, message: null }),
        done: (response) => this.responses.set(memberId, response),
      },
    );
    return this.received(memberId);
  }

  received(memberId: string): string {
    this.checkReplay();
    const response = this.responses.get(memberId);
    if (response === undefined) return "waiting";
    if (response.errorCode !== 0) return errorOf(response);
    const partitions = response.assignment?.topicPartitions.flatMap((topic) => topic.partitions);
    return `${JSON.stringify(partitions) ?? "unchanged"}, next in ${response.heartbeatIntervalMs}`;
  }

  /** Completes the oldest operation with these errors, by partition, and describes it. */
  complete(...errors: ("NONE" | "COORDINATOR_NOT_AVAILABLE")[]): string {
    const operation = this.operations.shift()!;
    const results = operation.partitions.map((each) => ({
      ...each,
      error: errors[each.partition] ?? "NONE",
      message: null,
    }));
    this.submit((context) => completeOperation(context, operation, results), {
      errorResponse: () => {},
      done: () => {},
    });
    return `${operation.kind} ${results.map(({ partition }) => partition).join()}`;
  }

  deleteGroup(): string | undefined {
    this.submit<OperationOutcome>((context, to) => deleteShareGroup(context, groupId, to), {
      errorResponse: (error) => ({ error, message: null }),
      done: (outcome) => {
        this.deletion = [outcome]
          .flat()
          .map(({ error }) => error)
          .join();
      },
    });
    return this.deletion;
  }
}

function withMember(): Rig {
  const rig = new Rig();
  rig.heartbeat("a");
  rig.complete();
  return rig;
}

test("a join waits for share state initialization, which starts once the group's records are durable", () => {
  const rig = new Rig();
  rig.log.isHolding = true;
  rig.heartbeat("a");
  assert.equal(rig.operations.length, 0);
  rig.log.sync();
  assert.equal(rig.received("a"), "waiting");
  assert.equal(rig.complete(), "initialize 0,1");
  assert.equal(rig.received("a"), "[0,1], next in 5000");
  assert.equal(rig.heartbeat("a"), "unchanged, next in 5000");
});

test("a slow share state initialization is not repeated, and the member gets a shorter heartbeat interval", async () => {
  const rig = new Rig();
  rig.heartbeat("a");
  await rig.clock.advance(40_000);
  assert.equal(rig.received("a"), "[], next in 100");
  rig.heartbeat("b");
  rig.complete();
  assert.deepEqual([rig.heartbeat("a"), rig.operations], ["[0], next in 5000", []]);
});

test("initialization is retried only for failed partitions, after a backoff and with a higher state epoch", async () => {
  const rig = new Rig();
  rig.heartbeat("a");
  const { stateEpoch } = rig.operations[0]!;
  rig.complete("NONE", "COORDINATOR_NOT_AVAILABLE");
  assert.deepEqual([rig.received("a"), rig.operations.length], ["[0], next in 200", 0]);
  await rig.clock.advance(1_000);
  assert.ok(rig.operations[0]!.stateEpoch > stateEpoch);
  assert.equal(rig.complete(), "initialize 1");
  assert.equal(rig.heartbeat("a"), "[0,1], next in 5000");
});

test("a new coordinator initializes with a higher state epoch, which fences a delayed request of the old one", async () => {
  const rig = new Rig();
  rig.heartbeat("a");
  await rig.clock.advance(500);
  const { stateEpoch } = rig.operations.shift()!;
  rig.restart();
  rig.heartbeat("a");
  assert.ok(rig.operations[0]!.stateEpoch > stateEpoch);
  rig.complete();
  assert.equal(rig.heartbeat("a"), "[0,1], next in 5000");
});

test("a new coordinator repeats an unfinished initialization, but not a finished one", () => {
  const rig = new Rig();
  rig.heartbeat("a");
  rig.restart();
  rig.heartbeat("a");
  rig.complete();
  assert.equal(rig.received("a"), "waiting", "the result for the old coordinator is ignored");
  rig.complete();
  rig.restart();
  assert.deepEqual([rig.heartbeat("a"), rig.operations], ["unchanged, next in 5000", []]);
});

test("the assignment interval delays only members that have partitions", async () => {
  const rig = withMember();
  assert.equal(rig.heartbeat("b"), "[1], next in 5000");
  rig.heartbeat("b", -1);
  assert.equal(rig.heartbeat("a"), "[0], next in 1000");
  await rig.clock.advance(1_000);
  assert.equal(rig.heartbeat("a"), "[0,1], next in 5000");
});

test("heartbeats accept the previous member epoch, fence older ones, and enforce the group size limit", () => {
  const rig = withMember();
  const { memberEpoch } = rig.responses.get("a")!;
  rig.heartbeat("b");
  rig.heartbeat("a");
  assert.equal(rig.heartbeat("a", memberEpoch), "[0], next in 5000");
  assert.equal(rig.heartbeat("a", memberEpoch - 1), "FENCED_MEMBER_EPOCH");
  assert.equal(rig.heartbeat("c", memberEpoch), "UNKNOWN_MEMBER_ID");
  assert.equal(rig.heartbeat("c"), "GROUP_MAX_SIZE_REACHED");
  assert.equal(rig.heartbeat("a", 0), "[0], next in 5000");
});

test("member sessions still expire after a coordinator reload, and the empty group is kept", async () => {
  const rig = withMember();
  rig.restart();
  await rig.clock.advance(600_000);
  assert.equal(rig.state.groups.get(groupId)?.state, "Empty");
});

test("an initialization continues after its member leaves, and blocks a group deletion", () => {
  const rig = new Rig();
  rig.heartbeat("a");
  assert.equal(rig.heartbeat("a", -1), "unchanged, next in 0");
  assert.equal(rig.deleteGroup(), "COORDINATOR_LOAD_IN_PROGRESS");
  rig.heartbeat("b");
  rig.complete();
  assert.equal(rig.received("b"), "[0,1], next in 5000");
});

test("a group is deleted only after all its share state is deleted, even if that takes two attempts", () => {
  const rig = withMember();
  assert.equal(rig.deleteGroup(), "NON_EMPTY_GROUP");
  rig.heartbeat("a", -1);
  rig.deleteGroup();
  rig.complete("COORDINATOR_NOT_AVAILABLE");
  assert.equal(rig.deletion, "COORDINATOR_NOT_AVAILABLE,NONE");
  rig.restart();
  rig.deleteGroup();
  assert.equal(rig.complete(), "delete-group 0,1");
  rig.restart();
  assert.equal(rig.state.groups.size, 0);
});

test("a member that joins during a group deletion gets newly initialized partitions", () => {
  const rig = withMember();
  rig.heartbeat("a", -1);
  rig.deleteGroup();
  rig.heartbeat("b");
  rig.complete();
  assert.deepEqual([rig.deletion, rig.received("b")], ["NON_EMPTY_GROUP", "[], next in 100"]);
  assert.equal(rig.complete(), "initialize 0,1");
  assert.equal(rig.heartbeat("b"), "[0,1], next in 5000");
});

function startOffsets({ operations }: Rig): string {
  return operations
    .at(-1)!
    .partitions.map(({ startOffset }) => startOffset)
    .join();
}

test("after a failover, existing partitions still start at the latest offset and added ones at 0", () => {
  const rig = new Rig();
  rig.heartbeat("a");
  assert.equal(startOffsets(rig), "latest,latest");
  rig.topics.grow("jobs", 3);
  for (const _ of [1, 2]) {
    rig.restart();
    rig.heartbeat("a", 0);
    assert.equal(startOffsets(rig), "latest,latest,0");
  }
});

test("a topic that is created after the subscription starts at 0, even if the member leaves", () => {
  const rig = new Rig();
  rig.topics.delete("jobs");
  rig.heartbeat("a");
  rig.topics.create("jobs", 2);
  rig.heartbeat("a", -1);
  assert.equal(startOffsets(rig), "0,0");
  rig.restart();
  rig.heartbeat("b");
  assert.deepEqual([rig.operations.length, startOffsets(rig)], [2, "0,0"]);
});

test("a member that joins during a group deletion starts at the latest offset", () => {
  const rig = withMember();
  rig.heartbeat("a", -1);
  rig.deleteGroup();
  rig.heartbeat("b");
  rig.complete();
  assert.equal(startOffsets(rig), "latest,latest");
});

test("a deleted topic is hidden immediately, and then removed from the group's stored state", () => {
  const rig = withMember();
  rig.topics.delete("jobs");
  assert.deepEqual(initializedPartitions(rig.state, groupId), []);

  rig.submit((context) => removeDeletedTopics(context, rig.state.getOrCreateShareGroup(groupId)), {
    errorResponse: () => {},
    done: () => {},
  });
  rig.restart();
  assert.equal(rig.state.getOrCreateShareGroup(groupId).stateTopics.size, 0);
});
