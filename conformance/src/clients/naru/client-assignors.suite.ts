import assert from "node:assert/strict";
import { apacheKafka } from "@naru/harness/prerequisites";
import { seedOfRun } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { assignorNamed } from "../../../../packages/client/src/consumer/group/assignors/assignors.ts";
import type {
  GroupAssignment,
  GroupToAssign,
} from "../../../../packages/client/src/consumer/group/assignors/partition-assignor.ts";
import { evaluateInKafka } from "../../consumer-groups/java-group-rules.ts";
import { clientAssignorsFile } from "../../runner/java-programs.ts";
import type { Suite } from "../../runner/suite.ts";
import { RandomClientGroup } from "./random-groups.ts";

const GROUP_COUNT = 150;
const GENERATION_COUNT = 6;
const assignors = [
  "RangeAssignor",
  "RoundRobinAssignor",
  "StickyAssignor",
  "CooperativeStickyAssignor",
];

/** Compares the client's partition assignors with Apache Kafka's on random groups. */
export const clientAssignors: Suite = {
  name: "client-assignors",
  about: "the client's assignors produce the same assignments as Kafka's classes",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 300_000,
  checkLimitMs: 150_000,
  async run({ check, note }) {
    const seed = seedOfRun();
    note(`seed ${seed}`);
    for (const assignor of assignors) {
      await check(`${assignor}: ${GROUP_COUNT * GENERATION_COUNT} assignments match Kafka's`, () =>
        compareAssignments(assignor, seed),
      );
    }
  },
};

async function compareAssignments(name: string, seed: number): Promise<void> {
  const assignor = assignorNamed(name)!;
  const random = new SeededRandom(seed);
  const requests: object[] = [];
  const groups: GroupToAssign[] = [];
  const actual: PartitionsByMember[] = [];
  for (let count = GROUP_COUNT; count > 0; count -= 1) {
    const randomGroup = new RandomClientGroup(random, assignor);
    for (let generation = 0; generation < GENERATION_COUNT; generation += 1) {
      const { group } = randomGroup;
      const assignment = assignor.assign(group);
      groups.push(group);
      requests.push(toRequest(name, group));
      actual.push(normalize(group, assignment));
      randomGroup.advance(assignment);
    }
  }
  const expected = (await evaluateInKafka(requests, clientAssignorsFile)) as PartitionsByMember[];
  let invalidCount = 0;
  for (const [index, assignment] of expected.entries()) {
    if (assignsUnsubscribedTopic(groups[index]!, assignment)) invalidCount += 1;
    else assert.deepEqual(actual[index], assignment, JSON.stringify(requests[index]));
    assert.ok(
      !assignsUnsubscribedTopic(groups[index]!, actual[index]!),
      JSON.stringify(requests[index]),
    );
  }
  assert.ok(invalidCount <= expected.length / 100, `${invalidCount} of Kafka's are invalid`);
}

/** Assigned topic partitions by member id. */
type PartitionsByMember = Readonly<Record<string, readonly string[]>>;

/**
 * Returns whether a member is assigned a topic that it does not subscribe to. Kafka's
 * StickyAssignor occasionally does this if a member missed a generation and changed its
 * subscription.
 */
function assignsUnsubscribedTopic(
  { members }: GroupToAssign,
  assignment: PartitionsByMember,
): boolean {
  return members.some(({ memberId, topics }) =>
    (assignment[memberId] ?? []).some((name) => !topics.includes(name.replace(/-\d+$/, ""))),
  );
}

function toRequest(assignor: string, { members, topics }: GroupToAssign): object {
  return {
    assignor,
    topics: Object.fromEntries(Array.from(topics, ([name, all]) => [name, all.map((r) => [...r])])),
    members: members.map(({ userData, ownedPartitions, ...member }) => ({
      ...member,
      owned: ownedPartitions,
      userData: userData === null ? null : Buffer.from(userData).toString("base64"),
    })),
  };
}

function normalize({ members }: GroupToAssign, assignment: GroupAssignment): PartitionsByMember {
  return Object.fromEntries(
    members.map(({ memberId }) => {
      const partitions = assignment.get(memberId) ?? [];
      return [memberId, partitions.map(({ topic, partition }) => `${topic}-${partition}`).sort()];
    }),
  );
}
