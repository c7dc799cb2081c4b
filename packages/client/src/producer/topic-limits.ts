import { describeConfigsCall } from "@naru/protocol/messages/describe-configs";
import { withFallback } from "../admin/calls/version-fallback.ts";
import { resourceTypes } from "../admin/configs/config-resources.ts";
import { authorizedTopicOperations } from "../admin/topics/describe-topics.ts";
import type { Cluster } from "../cluster/cluster.ts";

/** The settings by which a leader validates a topic's batches. */
export interface TopicLimits {
  readonly batchBytes: number;
  readonly requiresKeys: boolean;
  /** How far a timestamp may be before or after the broker's time. */
  readonly beforeMs: number;
  readonly afterMs: number;
}

const KEYS = {
  bytes: "max.message.bytes",
  policy: "cleanup.policy",
  before: "message.timestamp.before.max.ms",
  after: "message.timestamp.after.max.ms",
  difference: "message.timestamp.difference.max.ms",
};

/** Returns undefined if the client may not read the topic's configuration. */
export async function readTopicLimits(
  cluster: Cluster,
  topic: string,
): Promise<TopicLimits | undefined> {
  // A broker logs a denied DescribeConfigs request, but not this check. It needs Kafka 2.3.
  const mayRead = authorizedTopicOperations(cluster, topic).then((operations) =>
    operations.includes("describeConfigs"),
  );
  if (!(await withFallback(mayRead, () => true))) return undefined;

  const resource = { resourceType: resourceTypes.topic, resourceName: topic };
  const { results } = await cluster.requestAny(describeConfigsCall, {
    resources: [{ ...resource, configurationKeys: Object.values(KEYS) }],
  });
  const values = new Map(results[0]?.configs.map(({ name, value }) => [name, value]));
  if (!values.get(KEYS.bytes)) return undefined;

  const limitOf = (key: string): number => Number(values.get(key) ?? Infinity);
  return {
    batchBytes: limitOf(KEYS.bytes),
    requiresKeys: values.get(KEYS.policy) !== "delete",
    beforeMs: Math.min(limitOf(KEYS.before), limitOf(KEYS.difference)),
    afterMs: Math.min(limitOf(KEYS.after), limitOf(KEYS.difference)),
  };
}
