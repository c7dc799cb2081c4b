/**
 * The authorization logic of Kafka's StandardAuthorizer, for a principal that is not a super user.
 * The first condition that holds determines the result:
 *
 *   1. a matching ACL denies the operation            denied
 *   2. a matching ACL allows the operation            allowed
 *   3. the resource has any ACL, for any principal    denied
 *   4. the resource has no ACL                        allow.everyone.if.no.acl.found
 */
import type { Acl, AclsImage, ResourcePattern } from "../metadata/acls-image.ts";
import {
  aclOperations,
  patternTypes,
  permissionTypes,
  resourceTypes,
  type AclOperation,
  type ResourceType,
} from "./acl-codes.ts";
import { IPV4_LOOPBACK, IPV6_LOOPBACK } from "./added-loopback.ts";
import { hostMatches } from "./cidr.ts";

/** A principal, such as `User:alice`, and the address that it connects from. */
export interface Requestor {
  readonly principal: string;
  readonly host: string;
  /** Whether ACLs for 127.0.0.1 also apply, because the client uses the added ::1 socket. */
  readonly isOnAddedLoopback?: boolean;
}

/** An operation on one resource. */
export interface Action {
  readonly operation: AclOperation;
  readonly resourceType: ResourceType;
  readonly resourceName: string;
}

/** The ACL that determines the result, or the reason why there is none (cases 3 and 4 above). */
export type AclFinding<Entry = Acl> = Entry | "none-applies" | "no-acl-found";

/** An ACL without its resource pattern. */
type AclEntry = Omit<Acl, keyof ResourcePattern>;

const { LITERAL, PREFIXED } = patternTypes;
const { ALL, READ, WRITE, DELETE, ALTER, ALTER_CONFIGS } = aclOperations;

/** For an operation, the other operations whose ALLOW implies it. A DENY implies nothing. */
const impliedBy: Partial<Record<AclOperation, readonly number[]>> = {
  DESCRIBE: [READ, WRITE, DELETE, ALTER],
  DESCRIBE_CONFIGS: [ALTER_CONFIGS],
};

/** Finds the ACL that determines the result, among the ACLs of one resource. */
export function decidingAcl<Entry extends AclEntry>(
  acls: Iterable<Entry>,
  requestor: Requestor,
  operation: AclOperation,
): AclFinding<Entry> {
  let finding: AclFinding<Entry> = "no-acl-found";
  for (const acl of acls) {
    if (finding === "no-acl-found") finding = "none-applies";
    if (!appliesTo(acl, requestor)) continue;
    if (isDeny(acl)) {
      if (hasOperation(acl, operation)) return acl;
    } else if (
      hasOperation(acl, operation) ||
      impliedBy[operation]?.includes(acl.operation) === true
    ) {
      finding = acl;
    }
  }

  return finding;
}

/** Yields the ACLs whose pattern matches a resource: by wildcard, by prefix or by literal name. */
export function* aclsForResource(acls: AclsImage, action: Action): Generator<Acl> {
  const resourceType = resourceTypes[action.resourceType];
  const { resourceName } = action;
  yield* acls.of({ resourceType, patternType: LITERAL, resourceName: "*" });
  for (const length of acls.nameLengths()) {
    if (length > resourceName.length) break;
    const prefix = resourceName.slice(0, length);
    yield* acls.of({ resourceType, patternType: PREFIXED, resourceName: prefix });
  }
  yield* acls.of({ resourceType, patternType: LITERAL, resourceName });
}

/**
 * Returns whether an ACL allows WRITE on some topic that no DENY covers, like Kafka's
 * `authorizeByResourceType`.
 */
export function hasWritableTopic(acls: AclsImage, requestor: Requestor): boolean {
  const applies = (acl: Acl): boolean => appliesTo(acl, requestor) && hasOperation(acl, "WRITE");
  for (const { record: allow } of acls.records()) {
    if (allow.resourceType !== resourceTypes.TOPIC || isDeny(allow) || !applies(allow)) continue;
    const { resourceName } = allow;
    const topicAcls = aclsForResource(acls, {
      operation: "WRITE",
      resourceType: "TOPIC",
      resourceName,
    });
    if (![...topicAcls].some((acl) => isDeny(acl) && applies(acl) && covers(acl, allow)))
      return true;
  }
  return false;
}

export function isDeny({ permissionType }: AclEntry): boolean {
  return permissionType !== permissionTypes.ALLOW;
}

/** Returns whether a DENY that matches an ALLOW's resource name covers all of its topics. */
function covers(deny: Acl, allow: Acl): boolean {
  if (isWildcard(deny)) return true;
  return !isWildcard(allow) && (deny.patternType === PREFIXED || allow.patternType === LITERAL);
}

function isWildcard({ patternType, resourceName }: Acl): boolean {
  return patternType === LITERAL && resourceName === "*";
}

function appliesTo(acl: AclEntry, requestor: Requestor): boolean {
  if (acl.principal !== requestor.principal && acl.principal !== "User:*") return false;
  if (hostMatches(acl.host, requestor.host)) return true;
  if (requestor.isOnAddedLoopback !== true) return false;

  // Kafka matches only the spelling 0:0:0:0:0:0:0:1, so an ALLOW for ::1 grants nothing.
  return hostMatches(acl.host, IPV4_LOOPBACK) || (isDeny(acl) && acl.host === IPV6_LOOPBACK);
}

function hasOperation(acl: AclEntry, operation: AclOperation): boolean {
  return acl.operation === ALL || acl.operation === aclOperations[operation];
}
