import type { ApiError } from "@naru/protocol";
import { authorizationErrors, fullAccess, isAuthorized, type Caller } from "./access.ts";
import { CLUSTER_NAME, type AclOperation } from "./acl-codes.ts";

type CheckedType = keyof typeof authorizationErrors;

/** A permission that an API requires. `docs/reference/permissions.md` is generated from these. */
export interface Need<Request> {
  readonly operation: AclOperation;
  readonly resourceType: CheckedType;
  /** Extracts the resource name from the request. If set, the check precedes the handler. */
  readonly nameIn?: (request: Request) => string;
  /** For the documentation: the condition under which the permission is required. */
  readonly note?: string | undefined;
}

/** Requires a permission on the cluster. Without it, the whole request is rejected. */
export function onCluster(operation: AclOperation): Need<unknown> {
  return { operation, resourceType: "CLUSTER", nameIn: () => CLUSTER_NAME };
}

/** Requires a permission on the request's group. Without it, the whole request is rejected. */
export function onGroup(operation: AclOperation): Need<{ readonly groupId: string }> {
  return { operation, resourceType: "GROUP", nameIn: ({ groupId }) => groupId };
}

/** Requires a permission on the transactional id. Without it, the whole request is rejected. */
export function onTransactionalId(
  operation: AclOperation,
): Need<{ readonly transactionalId: string }> {
  return {
    operation,
    resourceType: "TRANSACTIONAL_ID",
    nameIn: ({ transactionalId }) => transactionalId,
  };
}

/** Declares a permission that the handler checks itself, per item or conditionally. */
export function inHandler(
  operation: AclOperation,
  resourceType: CheckedType,
  note?: string,
): Need<unknown> {
  return { operation, resourceType, note };
}

/** Returns the error for the first request-level permission that the caller lacks, if any. */
export function unmetNeed<Request>(
  needs: readonly Need<Request>[],
  request: Request,
  caller: Caller,
): ApiError | undefined {
  if (caller.access === fullAccess) return undefined;
  for (const { operation, resourceType, nameIn } of needs) {
    if (nameIn === undefined || isAuthorized(caller, operation, resourceType, nameIn(request)))
      continue;
    return authorizationErrors[resourceType];
  }
  return undefined;
}
