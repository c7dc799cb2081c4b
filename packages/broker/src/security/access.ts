import type { ApiError } from "@naru/protocol";
import { configResourceTypes } from "../metadata/configs-image.ts";
import { CLUSTER_NAME, type AclOperation, type ResourceType } from "./acl-codes.ts";
import type { Action } from "./acl-decision.ts";

/** The permissions of one principal from one host. They reflect later ACL changes. */
export interface Access {
  /** Authorizes without logging a denial, for filtering lists and for authorized operations. */
  allows(operation: AclOperation, resourceType: ResourceType, resourceName: string): boolean;
  /** Returns whether the principal may be able to write to at least one topic. */
  allowsWritingSomeTopic(): boolean;
  /** Reports that an action was denied to a request of the given API. */
  reportDenial(action: Action, apiName: string): void;
}

/** Allows everything. Used for super users, and for all clients if there is no authorizer. */
export const fullAccess: Access = {
  allows: () => true,
  allowsWritingSomeTopic: () => true,
  reportDenial() {},
};

/** Denies everything. Used for a connection that has not authenticated yet. */
export const noAccess: Access = {
  allows: () => false,
  allowsWritingSomeTopic: () => false,
  reportDenial() {},
};

/** The sender of one request. */
export interface Caller {
  readonly access: Access;
  readonly apiName: string;
}

/** Returns whether the caller is authorized for an operation, and reports a denial. */
export function isAuthorized(
  caller: Caller,
  operation: AclOperation,
  resourceType: ResourceType,
  resourceName: string,
): boolean {
  const { access } = caller;
  if (access.allows(operation, resourceType, resourceName)) return true;
  access.reportDenial({ operation, resourceType, resourceName }, caller.apiName);
  return false;
}

/** Authorizes CREATE or DELETE on a topic. The same permission on the cluster covers all topics. */
export function isAuthorizedOnClusterOrTopic(
  caller: Caller,
  operation: "CREATE" | "DELETE",
  topic: string,
): boolean {
  return (
    caller.access.allows(operation, "CLUSTER", CLUSTER_NAME) ||
    isAuthorized(caller, operation, "TOPIC", topic)
  );
}

/** The authorization error for each resource type that APIs check, with Kafka's message. */
export const authorizationErrors = {
  TOPIC: { error: "TOPIC_AUTHORIZATION_FAILED", message: "Topic authorization failed." },
  GROUP: { error: "GROUP_AUTHORIZATION_FAILED", message: "Group authorization failed." },
  CLUSTER: { error: "CLUSTER_AUTHORIZATION_FAILED", message: "Cluster authorization failed." },
  TRANSACTIONAL_ID: {
    error: "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
    message: "Transactional Id authorization failed.",
  },
} as const satisfies Partial<Record<ResourceType, ApiError>>;

/**
 * Authorizes access to a configuration and returns the error if it is denied. Broker and logger
 * configurations require the permission on the cluster resource.
 */
export function configAuthorizationError(
  caller: Caller,
  operation: "DESCRIBE_CONFIGS" | "ALTER_CONFIGS",
  resource: { readonly resourceType: number; readonly resourceName: string },
): ApiError | undefined {
  const resourceKind = (["TOPIC", "GROUP"] as const).find(
    (type) => configResourceTypes[type] === resource.resourceType,
  );
  const type = resourceKind ?? "CLUSTER";
  const name = resourceKind === undefined ? CLUSTER_NAME : resource.resourceName;
  return isAuthorized(caller, operation, type, name) ? undefined : authorizationErrors[type];
}
