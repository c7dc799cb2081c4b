import { uuidToBytes } from "@naru/protocol";
import { assert } from "@naru/runtime";
import type { GroupToAssign, PartitionsByTopic } from "../assignor.ts";
import { balanceTopic, type TopicAssignment } from "./balance-topic.ts";
import { MemberLoads } from "./member-loads.ts";

export const UNASSIGNED = -1;

/** Maximum number of balancing rounds over all topics. Kafka uses the same limit. */
const ROUNDS_MAX = 16;

/**
 * Computes the uniform assignment for members with different subscriptions. Members keep their
 * current partitions, and unassigned partitions go to the least loaded members. Then each topic is
 * balanced in turn, until a full round moves no partition.
 */
export function assignHeterogeneous(group: GroupToAssign): ReadonlyMap<string, PartitionsByTopic> {
  const memberIds = [...group.members.keys()];
  const loads = new Int32Array(memberIds.length);
  const topics = topicAssignments(group);
  if (topics.length === 0) return new Map();
  const topicsById = new Map(topics.map((topic) => [topic.id, topic]));
  keepTargets(group, topicsById, loads);
  assignUnassigned(topics, loads);
  balance(
    topics.filter(({ subscribers }) => subscribers.length > 1),
    loads,
  );
  return assignmentOf(memberIds, topics);
}

/** Returns the subscribed topics, sorted by descending number of partitions per subscriber. */
function topicAssignments({ members, topics }: GroupToAssign): TopicAssignment[] {
  const subscribers = new Map<string, number[]>();
  let index = 0;
  for (const { topicIds } of members.values()) {
    for (const id of topicIds) {
      const memberIndexes = subscribers.get(id);
      if (memberIndexes === undefined) subscribers.set(id, [index]);
      else memberIndexes.push(index);
    }
    index += 1;
  }

  return Array.from(subscribers, ([id, memberIndexes]) => ({
    id,
    idBits: uuidBits(id),
    subscribers: memberIndexes,
    owners: new Int32Array(topics.get(id)!.partitionCount).fill(UNASSIGNED),
  })).toSorted(
    (a, b) =>
      b.owners.length / b.subscribers.length - a.owners.length / a.subscribers.length ||
      a.subscribers.length - b.subscribers.length ||
      compareUuids(a.idBits, b.idBits),
  );
}

function keepTargets(
  { members }: GroupToAssign,
  topics: ReadonlyMap<string, TopicAssignment>,
  loads: Int32Array,
): void {
  let index = 0;
  for (const { target, topicIds } of members.values()) {
    for (const [topicId, partitions] of target) {
      if (!topicIds.has(topicId)) continue;
      const { owners } = topics.get(topicId)!;
      for (const partition of partitions) owners[partition] = index;
      loads[index]! += partitions.size;
    }
    index += 1;
  }
}

function assignUnassigned(topics: readonly TopicAssignment[], loads: Int32Array): void {
  for (const { owners, subscribers } of topics) {
    if (!owners.includes(UNASSIGNED)) continue;
    const memberLoads = new MemberLoads(subscribers, loads);
    for (const [partition, owner] of owners.entries()) {
      if (owner !== UNASSIGNED) continue;
      const member = memberLoads.nextLeastLoaded();
      owners[partition] = member;
      loads[member]! += 1;
    }
  }
}

function balance(topics: readonly TopicAssignment[], loads: Int32Array): void {
  let lastMoved: TopicAssignment | undefined;
  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    for (const topic of topics) {
      // A whole round has moved no partition.
      if (topic === lastMoved) return;
      const movedCount = balanceTopic(topic, loads);
      if (movedCount > 0 || lastMoved === undefined) lastMoved = topic;
    }
  }
}

function assignmentOf(
  memberIds: readonly string[],
  topics: readonly TopicAssignment[],
): Map<string, PartitionsByTopic> {
  const assigned = memberIds.map(() => new Map<string, Set<number>>());
  for (const { id, owners } of topics) {
    for (const [partition, owner] of owners.entries()) {
      const member = assigned[owner];
      assert(member !== undefined, `${id}-${partition} has an owner`);
      const partitions = member.get(id);
      if (partitions === undefined) member.set(id, new Set([partition]));
      else partitions.add(partition);
    }
  }
  return new Map(memberIds.map((memberId, index) => [memberId, assigned[index]!]));
}

function uuidBits(id: string): DataView {
  const bytes = uuidToBytes(id);
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** Compares UUIDs as two signed 64-bit halves, as Java does. */
function compareUuids(a: DataView, b: DataView): number {
  for (const at of [0, 8]) {
    const [left, right] = [a.getBigInt64(at), b.getBigInt64(at)];
    if (left !== right) return left < right ? -1 : 1;
  }
  return 0;
}
