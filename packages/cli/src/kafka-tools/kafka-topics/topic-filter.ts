import type { ToolAdmin, TopicView } from "@naru/client/tools";
import type { TopicToolOptions } from "./flags.ts";

/** Returns the sorted topics that --topic names or matches, or all topics without it. */
export async function matchingTopics(
  admin: ToolAdmin,
  options: TopicToolOptions,
): Promise<TopicView[]> {
  const pattern = options.text("topic");
  const isSelected = pattern === undefined ? () => true : topicFilter(pattern);
  const topics = await admin.listTopics();
  return topics.filter(({ name, isInternal }) => {
    return isSelected(name) && !(isInternal && options.has("exclude-internal"));
  });
}

/** Compiles a topic filter: comma-separated regular expressions that must match the whole name. */
export function topicFilter(pattern: string): (name: string) => boolean {
  const expression = pattern
    .trim()
    .replaceAll(",", "|")
    .replaceAll(" ", "")
    .replaceAll(/^["']+|["']+$/g, "");
  try {
    const compiled = new RegExp(`^(?:${expression})$`, "u");
    return (name) => compiled.test(name);
  } catch {
    throw new Error(`${expression} is an invalid regex.`);
  }
}

/** Throws Kafka's error if a named topic was not found. */
export function checkTopicExists(found: readonly unknown[], options: TopicToolOptions): void {
  const name = options.text("topic");
  if (found.length === 0 && name !== undefined && !options.has("if-exists")) {
    throw new Error(`Topic '${name}' does not exist as expected`);
  }
}
