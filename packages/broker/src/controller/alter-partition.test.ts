// The errors and their order are those of Kafka's ReplicationControlManager.
import assert from "node:assert/strict";
import { test } from "node:test";
import { codeOf, errorByCode, type ErrorName } from "@naru/protocol";
import type { AlterPartitionRequestPartitionDataDraft as Proposal } from "@naru/protocol/messages/alter-partition";
import { alterPartition } from "./alter-partition.ts";
import type { ControllerRig } from "./controller.fixture.ts";
import { partitionChangeRecord } from "./partition-change.ts";
import { placementOf, rigWith } from "./placement.fixture.ts";

const RECOVERING = 1;
const topicIdOf = (rig: ControllerRig): string => rig.image.topics.byName("orders")!.id;
const epochOf = (rig: ControllerRig, id: number): number => rig.image.brokers.get(id)!.epoch;

/** Broker 1 leads replicas 1 and 2, with ISR 1, leader epoch 1 and partition epoch 1. */
function shrunk(change: Parameters<typeof partitionChangeRecord>[1] = {}): ControllerRig {
  const rig = rigWith([1, 2]);
  const at = { topicId: topicIdOf(rig), partitionId: 0 };
  rig.append([partitionChangeRecord(at, { leader: 1, isr: [1], ...change })]);
  return rig;
}

interface Sender {
  readonly brokerId?: number;
  readonly brokerEpoch?: number;
  readonly topicId?: string;
}

function propose(
  rig: ControllerRig,
  proposal: Partial<Proposal>,
  { brokerId = 1, brokerEpoch = epochOf(rig, brokerId), topicId = topicIdOf(rig) }: Sender = {},
) {
  const partitions = [{ partitionIndex: 0, leaderEpoch: 1, partitionEpoch: 1, ...proposal }];
  const request = { brokerId, brokerEpoch, topics: [{ topicId, partitions }] };
  const { response, records } = rig.step((view) => alterPartition(view, request));
  const partition = response.topics[0]?.partitions[0];
  const error = errorByCode(partition?.errorCode ?? response.errorCode);
  return { response, records, partition, error };
}

test("an accepted ISR is committed, and returned with the next partition epoch", () => {
  const rig = shrunk();
  const state = { leaderId: 1, leaderEpoch: 1, leaderRecoveryState: 0, partitionEpoch: 2 };
  const partitions = [{ partitionIndex: 0, errorCode: 0, isr: [1, 2], ...state }];
  assert.deepEqual(propose(rig, { newIsr: [1, 2] }).response, {
    throttleTimeMs: 0,
    errorCode: 0,
    topics: [{ topicId: topicIdOf(rig), partitions }],
  });
  assert.equal(placementOf(rig), "1 of 1,2, isr 1,2");
});

test("an unchanged ISR is accepted without a record", () => {
  const { error, partition, records } = propose(shrunk(), { newIsr: [1] });
  assert.deepEqual([error, partition?.isr, partition?.partitionEpoch], ["NONE", [1], 1]);
  assert.deepEqual(records, []);
});

for (const brokerId of [1, 9]) {
  test(`a request from broker ${brokerId} without a current broker epoch is rejected`, () => {
    const { response, records } = propose(shrunk(), { newIsr: [1] }, { brokerId, brokerEpoch: 99 });
    const errorCode = codeOf("STALE_BROKER_EPOCH");
    assert.deepEqual([response, records], [{ throttleTimeMs: 0, errorCode, topics: [] }, []]);
  });
}

