import type { ToolAdmin } from "@naru/client/tools";
import { outcomeError } from "./outcome-error.ts";
import type { TopicToolOptions } from "./flags.ts";
import { matchingTopics, checkTopicExists } from "./topic-filter.ts";

/** Runs --delete for every matching topic. Prints nothing on success. */
export async function deleteMatching(admin: ToolAdmin, options: TopicToolOptions): Promise<void> {
  const topics = await matchingTopics(admin, options);
  checkTopicExists(topics, options);
  if (topics.length === 0) return;
  const outcomes = await admin.deleteTopics(topics.map(({ name }) => name));
  const failed = outcomes.find(({ error }) => error !== "NONE");
  if (failed !== undefined) throw outcomeError(failed);
}
