import { createAclsCall, deleteAclsCall, describeAclsCall } from "@naru/client/parts";
import type {
  Acl,
  AclFilter,
  AclResource,
  DeleteAclResponse,
  DescribeAclResponse,
} from "../../types/index.js";
import type { ClusterLink } from "../cluster/cluster-link.ts";
import {
  AclOperationTypes,
  AclPermissionTypes,
  AclResourceTypes,
  ResourcePatternTypes,
} from "../enums.ts";
import { check, checkArray, checkEach, isText } from "../errors/check.ts";
import { throwFirstError } from "../errors/translate.ts";
import { requestController, PROPAGATION_MS, waitUntilVisible, type ArgumentOf } from "./brokers.ts";

const textFields = ["principal", "host", "resourceName"] as const;
/** The enum fields of an ACL, each with its valid values and its name in error messages. */
const enumFields = [
  ["operation", Object.values<number>(AclOperationTypes), "operation"],
  ["resourcePatternType", Object.values<number>(ResourcePatternTypes), "resource pattern"],
  ["permissionType", Object.values<number>(AclPermissionTypes), "permission"],
  ["resourceType", Object.values<number>(AclResourceTypes), "resource"],
] as const;

export async function createAcls(
  link: ClusterLink,
  { acl }: ArgumentOf<"createAcls">,
): Promise<boolean> {
  checkList(acl, "ACL", isText);
  throwFirstError(
    await requestController(link, createAclsCall, { creations: acl }, ({ results }) => results),
  );
  await waitUntilVisible(link, PROPAGATION_MS, () => exists(link, acl.at(-1)!));
  return true;
}

export async function describeAcls(
  link: ClusterLink,
  filter: AclFilter,
): Promise<DescribeAclResponse> {
  checkEach(
    textFields,
    (field) => isTextOrAbsent(filter[field]),
    (field) => `Invalid ${field}, the ${field} have to be a valid string`,
  );
  for (const [field, values, name] of enumFields) {
    check(
      values.includes(filter[field]),
      `Invalid ${name}${field === "resourcePatternType" ? " filter" : ""} type ${filter[field]}`,
    );
  }

  const responses = await requestController(
    link,
    describeAclsCall,
    wireFilter(filter),
    (response) => [response],
  );
  throwFirstError(responses);

  const resources = responses[0]!.resources.map((each) => ({
    ...resourceOf(each),
    acls: each.acls.map(aclOf),
  }));
  // KafkaJS's types declare more fields than it returns, here and in `deleteAcls`.
  return { resources } as DescribeAclResponse;
}

export async function deleteAcls(
  link: ClusterLink,
  { filters }: ArgumentOf<"deleteAcls">,
): Promise<DeleteAclResponse> {
  checkList(filters, "ACL Filter", isTextOrAbsent);

  const results = await requestController(
    link,
    deleteAclsCall,
    { filters: filters.map(wireFilter) },
    ({ filterResults }) => filterResults,
  );
  throwFirstError([...results, ...results.flatMap(({ matchingAcls }) => matchingAcls)]);

  const filterResponses = results.map(({ errorCode, errorMessage, matchingAcls }) => ({
    errorCode,
    errorMessage,
    matchingAcls: matchingAcls.map((each) => ({
      errorCode: each.errorCode,
      errorMessage: each.errorMessage,
      ...resourceOf(each),
      ...aclOf(each),
    })),
  }));

  const last = filterResponses.flatMap(({ matchingAcls }) => matchingAcls).at(-1);
  if (last !== undefined)
    await waitUntilVisible(link, PROPAGATION_MS, async () => !(await exists(link, last)));
  return { filterResponses } as DeleteAclResponse;
}

async function exists(link: ClusterLink, acl: AclFilter): Promise<boolean> {
  return (await describeAcls(link, acl)).resources.length > 0;
}

function wireFilter(filter: AclFilter) {
  return {
    resourceTypeFilter: filter.resourceType,
    resourceNameFilter: filter.resourceName ?? null,
    patternTypeFilter: filter.resourcePatternType,
    principalFilter: filter.principal ?? null,
    hostFilter: filter.host ?? null,
    operation: filter.operation,
    permissionType: filter.permissionType,
  };
}

function resourceOf({
  resourceType,
  resourceName,
  patternType,
}: Omit<AclResource, "resourcePatternType"> & { patternType: number }): AclResource {
  return { resourceType, resourceName, resourcePatternType: patternType };
}

function aclOf({ principal, host, operation, permissionType }: Acl): Acl {
  return { principal, host, operation, permissionType };
}

function isTextOrAbsent(value: unknown): boolean {
  return value === undefined || isText(value);
}

function checkList(
  list: readonly AclFilter[],
  kind: string,
  isValidText: (value: unknown) => boolean,
): void {
  checkArray(list, `Invalid ${kind} array`);
  check(list.length > 0, `Empty ${kind} array`);

  for (const field of textFields) {
    checkEach(
      list,
      (each) => isValidText(each[field]),
      `Invalid ${kind} array, the ${field}s have to be a valid string`,
    );
  }

  for (const [field, values, name] of enumFields) {
    checkEach(
      list,
      (each) => values.includes(each[field]),
      (each) => `Invalid ${name} type ${each[field]}: ${JSON.stringify(each)}`,
    );
  }
}
