import type { Acl, AclsImage } from "../metadata/acls-image.ts";
import { patternTypes } from "./acl-codes.ts";

/** A DescribeAcls or DeleteAcls filter. Null and the code 1 (ANY) match everything. */
export interface AclFilter {
  readonly resourceTypeFilter: number;
  readonly resourceNameFilter: string | null;
  readonly patternTypeFilter?: number | undefined;
  readonly principalFilter: string | null;
  readonly hostFilter: string | null;
  readonly operation: number;
  readonly permissionType: number;
}

const ANY = 1;
/** The filter pattern type that matches all ACLs affecting a name, even wildcards and prefixes. */
const MATCH = 2;

/** Returns the ACLs that match a filter, with their ids. */
export function filterAcls(acls: AclsImage, filter: AclFilter): (Acl & { readonly id: string })[] {
  const matchesCode = (requested: number, code: number): boolean =>
    requested === ANY || requested === code;
  return Array.from(acls.records(), ({ record }) => record).filter(
    (acl) =>
      matchesCode(filter.resourceTypeFilter, acl.resourceType) &&
      matchesCode(filter.operation, acl.operation) &&
      matchesCode(filter.permissionType, acl.permissionType) &&
      (filter.principalFilter ?? acl.principal) === acl.principal &&
      (filter.hostFilter ?? acl.host) === acl.host &&
      matchesPattern(filter, acl),
  );
}

function matchesPattern(filter: AclFilter, { patternType, resourceName }: Acl): boolean {
  const { patternTypeFilter: requested = patternTypes.LITERAL, resourceNameFilter: name } = filter;
  if (requested !== ANY && requested !== MATCH && requested !== patternType) return false;
  if (name === null || name === resourceName) return true;
  if (requested !== MATCH) return false;
  return patternType === patternTypes.PREFIXED
    ? name.startsWith(resourceName)
    : resourceName === "*";
}
