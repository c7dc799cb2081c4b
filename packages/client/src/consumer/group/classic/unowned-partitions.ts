import { describeGroupsCall } from "@naru/protocol/messages/describe-groups";
import type { Cluster } from "../../../cluster/cluster.ts";
import { indexByPartition } from "../../topic-partition.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";
import { readAssignment } from "./membership-codec.ts";

interface OwnerCheck {
  readonly cluster: Cluster;
  readonly coordinator: GroupCoordinator;
  readonly groupId: string;
  readonly topics: readonly string[];
}

/**
 * Returns whether a stable group may leave a partition of these topics without an owner.
 *
 * A cooperative rebalance assigns a moving partition to no member, until its old owner rejoins. If
 * that owner is a static member that restarts first, the coordinator returns its stored assignment
 * without a rebalance. Checking first keeps every other restart free of a rebalance.
 */
export async function mayHaveUnownedPartitions(check: OwnerCheck): Promise<boolean> {
  const { cluster, coordinator, groupId, topics } = check;
  try {
    await cluster.updates.update(topics);
    const { groups } = await coordinator.requestOnce(describeGroupsCall, { groups: [groupId] });
    const { errorCode, groupState, members } = groups[0]!;
    if (errorCode !== 0) return true;
    // A rebalance is in progress, and assigns the partitions.
    if (groupState !== "Stable") return false;

    const findAssigned = indexByPartition(
      members.flatMap(({ memberAssignment }) => readAssignment(memberAssignment).partitions),
    );
    return topics.some((topic) =>
      cluster.metadata
        .topic(topic)
        ?.partitions.some(({ index }) => findAssigned({ topic, partition: index }) === undefined),
    );
  } catch {
    return true;
  }
}
