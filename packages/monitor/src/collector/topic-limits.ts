import { describeConfigsCall, describeLogDirsCall } from "@naru/client/tools";
import { groupBy } from "@naru/runtime";
import type { TopicLimits, WatchedTopic } from "../watched/watched-topic.ts";
import { byLeader } from "./log-offsets.ts";
import type { Look } from "./look.ts";

const TOPIC_RESOURCE = 2;
const configurationKeys = [
  "cleanup.policy",
  "retention.ms",
  "retention.bytes",
  "min.insync.replicas",
];
const byFirstLeader = {
  brokerOf: ({ logs }: WatchedTopic): number =>
    logs.find(({ endOffset }) => endOffset !== null)?.view.leaderId ?? -1,
  size: 200,
};

/** Learns how long and how much these topics keep. */
export async function readTopicLimits(look: Look, topics: readonly WatchedTopic[]): Promise<void> {
  await look.byBroker(topics, byFirstLeader, async (nodeId, own) => {
    const resources = own.map(({ name }) => ({
      resourceType: TOPIC_RESOURCE,
      resourceName: name,
      configurationKeys,
    }));
    const response = await look.ask(nodeId, describeConfigsCall, { resources });
    for (const { resourceName, errorCode, configs } of response?.results ?? []) {
      const topic = look.watched.topics.get(resourceName);
      if (
        topic === undefined ||
        !look.isGranted(errorCode, "DESCRIBE_CONFIGS on topic", resourceName)
      )
        continue;
      topic.limits = limitsOf(new Map(configs.map(({ name, value }) => [name, value])));
    }
  });
}

function limitsOf(values: ReadonlyMap<string, string | null>): TopicLimits {
  const policy = values.get("cleanup.policy") ?? "delete";
  const limit = (key: string): number => {
    const value = Number(values.get(key) ?? -1);
    return value >= 0 ? value : Infinity;
  };
  return {
    deletes: policy.includes("delete"),
    compacts: policy.includes("compact"),
    retentionMs: limit("retention.ms"),
    retentionBytes: limit("retention.bytes"),
    minInSyncReplicas: Number(values.get("min.insync.replicas") ?? 1),
  };
}

/** Learns how large records are, in those of these topics that have `retention.bytes`. */
export async function readRecordSizes(look: Look, topics: readonly WatchedTopic[]): Promise<void> {
  const bounded = topics
    .filter(({ limits }) => limits.retentionBytes < Infinity)
    .flatMap(({ logs }) => logs);
  await look.byBroker(bounded, byLeader, async (nodeId, own) => {
    const asked = Array.from(
      groupBy(own, ({ topic }) => topic.name),
      ([topic, logs]) => ({ topic, partitions: logs.map(({ view }) => view.index) }),
    );
    const response = await look.ask(nodeId, describeLogDirsCall, { topics: asked });
    if (response === undefined || !look.isGranted(response.errorCode, "DESCRIBE on", "the cluster"))
      return;
    for (const { name, partitions } of response.results.flatMap((folder) => folder.topics)) {
      for (const { partitionIndex, partitionSize, isFutureKey } of partitions) {
        const log = look.watched.log(name, partitionIndex);
        if (log === undefined || isFutureKey) continue;
        const records = (log.endOffset ?? 0) - log.startOffset;
        if (records > 0 && partitionSize > 0) log.bytesPerRecord = partitionSize / records;
      }
    }
  });
}
