import assert from "node:assert/strict";
import { test } from "node:test";
import type { OpaqueAssignor } from "@naru/client/parts";
import type { Assigner } from "../../types/index.js";
import { AssignerProtocol } from "./assigner-protocol.ts";
import { assignorOf, PartitionAssigners } from "./partition-assigners.ts";

const cluster = { findTopicPartitionMetadata: () => [{ partitionId: 0 }, { partitionId: 1 }] };
const roundRobin = PartitionAssigners.roundRobin({ cluster } as never);

/** Returns the assignment computed by a leader that has the first of these subscriptions. */
async function assigned(assigner: Assigner, ...subscriptions: string[][]) {
  const members = subscriptions.map((topics, index) => ({
    memberId: `m${index}`,
    metadata: assigner.protocol({ topics }).metadata,
  }));
  const assignor = assignorOf(assigner, subscriptions[0]!) as OpaqueAssignor;
  return (await assignor.assignBytes(members)).map(
    ({ assignment }) =>
      AssignerProtocol.MemberAssignment.decode(Buffer.from(assignment))!.assignment,
  );
}

test("roundRobin assigns each topic to its subscribers, whichever member is the group leader", async () => {
  for (const assigner of [roundRobin, { ...roundRobin, name: "renamed", version: 1 }]) {
    assert.deepEqual(await assigned(assigner, ["a"], ["a", "b"]), [
      { a: [0] },
      { a: [1], b: [0, 1] },
    ]);
    assert.deepEqual(await assigned(assigner, ["a", "b"], ["a"]), [
      { a: [0], b: [0, 1] },
      { a: [1] },
    ]);
  }
});

test("a custom assigner gets only the leader's topics, as in KafkaJS", async () => {
  const wrapper: Assigner = { ...roundRobin, assign: (group) => roundRobin.assign(group) };
  assert.deepEqual(await assigned(wrapper, ["a"], ["a", "b"]), [{ a: [0] }, { a: [1] }]);
});
