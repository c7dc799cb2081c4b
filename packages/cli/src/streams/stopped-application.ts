import type { Admin, TopicPartition } from "@naru/client";
import { internalTopicsAmong } from "@naru/streams/tools";

/** The state of a streams application that has no active members. */
export interface StoppedApplication {
  readonly hasGroup: boolean;
  /** All groups in the cluster. */
  readonly groupIds: readonly string[];
  /** All topics in the cluster. */
  readonly topics: readonly string[];
  /** The partitions for which the application has committed offsets. */
  readonly read: readonly TopicPartition[];
  readonly internalTopics: readonly string[];
}

/** Describes an application for a reset. Throws if it has members, unless `force` removes them. */
export async function stoppedApplication(
  admin: Admin,
  applicationId: string,
  {
    force,
    dryRun,
    inputs = [],
  }: { readonly force: boolean; readonly dryRun: boolean; readonly inputs?: readonly string[] },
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
  if (members.length > 0 && !dryRun)
    await admin.removeMembersFromConsumerGroup(applicationId, {
      reason: "the application is reset",
    });
  const topics = (await admin.listTopics()).map(({ name }) => name).sort();
  const read = (await admin.listConsumerGroupOffsets(applicationId)).filter(({ topic }) =>
    topics.includes(topic),
  );
  // A "-changelog" topic with committed offsets is an input, as real changelogs have none.
  const isInput = (name: string): boolean =>
    inputs.includes(name) ||
    (name.endsWith("-changelog") && read.some(({ topic }) => topic === name));
  const internalTopics = internalTopicsAmong(topics, applicationId, groupIds).filter(
    (name) => !isInput(name),
  );
  return { hasGroup, groupIds, topics, read, internalTopics };
}

/** Returns the subjects of the application's internal topics, including deleted topics. */
export function internalSubjectsAmong(
  subjects: readonly string[],
  applicationId: string,
  { groupIds, topics, internalTopics }: StoppedApplication,
): string[] {
  return subjects.filter((subject) => {
    // A foreign-key join also has subjects for the parts of its subscriptions.
    const topic = /^(.+?)(?:(?<=-topic)-(?:pk|fk|vh))?-(?:key|value)$/.exec(subject)?.[1];
    if (topic === undefined) return false;

    if (topics.includes(topic)) return internalTopics.includes(topic);
    return internalTopicsAmong([topic], applicationId, groupIds).length > 0;
  });
}