const rejections: [string, ErrorName, Partial<Proposal>, Sender?][] = [
  ["an unknown topic", "UNKNOWN_TOPIC_ID", {}, { topicId: "AAAAAAAAAAAAAAAAAAAAAw" }],
  ["an unknown partition", "UNKNOWN_TOPIC_OR_PARTITION", { partitionIndex: 1 }],
  ["a newer leader epoch", "NOT_CONTROLLER", { leaderEpoch: 2, partitionEpoch: 0 }],
  ["a newer partition epoch", "NOT_CONTROLLER", { leaderEpoch: 0, partitionEpoch: 2 }],
  ["an older leader epoch", "FENCED_LEADER_EPOCH", { leaderEpoch: 0 }, { brokerId: 2 }],
  ["a follower as its sender", "INVALID_REQUEST", { partitionEpoch: 0 }, { brokerId: 2 }],
  ["an older partition epoch", "INVALID_UPDATE_VERSION", { partitionEpoch: 0, newIsr: [] }],
  ["an empty ISR", "INVALID_REQUEST", { newIsr: [] }],
  ["a broker that is not a replica", "INVALID_REQUEST", { newIsr: [1, 3] }],
  ["a repeated replica", "INVALID_REQUEST", { newIsr: [1, 2, 2] }],
  ["an ISR that lacks the leader", "INVALID_REQUEST", { newIsr: [2] }],
  ["a return to RECOVERING", "INVALID_REQUEST", { newIsr: [1], leaderRecoveryState: RECOVERING }],
];
for (const [what, expected, proposal, sender] of rejections) {
  test(`a proposal with ${what} fails with ${expected}`, () => {
    const { partition, records } = propose(shrunk(), { newIsr: [1, 2], ...proposal }, sender);
    assert.deepEqual(
      [errorByCode(partition!.errorCode), partition!.partitionIndex, partition!.isr, records],
      [expected, proposal.partitionIndex ?? 0, [], []],
    );
  });
}

test("a proposal without any ISR field is invalid", () => {
  assert.equal(propose(shrunk(), {}).error, "INVALID_REQUEST");
});

test("a fenced, stopping or unregistered broker cannot join the ISR", () => {
  for (const wants of [{ wantFence: true }, { wantShutDown: true }]) {
    const rig = shrunk();
    rig.beat(2, wants);
    assert.equal(propose(rig, { newIsr: [1, 2] }).error, "INELIGIBLE_REPLICA");
  }
  assert.equal(
    propose(shrunk({ replicas: [1, 9] }), { newIsr: [1, 9] }).error,
    "INELIGIBLE_REPLICA",
  );
});

test("a replica can join the ISR with its current broker epoch or with none, but not with a stale one", () => {
  const errorWith = (replica: { brokerEpoch?: number }): ErrorName => {
    const newIsrWithEpochs = [{ brokerId: 1 }, { brokerId: 2, ...replica }];
    return propose(shrunk(), { newIsrWithEpochs }).error;
  };
  const current = epochOf(shrunk(), 2);
  assert.deepEqual(
    [{ brokerEpoch: current }, { brokerEpoch: -1 }, {}, { brokerEpoch: current - 1 }].map(
      errorWith,
    ),
    ["NONE", "NONE", "NONE", "INELIGIBLE_REPLICA"],
  );
});

test("a recovering leader can expand the ISR only by reporting that it has recovered", () => {
  const recovering = { leaderRecoveryState: RECOVERING };
  const rig = shrunk(recovering);
  assert.equal(propose(rig, { newIsr: [1, 2], ...recovering }).error, "INVALID_REQUEST");
  const alone = propose(rig, { newIsr: [1], ...recovering });
  assert.deepEqual([alone.error, alone.partition?.leaderRecoveryState], ["NONE", RECOVERING]);
  assert.equal(propose(rig, { newIsr: [1, 2] }).error, "NONE");
  const partition = rig.image.topics.byName("orders")!.partitions.get(0);
  assert.equal(partition?.leaderRecoveryState, "RECOVERED");
});

test("an ISR change that completes a reassignment and removes the leader gets NEW_LEADER_ELECTED", () => {
  const rig = shrunk({ addingReplicas: [2], removingReplicas: [1] });
  assert.equal(propose(rig, { newIsr: [1, 2] }).error, "NEW_LEADER_ELECTED");
  assert.equal(placementOf(rig), "2 of 2, isr 2");
});
