import { isAuthorized, type Access, type Caller } from "../security/access.ts";
import { aclOperations, CLUSTER_NAME, type AclOperation } from "../security/acl-codes.ts";

const topicOperations: readonly AclOperation[] = [
  "READ",
  "WRITE",
  "CREATE",
  "DESCRIBE",
  "DELETE",
  "ALTER",
  "DESCRIBE_CONFIGS",
  "ALTER_CONFIGS",
];
const clusterAclOperations: readonly AclOperation[] = [
  "CREATE",
  "CLUSTER_ACTION",
  "DESCRIBE_CONFIGS",
  "ALTER_CONFIGS",
  "IDEMPOTENT_WRITE",
  "ALTER",
  "DESCRIBE",
];

const groupOperations: readonly AclOperation[] = [
  "READ",
  "DESCRIBE",
  "DELETE",
  "DESCRIBE_CONFIGS",
  "ALTER_CONFIGS",
];

/** The field's value when the client did not request authorized operations. */
export const OPERATIONS_OMITTED = -2_147_483_648;

const operationsByType = {
  TOPIC: topicOperations,
  GROUP: groupOperations,
  CLUSTER: clusterAclOperations,
} as const;

/** Returns a bit field of the operations that a client may perform on a resource (KIP-430). */
export function authorizedOperations(
  access: Access,
  type: keyof typeof operationsByType,
  name: string,
): number {
  return operationsByType[type].reduce(
    (bits, operation) =>
      access.allows(operation, type, name) ? bits | (1 << aclOperations[operation]) : bits,
    0,
  );
}

/** Returns the authorized cluster operations, or 0 if the client lacks DESCRIBE on the cluster. */
export function clusterOperations(caller: Caller): number {
  if (!isAuthorized(caller, "DESCRIBE", "CLUSTER", CLUSTER_NAME)) return 0;
  return authorizedOperations(caller.access, "CLUSTER", CLUSTER_NAME);
}
