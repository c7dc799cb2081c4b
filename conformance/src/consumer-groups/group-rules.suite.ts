import assert from "node:assert/strict";
import { apacheKafka } from "@naru/harness/prerequisites";
import { seedOfRun } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { supportedAssignors } from "../../../packages/broker/src/coordinator/group/consumer/assignors.ts";
import type {
  GroupToAssign,
  PartitionsByTopic,
} from "../../../packages/broker/src/coordinator/group/consumer/assignor.ts";
import { metadataHash } from "../../../packages/broker/src/coordinator/group/consumer/metadata-hash.ts";
import { compilePattern } from "../../../packages/broker/src/coordinator/name-pattern.ts";
import { evaluateInKafka } from "./java-group-rules.ts";
import type { Check, Suite } from "../runner/suite.ts";
import { namesToMatch, patterns } from "./random-patterns.ts";
import { RandomGroup } from "./random-groups.ts";

const GROUP_COUNT = 400;
const REBALANCE_COUNT = 8;
const HASH_COUNT = 500;

/** Compares Naru's assignors, metadata hashes and subscription patterns with Kafka's classes. */
export const groupRules: Suite = {
  name: "group-rules",
  about: "assignors, metadata hashes and subscription patterns match Kafka's classes",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 300_000,
  checkLimitMs: 150_000,
  async run({ check, note }) {
    const seed = seedOfRun();
    note(`seed ${seed}`);
    await checkAssignors(check, seed);
    await check(`${HASH_COUNT} metadata hashes match Kafka's`, () => compareHashes(seed));
    await check("subscription patterns match and fail as they do in RE2/J", () =>
      comparePatterns(),
    );
  },
};

async function checkAssignors(check: Check, seed: number): Promise<void> {
  for (const name of supportedAssignors.keys()) {
    await check(`${name}: ${GROUP_COUNT * REBALANCE_COUNT} assignments match Kafka's`, () =>
      compareAssignments(name, seed),
    );
  }
}

/**
 * Kafka's results depend on hash map iteration order. The test passes Naru's order where Kafka
 * accepts one, and queries Kafka's order for the set of topic ids that it builds itself.
 */
async function compareAssignments(name: string, seed: number): Promise<void> {
  const assignor = supportedAssignors.get(name)!;
  const random = new SeededRandom(seed);
  const groups = Array.from({ length: GROUP_COUNT }, () => new RandomGroup(random));
  const orders = await evaluateInKafka(
    groups.map(({ topicIds }) => ({ kind: "order", ids: topicIds })),
  );
  const requests: object[] = [];
  const actual: object[] = [];
  for (const [index, group] of groups.entries()) {
    const order = orders[index] as string[];
    for (let rebalance = 0; rebalance < REBALANCE_COUNT; rebalance += 1) {
      const assignment = assignor.assign(group.group(order));
      requests.push(toRequest(name, group.group()));
      actual.push(normalize(assignment));
      group.advance(assignment);
    }
  }
  const expected = await evaluateInKafka(requests);
  for (const [index, response] of expected.entries()) {
    assert.deepEqual(actual[index], response, JSON.stringify(requests[index]));
  }
}

function toRequest(assignor: string, { members, topics, isHomogeneous }: GroupToAssign): object {
  return {
    kind: "assign",
    assignor,
    homogeneous: isHomogeneous,
    topics: Object.fromEntries(Array.from(topics, ([id, topic]) => [id, topic.partitionCount])),
    members: Object.fromEntries(
      Array.from(members, ([memberId, { instanceId, topicIds, target }]) => [
        memberId,
        { instanceId, topics: [...topicIds], target: toPartitionLists(target) },
      ]),
    ),
  };
}

/** Normalizes an assignment by sorting partitions and omitting members that have none. */
function normalize(assignment: ReadonlyMap<string, PartitionsByTopic>): object {
  const entries = Array.from(assignment, ([memberId, target]) => {
    const sorted = Object.entries(toPartitionLists(target)).filter(
      ([, partitions]) => partitions.length > 0,
    );
    return [
      memberId,
      Object.fromEntries(sorted.map(([id, list]) => [id, list.toSorted((a, b) => a - b)])),
    ] as const;
  });
  return Object.fromEntries(entries.filter(([, topics]) => Object.keys(topics).length > 0));
}

function toPartitionLists(target: PartitionsByTopic): Record<string, number[]> {
  return Object.fromEntries(Array.from(target, ([id, partitions]) => [id, [...partitions]]));
}

async function compareHashes(seed: number): Promise<void> {
  const random = new SeededRandom(seed);
  const cases = Array.from({ length: HASH_COUNT }, () =>
    Array.from({ length: random.below(random.chance(0.1) ? 200 : 6) }, (_, index) => ({
      id: Buffer.from(Array.from({ length: 16 }, () => random.below(256))).toString("base64url"),
      name: `${random.pick(["a", "Z-", "_orders."])}${"x".repeat(random.below(30))}${index}`,
      racks: Array.from({ length: random.below(random.chance(0.2) ? 90 : 9) }, () =>
        random.sample(["r3", "r1", "R2", "eu-west-1a", "\u00fc", "r1"], random.below(4)),
      ),
    })),
  );
  const expected = await evaluateInKafka(cases.map((topics) => ({ kind: "hash", topics })));
  for (const [index, topics] of cases.entries()) {
    const hash = metadataHash(
      topics.map(({ id, name, racks }) => ({
        id,
        name,
        partitionCount: racks.length,
        racksOf: (partition) => racks[partition]!,
      })),
    );
    assert.equal(String(hash), expected[index], JSON.stringify(topics));
  }
}

async function comparePatterns(): Promise<void> {
  const expected = await evaluateInKafka(
    patterns.map((pattern) => ({ kind: "matches", pattern, names: namesToMatch })),
  );
  const differences = patterns.flatMap((pattern, index) => {
    const compiled = compilePattern(pattern);
    const actual =
      "problem" in compiled ? compiled : namesToMatch.filter((name) => compiled.matches(name));
    const [a, b] = [JSON.stringify(actual), JSON.stringify(expected[index])];
    return a === b ? [] : [`${pattern}: ours ${a}, Kafka's ${b}`];
  });
  assert.deepEqual(differences, []);
}
