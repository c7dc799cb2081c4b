import type { Kafka } from "@naru/client";
import { clusterBehind } from "@naru/client/tools";
import { ProtocolError } from "@naru/protocol";

const REPLICATION_FACTOR = 3;

/**
 * Creates the schemas topic if it is missing, and returns its first offset. Throws if an existing
 * topic could lose schemas.
 */
export async function prepareTopic(kafka: Kafka, name: string): Promise<number> {
  const admin = kafka.admin();
  const cluster = clusterBehind(kafka);
  await cluster.withRetries(`Describing ${name}`, async () => {
    await cluster.refresh([name]);
    // A broker that is starting may not list itself yet.
    if (cluster.metadata.brokers.size === 0)
      throw new ProtocolError("LEADER_NOT_AVAILABLE", "The cluster has no active broker.");
  });
  if (cluster.metadata.errorOf(name) === "UNKNOWN_TOPIC_OR_PARTITION") {
    try {
      await admin.createTopic({
        name,
        numPartitions: 1,
        replicationFactor: Math.min(REPLICATION_FACTOR, cluster.metadata.brokers.size),
        configs: { "cleanup.policy": "compact" },
      });
      return 0;
    } catch (error) {
      if ((error as { code?: string }).code !== "TOPIC_ALREADY_EXISTS") throw error;
    }
  }

  // Another instance may have just created the topic.
  const [{ partitions }, [config]] = await cluster.withRetries(`Describing ${name}`, () =>
    Promise.all([admin.describeTopic(name), admin.describeConfigs([{ type: "topic", name }])]),
  );
  if (partitions.length !== 1)
    throw new Error(
      `Topic ${name} has ${partitions.length} partitions, but the schema registry needs exactly one. Use another topic.`,
    );
  const policy = config?.entries.get("cleanup.policy")?.value;
  if (policy !== "compact")
    throw new Error(
      `Topic ${name} has cleanup.policy=${policy}, so retention would delete schemas. Set cleanup.policy=compact.`,
    );

  const [start] = await admin.listOffsets([{ topic: name, partition: 0, spec: "earliest" }]);
  return start!.offset;
}
