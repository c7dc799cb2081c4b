// Enum values are the protocol's wire values.

/** The types of resources that an ACL can protect. */
export enum AclResourceTypes {
  UNKNOWN = 0,
  ANY = 1,
  TOPIC = 2,
  GROUP = 3,
  CLUSTER = 4,
  TRANSACTIONAL_ID = 5,
  DELEGATION_TOKEN = 6,
}

/** How an ACL's resource name is matched. */
export enum ResourcePatternTypes {
  UNKNOWN = 0,
  ANY = 1,
  MATCH = 2,
  LITERAL = 3,
  PREFIXED = 4,
}

/** The operations that an ACL can allow or deny. */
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

/** Whether an ACL allows or denies its operation. */
export enum AclPermissionTypes {
  UNKNOWN = 0,
  ANY = 1,
  DENY = 2,
  ALLOW = 3,
}

/** The resources that an ACL applies to. */
export interface AclResource {
  resourceName: string;
  resourceType: AclResourceTypes;
  resourcePatternType: ResourcePatternTypes;
}

/** A principal's permission for one operation from one host. */
export interface Acl {
  /** Such as "User:alice". */
  principal: string;
  /** An IP address, or "*". */
  host: string;
  permissionType: AclPermissionTypes;
  operation: AclOperationTypes;
}

/** A complete ACL, as `createAcls` takes it. */
export type AclEntry = AclResource & Acl;

/** An omitted name, principal or host matches any value. */
export interface AclFilter extends Omit<AclEntry, "resourceName" | "principal" | "host"> {
  resourceName?: string;
  principal?: string;
  host?: string;
}

/** The broker's error code and message for one part of an ACL request. */
export interface AclOutcome {
  errorCode: number;
  errorMessage?: string;
}

/** A resource with its matching ACLs. */
export type DescribeAclResource = { acls: Acl[] } & AclResource;
/** The result of `describeAcls`. */
export interface DescribeAclResponse extends AclOutcome {
  resources: DescribeAclResource[];
  throttleTime: number;
}

/** An ACL that a filter of `deleteAcls` matched. */
export interface MatchingAcl extends AclEntry, AclOutcome {}
/** The result of one filter of `deleteAcls`. */
export interface DeleteAclFilterResponses extends AclOutcome {
  matchingAcls: MatchingAcl[];
}
/** The result of `deleteAcls`. */
export interface DeleteAclResponse {
  filterResponses: DeleteAclFilterResponses[];
  throttleTime: number;
}
