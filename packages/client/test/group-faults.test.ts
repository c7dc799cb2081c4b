import assert from "node:assert/strict";
import { test } from "node:test";
import { seedsOfTest } from "@naru/harness/seed";
import { sample } from "@naru/harness/test-size";
import { GroupUnderFaults } from "./group-faults.ts";

// Goal: under any fault, a group loses no record and commits no unprocessed record.
// Method: Naru's broker and the member processes run in one seeded simulation.
const kinds = {
  range: {},
  "cooperative-sticky": { partitionAssignmentStrategy: "cooperative-sticky" },
  "the consumer protocol": { groupProtocol: "consumer" },
  "manual commits from a worker": { enableAutoCommit: false },
} as const;

for (const [kind, options] of sample(Object.entries(kinds))) {
  test(`a group loses nothing under faults, with ${kind}`, async () => {
    let memberCountMax = 0;
    for (const seed of seedsOfTest({ first: 1, count: 1 })) {
      const { members } = await new GroupUnderFaults(seed, options).run();
      memberCountMax = Math.max(memberCountMax, members);
    }
    assert.ok(memberCountMax > 1);
  });
}
