import type { Kafka } from "@naru/client";

/** Arguments of `naru start` that enable ACLs, and allow access to resources without any. */
export const authorizerArgs = [
  "--set=authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "--set=allow.everyone.if.no.acl.found=true",
];

/** Lets only loopback clients use the topic "guarded". CIDR ranges need `metadata.version` 32. */
export const cidrAcls = ["127.0.0.0/8", "::/120"].map(
  (host) =>
    ({
      resourceType: "topic",
      resourceName: "guarded",
      patternType: "literal",
      principal: "User:*",
      host,
      operation: "all",
      permissionType: "allow",
    }) as const,
);

/** Returns the cluster's finalized `metadata.version`. */
export async function metadataLevelOf(kafka: Kafka): Promise<number | undefined> {
  const { features } = await kafka.admin().describeFeatures();
  return features.find(({ name }) => name === "metadata.version")?.finalizedLevel;
}
