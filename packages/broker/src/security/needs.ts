import type { ApiError } from "@naru/protocol";
import { authorizationErrors, fullAccess, may, type Caller } from "./access.ts";
import { CLUSTER_NAME, type AclOperation } from "./acl-codes.ts";

type CheckedType = keyof typeof authorizationErrors;

/** A permission that an API asks for. `docs/reference/permissions.md` is written from these. */
export interface Need<Request> {
  readonly operation: AclOperation;
  readonly resourceType: CheckedType;
  /** Names the resource of a whole request, which is then checked before its handler runs. */
  readonly nameIn?: (request: Request) => string;
  /** When it is needed, where that is not always; for the documentation. */
  readonly note?: string | undefined;
}

/** A permission on the cluster, without which the whole request is refused. */
export function onCluster(operation: AclOperation): Need<unknown> {
  return { operation, resourceType: "CLUSTER", nameIn: () => CLUSTER_NAME };
}

/** A permission on the request's group, without which the whole request is refused. */
export function onGroup(operation: AclOperation): Need<{ readonly groupId: string }> {
  return { operation, resourceType: "GROUP", nameIn: ({ groupId }) => groupId };
}

/** A permission on the request's transactional id, without which the whole request is refused. */
export function onTransactionalId(
  operation: AclOperation,
): Need<{ readonly transactionalId: string }> {
  return {
    operation,
    resourceType: "TRANSACTIONAL_ID",
    nameIn: ({ transactionalId }) => transactionalId,
  };
}

/** A permission that the handler checks itself: for each item, or on a condition. */
export function inHandler(
  operation: AclOperation,
  resourceType: CheckedType,
  note?: string,
): Need<unknown> {
  return { operation, resourceType, note };
}

/** The error for the first need of the whole request that its sender does not meet. */
export function unmetNeed<Request>(
  needs: readonly Need<Request>[],
  request: Request,
  caller: Caller,
): ApiError | undefined {
  if (caller.access === fullAccess) return undefined;
  for (const { operation, resourceType, nameIn } of needs) {
    if (nameIn === undefined || may(caller, operation, resourceType, nameIn(request))) continue;
    return authorizationErrors[resourceType];
  }
  return undefined;
}
