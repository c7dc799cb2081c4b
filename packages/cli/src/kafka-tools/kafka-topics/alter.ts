import type { ToolAdmin } from "@naru/client/tools";
import { outcomeError } from "./outcome-error.ts";
import type { TopicToolOptions } from "./flags.ts";
import { replicaAssignment } from "./replica-assignment.ts";
import { matchingTopics, checkTopicExists } from "./topic-filter.ts";

/** Runs --alter: adds partitions to every matching topic. Prints nothing on success. */
export async function alter(admin: ToolAdmin, options: TopicToolOptions): Promise<void> {
  const topics = await matchingTopics(admin, options);
  checkTopicExists(topics, options);
  if (topics.length === 0) return;
  const totalCount = options.integer("partitions") ?? 0;
  const assignment = options.text("replica-assignment");
  const increases = topics.map(({ name, partitions }) => ({
    name,
    totalCount,
    // The leading entries of the assignment are for partitions that already exist.
    ...(assignment === undefined
      ? {}
      : { newAssignments: replicaAssignment(assignment).slice(partitions.length) }),
  }));
  const outcomes = await admin.createPartitions(increases);
  const failed = outcomes.find(({ error }) => error !== "NONE");
  if (failed !== undefined) throw outcomeError(failed);
}
