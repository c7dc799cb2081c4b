import type { ApiError } from "@naru/protocol";
import { configResourceTypes } from "../metadata/configs-image.ts";
import { CLUSTER_NAME, type AclOperation, type ResourceType } from "./acl-codes.ts";
import type { Action } from "./acl-decision.ts";

/** What one principal may do from one address. It follows changes of the ACLs. */
export interface Access {
  /** Decides without a line in the log: for lists that leave items out, and for bit fields. */
  allows(operation: AclOperation, resourceType: ResourceType, resourceName: string): boolean;
  /** Whether there may be a topic that the principal can write to. */
  allowsWritingSomeTopic(): boolean;
  /** Reports that a request of this API was refused an action. */
  refused(action: Action, apiName: string): void;
}

/** The access of superusers, and of everybody when there is no authorizer. */
export const fullAccess: Access = {
  allows: () => true,
  allowsWritingSomeTopic: () => true,
  refused() {},
};

/** The access of a connection before its login. */
export const noAccess: Access = {
  allows: () => false,
  allowsWritingSomeTopic: () => false,
  refused() {},
};

/** The sender of one request. */
export interface Caller {
  readonly access: Access;
  readonly apiName: string;
}

/** Decides whether the sender of a request may do something, and reports a refusal. */
export function may(
  caller: Caller,
  operation: AclOperation,
  resourceType: ResourceType,
  resourceName: string,
): boolean {
  const { access } = caller;
  if (access.allows(operation, resourceType, resourceName)) return true;
  access.refused({ operation, resourceType, resourceName }, caller.apiName);
  return false;
}

/** CREATE and DELETE on the cluster hold for every topic. */
export function mayOnClusterOrTopic(
  caller: Caller,
  operation: "CREATE" | "DELETE",
  topic: string,
): boolean {
  return (
    caller.access.allows(operation, "CLUSTER", CLUSTER_NAME) ||
    may(caller, operation, "TOPIC", topic)
  );
}

/** The error of a refusal on each type of resource that APIs check, with Kafka's message. */
export const authorizationErrors = {
  TOPIC: { error: "TOPIC_AUTHORIZATION_FAILED", message: "Topic authorization failed." },
  GROUP: { error: "GROUP_AUTHORIZATION_FAILED", message: "Group authorization failed." },
  CLUSTER: { error: "CLUSTER_AUTHORIZATION_FAILED", message: "Cluster authorization failed." },
  TRANSACTIONAL_ID: {
    error: "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
    message: "Transactional Id authorization failed.",
  },
} as const satisfies Partial<Record<ResourceType, ApiError>>;

/** The refusal for a configuration. Those of brokers and loggers belong to the cluster. */
export function configRefusal(
  caller: Caller,
  operation: "DESCRIBE_CONFIGS" | "ALTER_CONFIGS",
  resource: { readonly resourceType: number; readonly resourceName: string },
): ApiError | undefined {
  const own = (["TOPIC", "GROUP"] as const).find(
    (type) => configResourceTypes[type] === resource.resourceType,
  );
  const type = own ?? "CLUSTER";
  const name = own === undefined ? CLUSTER_NAME : resource.resourceName;
  return may(caller, operation, type, name) ? undefined : authorizationErrors[type];
}
