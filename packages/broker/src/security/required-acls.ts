import type { ApiError } from "@naru/protocol";
import { authorizationErrors, fullAccess, isAuthorized, type Caller } from "./access.ts";
import { CLUSTER_NAME, type AclOperation } from "./acl-codes.ts";

type CheckedResourceType = keyof typeof authorizationErrors;

/** A permission that an API requires. `docs/reference/permissions.md` is generated from these. */
export interface RequiredAcl<Request> {
  readonly operation: AclOperation;
  readonly resourceType: CheckedResourceType;
  /** Extracts the resource name from the request. If set, the check precedes the handler. */
  readonly resourceNameOf?: (request: Request) => string;
  /** For the documentation: the condition under which the permission is required. */
  readonly note?: string | undefined;
}

/** Requires a permission on the cluster. Without it, the whole request is rejected. */
export function onCluster(operation: AclOperation): RequiredAcl<unknown> {
  return { operation, resourceType: "CLUSTER", resourceNameOf: () => CLUSTER_NAME };
}

/** Requires a permission on the request's group. Without it, the whole request is rejected. */
export function onGroup(operation: AclOperation): RequiredAcl<{ readonly groupId: string }> {
  return { operation, resourceType: "GROUP", resourceNameOf: ({ groupId }) => groupId };
}

/** Requires a permission on the transactional id. Without it, the whole request is rejected. */
export function onTransactionalId(
  operation: AclOperation,
): RequiredAcl<{ readonly transactionalId: string }> {
  return {
    operation,
    resourceType: "TRANSACTIONAL_ID",
    resourceNameOf: ({ transactionalId }) => transactionalId,
  };
}

/** Declares a permission that the handler checks itself, per item or conditionally. */
export function checkedInHandler(
  operation: AclOperation,
  resourceType: CheckedResourceType,
  note?: string,
): RequiredAcl<unknown> {
  return { operation, resourceType, note };
}

/** Returns the error for the first request-level permission that the caller lacks, if any. */
export function missingAclError<Request>(
  requiredAcls: readonly RequiredAcl<Request>[],
  request: Request,
  caller: Caller,
): ApiError | undefined {
  if (caller.access === fullAccess) return undefined;
  for (const { operation, resourceType, resourceNameOf } of requiredAcls) {
    if (
      resourceNameOf === undefined ||
      isAuthorized(caller, operation, resourceType, resourceNameOf(request))
    )
      continue;
    return authorizationErrors[resourceType];
  }
  return undefined;
}
