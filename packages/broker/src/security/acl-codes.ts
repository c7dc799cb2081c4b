import type { Acl } from "../metadata/acls-image.ts";

/** The ACL operations and their protocol codes. */
export const aclOperations = {
  ALL: 2,
  READ: 3,
  WRITE: 4,
  CREATE: 5,
  DELETE: 6,
  ALTER: 7,
  DESCRIBE: 8,
  CLUSTER_ACTION: 9,
  DESCRIBE_CONFIGS: 10,
  ALTER_CONFIGS: 11,
  IDEMPOTENT_WRITE: 12,
  CREATE_TOKENS: 13,
  DESCRIBE_TOKENS: 14,
  TWO_PHASE_COMMIT: 15,
} as const;
export type AclOperation = keyof typeof aclOperations;

export const resourceTypes = {
  TOPIC: 2,
  GROUP: 3,
  CLUSTER: 4,
  TRANSACTIONAL_ID: 5,
  DELEGATION_TOKEN: 6,
  USER: 7,
} as const;
export type ResourceType = keyof typeof resourceTypes;

export const patternTypes = { LITERAL: 3, PREFIXED: 4 } as const;
export const permissionTypes = { DENY: 2, ALLOW: 3 } as const;

/** The name of the only resource of type CLUSTER. */
export const CLUSTER_NAME = "kafka-cluster";

/** Returns the name of a code in one of these tables, or undefined if the code is unknown. */
export function nameOfCode(
  table: Readonly<Record<string, number>>,
  code: number,
): string | undefined {
  return Object.keys(table).find((name) => table[name] === code);
}

/** Returns an ACL with its codes replaced by names, in the field order that Kafka prints. */
export function namedAcl(acl: Acl): Record<keyof Acl, string | undefined> {
  return {
    resourceType: nameOfCode(resourceTypes, acl.resourceType),
    resourceName: acl.resourceName,
    patternType: nameOfCode(patternTypes, acl.patternType),
    principal: acl.principal,
    host: acl.host,
    operation: nameOfCode(aclOperations, acl.operation),
    permissionType: nameOfCode(permissionTypes, acl.permissionType),
  };
}
