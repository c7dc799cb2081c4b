import type { Admin, TopicPartition } from "@naru/client";
import { hasPartitionTime, possibleOwners } from "@naru/streams/tools";

/** The state of a streams application that has no active members. */
export interface StoppedApplication {
  readonly hasGroup: boolean;
  /** All topics in the cluster. */
  readonly topics: readonly string[];
  /** The partitions for which the application has committed offsets. */
  readonly committedPartitions: readonly TopicPartition[];
  /** Returns the applications that can own a topic, or none unless this one is among them. */
  readonly ownersOf: (topic: string) => readonly string[];
  /** Returns whether a topic's name fits a streams application that has a longer ID. */
  readonly fitsSibling: (topic: string) => boolean;
  /** Removes the members that `force` has allowed. */
  readonly removeMembers: () => Promise<void>;
}

/** Describes an application for a reset. Throws if it has members, unless `force` is set. */
export async function describeStoppedApplication(
  admin: Admin,
  applicationId: string,
  {
    force,
    inputs = [],
  }: { readonly force: boolean; readonly inputs: readonly string[] | undefined },
): Promise<StoppedApplication> {
  const groupIds = (await admin.listGroups()).map(({ groupId }) => groupId);
  const hasGroup = groupIds.includes(applicationId);
  const members = hasGroup ? (await admin.describeConsumerGroups([applicationId]))[0]!.members : [];
  if (members.length > 0 && !force) {
    throw new Error(
      `Consumer group '${applicationId}' is still active, with members on ` +
        `${members.map(({ host }) => host).join(", ")}. Stop all instances first. Killed ` +
        "instances and Java instances remain members for 45 s. Use --force to remove them.",
    );
  }
  const removeMembers = async (): Promise<void> => {
    const reason = "the application is reset";
    if (members.length > 0) await admin.removeMembersFromConsumerGroup(applicationId, { reason });
  };

  const topics = (await admin.listTopics()).map(({ name }) => name).sort();
  const committedPartitions = (await admin.listConsumerGroupOffsets(applicationId)).filter(
    ({ topic }) => topics.includes(topic),
  );
  // A "-changelog" topic with committed offsets is an input, as real changelogs have none.
  const isInput = (name: string): boolean =>
    inputs.includes(name) ||
    (name.endsWith("-changelog") && committedPartitions.some(({ topic }) => topic === name));

  const ownerLists = topics.map((topic) => possibleOwners(topic, topics));
  const owners = new Set(ownerLists.filter((ids) => ids.includes(applicationId)).flat());
  const offsets = new Map([[applicationId, committedPartitions]]);
  // Offsets that cannot be read are no evidence, so the owner stays undecided.
  for (const id of groupIds.filter((each) => owners.has(each) && each !== applicationId))
    offsets.set(id, await admin.listConsumerGroupOffsets(id).catch(() => []));

  const isStreams = (id: string): boolean =>
    (offsets.get(id) ?? []).some(({ metadata }) => hasPartitionTime(metadata ?? ""));
  const possibleIds = groupIds.filter((id) => isStreams(id) || offsets.get(id)?.length === 0);

  // Every hyphenated ID has shorter prefixes. One counts only if it has its own topic, or a group
  // that may be a streams application.
  const knownIds = new Set([
    ...possibleIds,
    ...ownerLists.filter((ids) => ids.length === 1).flat(),
  ]);
  const mayExist = (id: string): boolean => id.length >= applicationId.length || knownIds.has(id);

  const ownersOf = (topic: string): readonly string[] => {
    const ids = narrowByOffsets(topic, possibleOwners(topic, topics).filter(mayExist), offsets);
    if (!ids.includes(applicationId) || isInput(topic)) return [];

    // Indirect evidence does not rule out an existing group with a longer ID.
    const longerIds = possibleOwners(topic, []).filter((id) => id.length > applicationId.length);
    return [...new Set([...ids, ...longerIds.filter((id) => groupIds.includes(id))])];
  };
  const fitsSibling = (topic: string): boolean =>
    narrowByOffsets(topic, ownersOf(topic), offsets).some(
      (id) => id.length > applicationId.length && isStreams(id),
    );
  return { hasGroup, topics, committedPartitions, ownersOf, fitsSibling, removeMembers };
}

/** An application consumes its repartition topics, and names them after their stores. */
function narrowByOffsets(
  internalTopic: string,
  owners: readonly string[],
  offsets: ReadonlyMap<string, readonly TopicPartition[]>,
): readonly string[] {
  const repartitionTopic = internalTopic.replace(/-changelog$/, "-repartition");
  const readers = owners.filter((id) =>
    offsets.get(id)?.some(({ topic }) => topic === repartitionTopic),
  );
  return readers.length > 0 ? readers : owners;
}

/** Returns the internal topics among `names`. Throws with `advice` if an owner is unknown. */
export function inferInternalTopics(
  names: readonly string[],
  { ownersOf, fitsSibling }: StoppedApplication,
  advice: string,
): string[] {
  const topics = names.filter((topic) => ownersOf(topic).length > 0 && !fitsSibling(topic));
  const ambiguous = topics.filter((topic) => ownersOf(topic).length > 1);
  if (ambiguous.length === 0) return topics;

  const certain = topics.filter((topic) => !ambiguous.includes(topic));
  throw new Error(
    [
      "Nothing was changed, because these topic names fit more than one application ID:",
      ...ambiguous.map((topic) => `  ${topic} (${ownersOf(topic).join(" or ")})`),
      ...(certain.length > 0 ? [`The application's other topics are: ${certain.join(", ")}`] : []),
      advice,
    ].join("\n"),
  );
}

/** Returns the message for an application that has neither a group nor internal topics. */
export function unknownApplicationText(applicationId: string): string {
  return `Application '${applicationId}' does not exist. Run 'naru group list' to list groups.`;
}
