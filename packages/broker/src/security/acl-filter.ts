import type { Acl, AclsImage } from "../metadata/acls-image.ts";
import { patternTypes } from "./acl-codes.ts";

/** A filter of DescribeAcls and DeleteAcls. null and the number 1 match everything. */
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
/** The pattern type that finds all ACLs which concern a name: `*` and prefixes, too. */
const MATCH = 2;

/** The ACLs that a filter matches, with their ids. */
export function filterAcls(acls: AclsImage, filter: AclFilter): (Acl & { readonly id: string })[] {
  const isCode = (wanted: number, code: number): boolean => wanted === ANY || wanted === code;
  return Array.from(acls.records(), ({ record }) => record).filter(
    (acl) =>
      isCode(filter.resourceTypeFilter, acl.resourceType) &&
      isCode(filter.operation, acl.operation) &&
      isCode(filter.permissionType, acl.permissionType) &&
      (filter.principalFilter ?? acl.principal) === acl.principal &&
      (filter.hostFilter ?? acl.host) === acl.host &&
      matchesPattern(filter, acl),
  );
}

function matchesPattern(filter: AclFilter, { patternType, resourceName }: Acl): boolean {
  const { patternTypeFilter: wanted = patternTypes.LITERAL, resourceNameFilter: name } = filter;
  if (wanted !== ANY && wanted !== MATCH && wanted !== patternType) return false;
  if (name === null || name === resourceName) return true;
  if (wanted !== MATCH) return false;
  return patternType === patternTypes.PREFIXED
    ? name.startsWith(resourceName)
    : resourceName === "*";
}
