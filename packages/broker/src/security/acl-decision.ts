/**
 * The decision of Kafka's StandardAuthorizer for a principal that is no superuser:
 *
 *   1. an ACL that applies denies                     denied
 *   2. an ACL that applies allows                     allowed
 *   3. any ACL names the resource, for anybody        denied
 *   4. no ACL names it                                allow.everyone.if.no.acl.found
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
import { hostMatches } from "./cidr.ts";

/** A principal (`User:alice`) and the address that it comes from. */
export interface Requestor {
  readonly principal: string;
  readonly host: string;
}

/** An operation on one resource. */
export interface Action {
  readonly operation: AclOperation;
  readonly resourceType: ResourceType;
  readonly resourceName: string;
}

/** The ACL that decides, or why none does: steps 3 and 4 above. */
export type AclFinding<Entry = Acl> = Entry | "none-applies" | "no-acl-found";

/** An ACL without its resource. */
type AclEntry = Omit<Acl, keyof ResourcePattern>;

const { LITERAL, PREFIXED } = patternTypes;
const { ALL, READ, WRITE, DELETE, ALTER, ALTER_CONFIGS } = aclOperations;

/** The operations whose ALLOW includes another one. A DENY includes none. */
const impliedBy: Partial<Record<AclOperation, readonly number[]>> = {
  DESCRIBE: [READ, WRITE, DELETE, ALTER],
  DESCRIBE_CONFIGS: [ALTER_CONFIGS],
};

/** Finds the ACL that decides, among those that name a resource. */
export function decidingAcl<Entry extends AclEntry>(
  acls: Iterable<Entry>,
  who: Requestor,
  operation: AclOperation,
): AclFinding<Entry> {
  let finding: AclFinding<Entry> = "no-acl-found";
  for (const acl of acls) {
    if (finding === "no-acl-found") finding = "none-applies";
    if (!isFor(acl, who)) continue;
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

/** The ACLs that name a resource: by `*`, by a prefix, or by its whole name. */
export function* aclsNaming(acls: AclsImage, action: Action): Generator<Acl> {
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

/** Whether some ACL allows WRITE on topics that no DENY covers: `authorizeByResourceType`. */
export function hasWritableTopic(acls: AclsImage, who: Requestor): boolean {
  const applies = (acl: Acl): boolean => isFor(acl, who) && hasOperation(acl, "WRITE");
  for (const { record: allow } of acls.records()) {
    if (allow.resourceType !== resourceTypes.TOPIC || isDeny(allow) || !applies(allow)) continue;
    const { resourceName } = allow;
    const others = aclsNaming(acls, { operation: "WRITE", resourceType: "TOPIC", resourceName });
    if (![...others].some((acl) => isDeny(acl) && applies(acl) && covers(acl, allow))) return true;
  }
  return false;
}

export function isDeny({ permissionType }: AclEntry): boolean {
  return permissionType !== permissionTypes.ALLOW;
}

/** Whether a DENY that matches the name of an ALLOW leaves no topic of that ALLOW. */
function covers(deny: Acl, allow: Acl): boolean {
  if (isWildcard(deny)) return true;
  return !isWildcard(allow) && (deny.patternType === PREFIXED || allow.patternType === LITERAL);
}

function isWildcard({ patternType, resourceName }: Acl): boolean {
  return patternType === LITERAL && resourceName === "*";
}

function isFor({ principal, host }: AclEntry, who: Requestor): boolean {
  return (principal === who.principal || principal === "User:*") && hostMatches(host, who.host);
}

function hasOperation(acl: AclEntry, operation: AclOperation): boolean {
  return acl.operation === ALL || acl.operation === aclOperations[operation];
}
