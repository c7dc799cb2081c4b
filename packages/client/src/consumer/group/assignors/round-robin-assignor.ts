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
    const sortedMembers = members.toSorted(compareMembers);
    const subscribed = subscriptionsOf(members);
    let index = 0;
    for (const [topic, racks] of [...topics].toSorted(([a], [b]) => compareText(a, b))) {
      for (const partition of racks.keys()) {
        while (!subscribed.get(sortedMembers[index]!)!.has(topic))
          index = (index + 1) % sortedMembers.length;
        assigned.get(sortedMembers[index]!.memberId)!.push({ topic, partition });
        index = (index + 1) % sortedMembers.length;
      }
    }
    return assigned;
  },
};
