import { createHash } from "node:crypto";
import * as fs from "node:fs";
import * as path from "node:path";
import { Kafka } from "@naru/client";
import { fromProperties } from "@naru/client/config";

/**
 * Creates a client, which authenticates as the admin user if the fixture was made with `--secure`.
 */
export function clientOf(directory: string, bootstrapServers: string): Kafka {
  const file = path.join(directory, "secure/admin.properties");
  const authOptions = fs.existsSync(file) ? fromProperties(fs.readFileSync(file, "utf8")) : {};
  return new Kafka({ ...authOptions, bootstrapServers });
}

/** The record that a follower of the `saved-records` fixture has truncated. */
export const TRUNCATED_VALUE = "only on one replica";

/** Returns the paths of the files in which the brokers of a cluster saved truncated records. */
export function savedFiles(directory: string): string[] {
  return fs.globSync(path.join(directory, "data/*/*committed.log"));
}

/** The record after the gap in the `detached-segments` fixture starts with this text. */
export const DETACHED_VALUE = "after the gap";

/** The topic of the `emptied-replica` fixture that has no leader, and so cannot be read. */
export const EMPTIED_TOPIC = "emptied";

/** Returns a sorted description of the cluster's data as clients see it, with one fact per line. */
export async function contentsOf(
  kafka: Kafka,
  { isSecure }: { isSecure: boolean },
): Promise<string[]> {
  const admin = kafka.admin();
  const lines = [`cluster ${(await admin.describeCluster()).clusterId}`];
  const add = (kind: string, ...fields: unknown[]): void => {
    lines.push(`${kind} ${JSON.stringify(fields)}`);
  };
  const topics = (await admin.listTopics())
    .map(({ name }) => name)
    .filter((name) => !name.startsWith("__") && name !== EMPTIED_TOPIC);
  for (const { name, topicId, partitions } of await admin.describeTopics(topics)) {
    add(
      "topic",
      name,
      topicId,
      partitions.map(({ replicas }) => replicas),
    );
    const [config] = await admin.describeConfigs([{ type: "topic", name }]);
    for (const entry of config!.entries.values()) {
      if (entry.source === "topicConfig") add("config", name, entry.name, entry.value);
    }
  }
  for (const isolationLevel of ["read_committed", "read_uncommitted"] as const) {
    await using consumer = kafka.consumer({ topics, isolationLevel, autoOffsetReset: "earliest" });
    for await (const record of consumer.records({ until: "end" })) {
      const { topic, partition, offset, timestamp, key, value, headers } = record;
      const digest = createHash("sha256")
        .update(JSON.stringify([key, value, headers]))
        .digest("hex");
      add(isolationLevel, topic, partition, offset, timestamp, digest.slice(0, 16));
    }
  }
  for (const { groupId } of (await admin.listGroups()).filter(({ type }) => type !== "share")) {
    for (const each of await admin.listConsumerGroupOffsets(groupId)) {
      add("offset", groupId, each.topic, each.partition, each.offset, each.metadata);
    }
  }
  if (isSecure) {
    for (const { user, credentials } of await admin.describeUserScramCredentials()) {
      for (const { mechanism, iterations } of credentials) add("user", user, mechanism, iterations);
    }
    for (const acl of await admin.describeAcls()) {
      add(
        "acl",
        acl.principal,
        acl.permissionType,
        acl.operation,
        acl.resourceType,
        acl.resourceName,
      );
    }
  }
  return lines.toSorted();
}
