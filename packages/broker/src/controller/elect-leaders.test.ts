import assert from "node:assert/strict";
import { test } from "node:test";
import { errorByCode } from "@naru/protocol";

import { alterPartition } from "./alter-partition.ts";
import type { ControllerRig } from "./controller.fixture.ts";
import { electLeaders } from "./elect-leaders.ts";
import { placementOf, rigWith } from "./placement.fixture.ts";

const PREFERRED = 0;
const UNCLEAN = 1;

function elect(rig: ControllerRig, electionType: number): string {
  const topicPartitions = [{ topic: "orders", partitions: [0] }];
  const { replicaElectionResults } = rig.run((view) =>
    electLeaders(view, { electionType, topicPartitions }),
  );
  return errorByCode(replicaElectionResults[0]!.partitionResult[0]!.errorCode);
}

/** Sends an AlterPartition request with a new ISR on behalf of the leader. */
function reportIsr(rig: ControllerRig, newIsr: number[]): void {
  const topic = rig.image.topics.byName("orders")!;
  const { leader, leaderEpoch, partitionEpoch } = topic.partitions.get(0)!;
  const partition = { partitionIndex: 0, leaderEpoch, newIsr, partitionEpoch };
  rig.run((view) =>
    alterPartition(view, {
      brokerId: leader,
      brokerEpoch: rig.image.brokers.get(leader)!.epoch,
      topics: [{ topicId: topic.id, partitions: [partition] }],
    }),
  );
}

test("a preferred election succeeds once the preferred replica is back in the ISR", () => {
  const rig = rigWith([1, 2]);
  assert.equal(elect(rig, PREFERRED), "ELECTION_NOT_NEEDED");
  rig.beat(1, { wantFence: true });
  rig.beat(1);
  assert.equal(placementOf(rig), "2 of 1,2, isr 2");
  assert.equal(elect(rig, PREFERRED), "PREFERRED_LEADER_NOT_AVAILABLE");
  reportIsr(rig, [1, 2]);
  assert.equal(elect(rig, PREFERRED), "NONE");
  assert.equal(placementOf(rig), "1 of 1,2, isr 1,2");
});

test("an unclean election makes any active replica the leader of a leaderless partition", () => {
  const rig = rigWith([1, 2]);
  rig.beat(2, { wantFence: true });
  assert.equal(elect(rig, UNCLEAN), "ELECTION_NOT_NEEDED", "broker 1 leads");
  rig.beat(1, { wantFence: true });
  assert.equal(placementOf(rig), "-1 of 1,2, isr 1");
  assert.equal(elect(rig, UNCLEAN), "ELIGIBLE_LEADERS_NOT_AVAILABLE");
  rig.beat(2);
  assert.equal(elect(rig, UNCLEAN), "NONE");
  assert.equal(placementOf(rig), "2 of 1,2, isr 2");
});

test("an election for all partitions omits those that need no election from the response", () => {
  const rig = rigWith([1]);
  const all = { electionType: PREFERRED, topicPartitions: null };
  const { replicaElectionResults } = rig.run((view) => electLeaders(view, all));
  assert.deepEqual(replicaElectionResults, [{ topic: "orders", partitionResult: [] }]);
});
