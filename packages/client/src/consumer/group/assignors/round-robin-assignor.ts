import type { TopicPartition } from "../../topic-partition.ts";
import {
  compareMembers,
  compareText,
  subscriptionsOf,
  type GroupAssignment,
  type GroupToAssign,
  type PartitionAssignor,
} from "./partition-assignor.ts";

/**
 * Java's `RoundRobinAssignor`: assigns the sorted partitions of all topics to members in rotation.
 */
export const roundRobinAssignor: PartitionAssignor = {
  name: "roundrobin",
  assign({ members, topics }: GroupToAssign): GroupAssignment {
    const assigned = new Map(members.map(({ memberId }) => [memberId, [] as TopicPartition[]]));
    const circle = members.toSorted(compareMembers);
    const subscribed = subscriptionsOf(members);
    let turn = 0;
    for (const [topic, racks] of [...topics].toSorted(([a], [b]) => compareText(a, b))) {
      for (const partition of racks.keys()) {
        while (!subscribed.get(circle[turn]!)!.has(topic)) turn = (turn + 1) % circle.length;
        assigned.get(circle[turn]!.memberId)!.push({ topic, partition });
        turn = (turn + 1) % circle.length;
      }
    }
    return assigned;
  },
};
