import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import type { PartitionsByTopic } from "../consumer/assignor.ts";
import { NO_PARTITIONS } from "./share-group.ts";
import { assignShared } from "./simple-assignor.ts";

const runs = { numRuns: 300 };
const TOPICS = ["a", "b", "c"];
const count = fc.integer({ min: 1, max: 7 });
const topics = fc
  .tuple(count, count, count)
  .map(
    (counts) =>
      new Map(counts.map((length, at) => [TOPICS[at]!, new Set(Array.from({ length }).keys())])),
  );

type Targets = ReadonlyMap<string, PartitionsByTopic>;

function assign(
  subscriptions: string[][],
  assignable: PartitionsByTopic,
  before: Targets,
): Targets {
  const members = subscriptions.map(
    (names, at) =>
      [
        `m${at}`,
        { topicIds: new Set(names), target: before.get(`m${at}`) ?? NO_PARTITIONS },
      ] as const,
  );
  return assignShared(new Map(members), assignable);
}

function namesOf(assignment: PartitionsByTopic): string[] {
  return [...assignment].flatMap(([topic, partitions]) =>
    Array.from(partitions, (index) => topic + index),
  );
}

test("every subscribed partition is assigned, and every member gets partitions of its own topics", async () => {
  const subscriptions = fc.array(fc.subarray(TOPICS, { minLength: 1 }), { minLength: 1 });
  const property = fc.property(fc.array(fc.tuple(subscriptions, topics)), (changes) => {
    let targets: Targets = new Map();
    for (const [members, assignable] of changes) {
      targets = assign(members, assignable, targets);
      const expected = namesOf(assignable).filter((name) => members.flat().includes(name[0]!));
      assert.deepEqual(new Set([...targets.values()].flatMap(namesOf)), new Set(expected));
      for (const [at, names] of members.entries()) {
        const assigned = [...targets.get(`m${at}`)!.keys()];
        assert.ok(assigned.length > 0 && assigned.every((topic) => names.includes(topic)));
      }
    }
  });
  await fc.assert(property, runs);
});

test("members with equal subscriptions get balanced assignments, which are stable if nothing changes", async () => {
  const property = fc.property(
    fc.array(fc.tuple(fc.integer({ min: 1, max: 25 }), topics)),
    (changes) => {
      let targets: Targets = new Map();
      for (const [length, assignable] of changes) {
        const members = Array.from({ length }, () => TOPICS);
        targets = assign(members, assignable, targets);
        const loads = Array.from(targets.values(), (target) => namesOf(target).length);
        assert.ok(Math.max(...loads) - Math.min(...loads) <= 1, loads.join());
        assert.deepEqual(assign(members, assignable, targets), targets);
      }
    },
  );
  await fc.assert(property, runs);
});
