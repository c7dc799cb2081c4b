import { may, type Access, type Caller } from "../security/access.ts";
import { aclOperations, CLUSTER_NAME, type AclOperation } from "../security/acl-codes.ts";

const onTopics: readonly AclOperation[] = [
  "READ",
  "WRITE",
  "CREATE",
  "DESCRIBE",
  "DELETE",
  "ALTER",
  "DESCRIBE_CONFIGS",
  "ALTER_CONFIGS",
];
const onCluster: readonly AclOperation[] = [
  "CREATE",
  "CLUSTER_ACTION",
  "DESCRIBE_CONFIGS",
  "ALTER_CONFIGS",
  "IDEMPOTENT_WRITE",
  "ALTER",
  "DESCRIBE",
];

const onGroups: readonly AclOperation[] = [
  "READ",
  "DESCRIBE",
  "DELETE",
  "DESCRIBE_CONFIGS",
  "ALTER_CONFIGS",
];

/** The value of the field when the client did not ask for authorized operations. */
export const OPERATIONS_NOT_ASKED = -2_147_483_648;

const supported = { TOPIC: onTopics, GROUP: onGroups, CLUSTER: onCluster } as const;

/** One bit for each operation that a client may do with a resource (KIP-430). */
export function authorizedOperations(
  access: Access,
  type: keyof typeof supported,
  name: string,
): number {
  return supported[type].reduce(
    (bits, operation) =>
      access.allows(operation, type, name) ? bits | (1 << aclOperations[operation]) : bits,
    0,
  );
}

/** The operations on the cluster; none for a client that may not describe it. */
export function clusterOperations(caller: Caller): number {
  if (!may(caller, "DESCRIBE", "CLUSTER", CLUSTER_NAME)) return 0;
  return authorizedOperations(caller.access, "CLUSTER", CLUSTER_NAME);
}
