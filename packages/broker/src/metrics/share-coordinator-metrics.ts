import type { GroupCoordinator } from "../coordinator/group/group-coordinator.ts";
import type { ShareCoordinator } from "../coordinator/share/share-coordinator.ts";
import { families, labels, type Family, type Sample } from "./prometheus-text.ts";

/** Returns the metrics of the share groups and the share state that a broker coordinates. */
export function shareCoordinatorFamilies(coordinators: {
  readonly groups: GroupCoordinator;
  readonly shareCoordinator: ShareCoordinator;
}): Family[] {
  const { groups, shareCoordinator } = coordinators;
  const groupCounts = (): Sample[] => {
    const counts = { Empty: 0, Stable: 0 };
    for (const shard of groups.shards.states()) {
      for (const group of shard.groups.values())
        if (group.type === "share") counts[group.state] += 1;
    }
    return Object.entries(counts).map(([state, count]) => [labels({ state }), count]);
  };
  const shardCounts = (): Sample[] =>
    (["loading", "active", "failed"] as const).map((state) => [
      labels({ state }),
      shareCoordinator.shards.countInState(state),
    ]);

  return families("kafka_server_", {
    group_coordinator_metrics_share_group_count: [
      "Share groups that this broker coordinates.",
      groupCounts,
    ],
    share_coordinator_metrics_num_partitions: [
      "Partitions of __share_group_state that this broker leads.",
      shardCounts,
    ],
    share_coordinator_metrics_write_total: [
      "Share state writes requested by partition leaders.",
      () => shareCoordinator.writeCount,
    ],
  });
}
