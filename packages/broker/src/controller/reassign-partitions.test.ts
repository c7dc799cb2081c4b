import assert from "node:assert/strict";
import { test } from "node:test";
import { errorByCode } from "@naru/protocol";

import type { ControllerRig } from "./controller.fixture.ts";
import { placementOf, rigWith } from "./placement.fixture.ts";
import { reassignPartitions } from "./reassign-partitions.ts";

function reassign(
  rig: ControllerRig,
  replicas: readonly number[] | null,
  options: { allowReplicationFactorChange?: boolean } = {},
): string {
  const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, replicas }] }];
  const { responses } = rig.run((view) => reassignPartitions(view, { ...options, topics }));
  const { errorCode, errorMessage } = responses[0]!.partitions[0]!;
  return errorMessage === null ? errorByCode(errorCode) : errorMessage;
}

test("a reassignment that only removes replicas completes at once and elects a remaining replica", () => {
  const rig = rigWith([1, 2]);
  assert.equal(reassign(rig, [2]), "NONE");
  assert.equal(placementOf(rig), "2 of 2, isr 2");
  assert.equal(rig.image.topics.byName("orders")!.partitions.get(0)!.directories.length, 1);
});

test("a reassignment waits until the new replica is in sync, and can be cancelled", () => {
  const rig = rigWith([1]);
  assert.equal(reassign(rig, null), "NO_REASSIGNMENT_IN_PROGRESS");
  assert.equal(reassign(rig, [3]), "NONE");
  assert.equal(placementOf(rig), "1 of 3,1, isr 1 +3 -1");
  assert.equal(reassign(rig, null), "NONE");
  assert.equal(placementOf(rig), "1 of 1, isr 1");
});

test("a replication factor change is rejected if allowReplicationFactorChange is false", () => {
  const rig = rigWith([1, 2]);
  const fixed = { allowReplicationFactorChange: false };
  assert.equal(reassign(rig, [1], fixed), "The replication factor is changed from 2 to 1");
  assert.equal(reassign(rig, [2, 1], fixed), "NONE");
  assert.equal(placementOf(rig), "1 of 2,1, isr 1,2");
});

test("nothing is written if a partition already has its target replicas", () => {
  const rig = rigWith([1]);
  const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, replicas: [1] }] }];
  const { records } = rig.step((view) => reassignPartitions(view, { topics }));
  assert.deepEqual(records, []);
});
