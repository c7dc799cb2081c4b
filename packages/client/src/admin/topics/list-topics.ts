import type { Cluster } from "../../cluster/cluster.ts";
import { withAdminRetries, type AdminCallOptions } from "../calls/call-options.ts";

/** Options of `listTopics`. */
export interface ListTopicsOptions extends AdminCallOptions {
  /** Whether to include internal topics, such as `__consumer_offsets`. */
  readonly listInternal?: boolean | undefined;
}

/** A topic in the result of `listTopics`. */
export interface TopicListing {
  readonly name: string;
  readonly topicId: string;
  readonly isInternal: boolean;
}

/** Lists the topics that this client is authorized to describe, sorted by name. */
export async function listTopics(
  cluster: Cluster,
  options: ListTopicsOptions,
): Promise<TopicListing[]> {
  const failure = "admin: topics were not listed";
  const { topics } = await withAdminRetries(cluster, failure, options, () => cluster.refresh(null));
  return [...topics.values()]
    .filter(({ isInternal }) => options.listInternal === true || !isInternal)
    .map(({ name, topicId, isInternal }) => ({ name, topicId, isInternal }))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
}
