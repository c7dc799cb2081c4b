import type { AclBinding } from "@naru/client";

export type Operation = AclBinding["operation"];
export type ResourceType = AclBinding["resourceType"];

export const CLUSTER_NAME = "kafka-cluster";

/** The operations that apply to each resource type, in addition to `all`. */
export const operationsOn: Readonly<Record<ResourceType, readonly Operation[]>> = {
  topic: [
    "read",
    "write",
    "create",
    "delete",
    "alter",
    "describe",
    "describeConfigs",
    "alterConfigs",
  ],
  group: ["read", "delete", "describe", "describeConfigs", "alterConfigs"],
  cluster: [
    "create",
    "alter",
    "describe",
    "clusterAction",
    "describeConfigs",
    "alterConfigs",
    "idempotentWrite",
  ],
  transactionalId: ["write", "describe", "twoPhaseCommit"],
  delegationToken: ["describe"],
  user: ["createTokens", "describeTokens"],
};

type Role = Partial<Record<ResourceType, readonly Operation[]>>;

/**
 * The operations that `kafka-acls --producer` and `--consumer` allow. The first operation of each
 * list is the primary one, which `acl deny` denies.
 */
export const roles: Readonly<Record<"producer" | "consumer", Role>> = {
  producer: { topic: ["write", "create", "describe"], transactionalId: ["write", "describe"] },
  consumer: { topic: ["read", "describe"], group: ["read"] },
};

/** Converts a camel-case name to Kafka's spelling: `describeConfigs` becomes DESCRIBE_CONFIGS. */
export function kafkaName(name: string): string {
  return name.replaceAll(/[A-Z]/g, "_$&").toUpperCase();
}

/**
 * Parses an operation name, ignoring case, hyphens and underscores. Returns undefined if the
 * resource type has no such operation.
 */
export function parseOperation(text: string, type: ResourceType): Operation | undefined {
  const normalized = text.trim().replaceAll(/[_-]/g, "").toLowerCase();
  return [...operationsOn[type], "all" as const].find((name) => name.toLowerCase() === normalized);
}
