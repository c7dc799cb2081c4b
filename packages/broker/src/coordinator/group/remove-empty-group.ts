import { groupTombstone } from "./classic/classic-group-record.ts";
import { consumerGroupTombstones } from "./consumer/consumer-group-records.ts";
import type { GroupStep } from "./group-step.ts";
import type { Group } from "./group.ts";
import { shareGroupTombstones } from "./share/share-group-records.ts";

/** Deletes an empty group, but not its offsets. */
export function removeEmptyGroup(step: GroupStep, group: Group): void {
  if (group.type === "classic") return step.write(groupTombstone(group.groupId));
  const tombstones =
    group.type === "share" ? shareGroupTombstones(group.groupId) : consumerGroupTombstones(group);
  for (const record of tombstones) step.write(record);
}
