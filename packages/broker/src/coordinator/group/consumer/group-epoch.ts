import type { GroupShardState } from "../group-shard-state.ts";
import type { GroupContext } from "../group-step.ts";
import type { SubscribedTopic } from "../topics-view.ts";
import { groupEpochRecord, partitionMetadataTombstone } from "./consumer-group-records.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import { metadataHash } from "./metadata-hash.ts";

/** The topics with these names that exist. */
export function existingTopics(
  { topics }: GroupShardState,
  names: Iterable<string>,
): SubscribedTopic[] {
  return [...names].flatMap((name) => topics.byName(name) ?? []);
}

/**
 * Starts a new group epoch when the members or their subscriptions have changed, or when the hash
 * over the subscribed topics has. The hash is computed only after one of these topics has changed.
 */
export function refreshGroupEpoch(
  { state, step }: GroupContext,
  group: ConsumerGroup,
  { hasChanged, reason }: { hasChanged: boolean; reason: string },
): void {
  const { groupId } = group;
  const hash = metadataHash(existingTopics(state, group.subscribedTopics));
  if (hasChanged || hash !== group.metadataHash) {
    const epoch = group.groupEpoch + 1;
    step.write(groupEpochRecord(groupId, epoch, hash));
    const cause = hasChanged ? reason : "a subscribed topic changed";
    step.note(`group ${groupId} is rebalancing with epoch ${epoch}: ${cause}.`);
  }
  if (group.hasPartitionMetadata) step.write(partitionMetadataTombstone(groupId));
  group.isMetadataStale = false;
}

/** Topics were created, deleted or have grown: groups that read them compute their hash again. */
export function topicsChanged({ groups }: GroupShardState, topics: ReadonlySet<string>): void {
  for (const group of groups.values()) {
    if (group.type === "classic" || group.isMetadataStale) continue;
    for (const topic of topics) {
      if (group.isSubscribedTo(topic)) group.isMetadataStale = true;
    }
  }
}
