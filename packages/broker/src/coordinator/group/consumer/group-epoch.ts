import type { GroupShardState } from "../group-shard-state.ts";
import type { GroupContext } from "../group-step.ts";
import type { SubscribedTopic } from "../topics-view.ts";
import { groupEpochRecord, partitionMetadataTombstone } from "./consumer-group-records.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import { metadataHash } from "./metadata-hash.ts";

/** Returns the topics with these names, skipping any that do not exist. */
export function existingTopics(
  { topics }: GroupShardState,
  names: Iterable<string>,
): SubscribedTopic[] {
  return [...names].flatMap((name) => topics.byName(name) ?? []);
}

/**
 * Bumps the group epoch if the members, their subscriptions or the metadata hash of the subscribed
 * topics have changed. Call it only if one of them may have changed, because it recomputes the
 * hash.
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
    step.logInfo(`group ${groupId} is rebalancing with epoch ${epoch}: ${cause}.`);
  }
  if (group.hasPartitionMetadata) step.write(partitionMetadataTombstone(groupId));
  group.isMetadataStale = false;
}

/** Marks a group's metadata as stale if a subscribed topic was created, deleted or expanded. */
export function markMetadataStale({ groups }: GroupShardState, topics: ReadonlySet<string>): void {
  for (const group of groups.values()) {
    if (group.type === "classic" || group.isMetadataStale) continue;
    for (const topic of topics) {
      if (group.isSubscribedTo(topic)) group.isMetadataStale = true;
    }
  }
}
