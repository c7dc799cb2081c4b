// Enum values are the protocol's wire values.

export enum AclResourceTypes {
  UNKNOWN = 0,
  ANY = 1,
  TOPIC = 2,
  GROUP = 3,
  CLUSTER = 4,
  TRANSACTIONAL_ID = 5,
  DELEGATION_TOKEN = 6,
}

export enum ResourcePatternTypes {
  UNKNOWN = 0,
  ANY = 1,
  MATCH = 2,
  LITERAL = 3,
  PREFIXED = 4,
}

export enum AclOperationTypes {
  UNKNOWN = 0,
  ANY = 1,
  ALL = 2,
  READ = 3,
  WRITE = 4,
  CREATE = 5,
  DELETE = 6,
  ALTER = 7,
  DESCRIBE = 8,
  CLUSTER_ACTION = 9,
  DESCRIBE_CONFIGS = 10,
  ALTER_CONFIGS = 11,
  IDEMPOTENT_WRITE = 12,
}

export enum AclPermissionTypes {
  UNKNOWN = 0,
  ANY = 1,
  DENY = 2,
  ALLOW = 3,
}

export interface AclResource {
  resourceName: string;
  resourceType: AclResourceTypes;
  resourcePatternType: ResourcePatternTypes;
}

export interface Acl {
  /** Such as "User:alice". */
  principal: string;
  /** An IP address, or "*". */
  host: string;
  permissionType: AclPermissionTypes;
  operation: AclOperationTypes;
}

export type AclEntry = AclResource & Acl;

/** An omitted name, principal or host matches any value. */
export interface AclFilter extends Omit<AclEntry, "resourceName" | "principal" | "host"> {
  resourceName?: string;
  principal?: string;
  host?: string;
}

export interface AclOutcome {
  errorCode: number;
  errorMessage?: string;
}

export type DescribeAclResource = { acls: Acl[] } & AclResource;
export interface DescribeAclResponse extends AclOutcome {
  resources: DescribeAclResource[];
  throttleTime: number;
}

export interface MatchingAcl extends AclEntry, AclOutcome {}
export interface DeleteAclFilterResponses extends AclOutcome {
  matchingAcls: MatchingAcl[];
}
export interface DeleteAclResponse {
  filterResponses: DeleteAclFilterResponses[];
  throttleTime: number;
}
