import type { AclBinding } from "@naru/client";

export type Operation = AclBinding["operation"];
export type ResourceType = AclBinding["resourceType"];

export const CLUSTER_NAME = "kafka-cluster";

/** The operations that mean something for each type of resource, beside `all`. */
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
 * What `kafka-acls --producer` and `--consumer` allow. The first operation is the essential one.
 */
export const roles: Readonly<Record<"producer" | "consumer", Role>> = {
  producer: { topic: ["write", "create", "describe"], transactionalId: ["write", "describe"] },
  consumer: { topic: ["read", "describe"], group: ["read"] },
};

/** `describeConfigs` is DESCRIBE_CONFIGS in Kafka. */
export function kafkaName(name: string): string {
  return name.replaceAll(/[A-Z]/g, "_$&").toUpperCase();
}

/** The operation of a word in any spelling; undefined when this type of resource has none such. */
export function operationNamed(word: string, type: ResourceType): Operation | undefined {
  const letters = word.trim().replaceAll(/[_-]/g, "").toLowerCase();
  return [...operationsOn[type], "all" as const].find((name) => name.toLowerCase() === letters);
}
