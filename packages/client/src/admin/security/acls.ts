import { createAclsCall } from "@naru/protocol/messages/create-acls";
import {
  deleteAclsCall,
  type DeleteAclsRequestDeleteAclsFilterDraft as FilterDraft,
} from "@naru/protocol/messages/delete-acls";
import { describeAclsCall } from "@naru/protocol/messages/describe-acls";
import type { Cluster } from "../../cluster/cluster.ts";
import { errorOf, throwErrorOf, valuesOrErrors } from "../calls/item-results.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import { withAdminRetries, type AdminCallOptions } from "../calls/call-options.ts";
import { anyBroker, requestAt } from "../calls/routing.ts";
import { nameOf } from "../calls/wire-names.ts";
import { aclOperations, type AclOperation } from "./acl-operations.ts";

const resourceTypes = {
  any: 1,
  topic: 2,
  group: 3,
  cluster: 4,
  transactionalId: 5,
  delegationToken: 6,
  user: 7,
} as const;
const patternTypes = { any: 1, match: 2, literal: 3, prefixed: 4 } as const;
const permissionTypes = { any: 1, deny: 2, allow: 3 } as const;

type ConcreteName<Names> = Exclude<keyof Names, "any">;

/** An ACL that allows or denies a principal an operation on a resource. */
export interface AclBinding {
  readonly resourceType: ConcreteName<typeof resourceTypes>;
  /** The resource name. Use "*" for all resources of the type, "kafka-cluster" for the cluster. */
  readonly resourceName: string;
  /** Whether the resource name is an exact name or a prefix. */
  readonly patternType: "literal" | "prefixed";
  /** Such as "User:alice", or "User:*" for all users. */
  readonly principal: string;
  /** An address, or "*". */
  readonly host: string;
  readonly operation: Exclude<AclOperation, "any">;
  readonly permissionType: ConcreteName<typeof permissionTypes>;
}

/**
 * Selects ACL bindings. An omitted field matches any value. The pattern type `match` selects every
 * binding that applies to the resource name.
 */
export interface AclBindingFilter {
  readonly resourceType?: AclBinding["resourceType"] | undefined;
  readonly resourceName?: string | undefined;
  readonly patternType?: AclBinding["patternType"] | "match" | undefined;
  readonly principal?: string | undefined;
  readonly host?: string | undefined;
  readonly operation?: AclBinding["operation"] | undefined;
  readonly permissionType?: AclBinding["permissionType"] | undefined;
}

export function createAclsOf(cluster: Cluster): BatchedCall<AclBinding, void> {
  return {
    failureText: "ACLs were not created",
    route: anyBroker,
    async send(nodeId, bindings) {
      const response = await requestAt(cluster, nodeId, createAclsCall, {
        creations: bindings.map(({ resourceName, principal, host, ...binding }) => ({
          resourceType: resourceTypes[binding.resourceType],
          resourceName,
          resourcePatternType: patternTypes[binding.patternType],
          principal,
          host,
          operation: aclOperations[binding.operation],
          permissionType: permissionTypes[binding.permissionType],
        })),
      });

      const results = new Map(bindings.map((binding, at) => [binding, response.results[at]]));
      return valuesOrErrors(bindings, {
        describe: ({ resourceType, resourceName }) => `ACL of ${resourceType} ${resourceName}`,
        resultFor: (binding) => results.get(binding),
        valueOf: () => undefined,
      });
    },
  };
}

/** Returns the call that deletes ACLs. Its result for each filter is the deleted bindings. */
export function deleteAclsOf(cluster: Cluster): BatchedCall<AclBindingFilter, AclBinding[]> {
  return {
    failureText: "filters did not delete their ACLs",
    route: anyBroker,
    async send(nodeId, filters) {
      const response = await requestAt(cluster, nodeId, deleteAclsCall, {
        filters: filters.map(draftOf),
      });
      return response.filterResults.map((result) => {
        const failed = [result, ...result.matchingAcls].find(({ errorCode }) => errorCode !== 0);
        return errorOf("ACLs", failed ?? result) ?? result.matchingAcls.map(bindingOf);
      });
    },
  };
}

export function describeAcls(
  cluster: Cluster,
  filter: AclBindingFilter,
  options: AdminCallOptions,
): Promise<AclBinding[]> {
  return withAdminRetries(cluster, "admin: ACLs were not described", options, async () => {
    const response = await cluster.requestAny(describeAclsCall, draftOf(filter));
    throwErrorOf("ACLs", response);
    return response.resources.flatMap(({ acls, ...resource }) =>
      acls.map((acl) => bindingOf({ ...resource, ...acl })),
    );
  });
}

function draftOf(filter: AclBindingFilter): FilterDraft {
  return {
    resourceTypeFilter: resourceTypes[filter.resourceType ?? "any"],
    resourceNameFilter: filter.resourceName ?? null,
    patternTypeFilter: patternTypes[filter.patternType ?? "any"],
    principalFilter: filter.principal ?? null,
    hostFilter: filter.host ?? null,
    operation: aclOperations[filter.operation ?? "any"],
    permissionType: permissionTypes[filter.permissionType ?? "any"],
  };
}

interface DescribedAcl {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly patternType: number;
  readonly principal: string;
  readonly host: string;
  readonly operation: number;
  readonly permissionType: number;
}

/** The casts are safe because a broker never stores a binding with `any` or an unknown value. */
function bindingOf({ resourceName, principal, host, ...acl }: DescribedAcl): AclBinding {
  return {
    resourceType: nameOf(resourceTypes, acl.resourceType) as AclBinding["resourceType"],
    resourceName,
    patternType: nameOf(patternTypes, acl.patternType) as AclBinding["patternType"],
    principal,
    host,
    operation: nameOf(aclOperations, acl.operation) as AclBinding["operation"],
    permissionType: nameOf(permissionTypes, acl.permissionType) as AclBinding["permissionType"],
  };
}
