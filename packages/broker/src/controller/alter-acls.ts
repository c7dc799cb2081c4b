/** The controller's handling of CreateAcls and DeleteAcls (KIP-140). */
import { codeOf, randomUuid, type ApiError } from "@naru/protocol";
import type {
  CreateAclsRequestDraft,
  CreateAclsResponse,
} from "@naru/protocol/messages/create-acls";
import type {
  DeleteAclsRequestDraft,
  DeleteAclsResponse,
} from "@naru/protocol/messages/delete-acls";
import type { MetadataRecordDraft } from "@naru/protocol/messages/metadata-records";
import { patternKey, type Acl } from "../metadata/acls-image.ts";
import { METADATA_VERSION_CIDR_ACLS, metadataVersionName } from "../metadata/feature-levels.ts";
import { draftRecord } from "../metadata/metadata-record.ts";
import { CLUSTER_NAME, namedAcl, patternTypes, resourceTypes } from "../security/acl-codes.ts";
import { filterAcls } from "../security/acl-filter.ts";
import { cidrProblem, isCidr } from "../security/cidr.ts";
import {
  RECORDS_PER_REQUEST_MAX,
  type ControllerStep,
  type ControllerView,
} from "./controller-step.ts";

const noAuthorizerError: ApiError = {
  error: "SECURITY_DISABLED",
  message: "No Authorizer is configured.",
};
const tooManyAclsError: ApiError = {
  error: "INVALID_REQUEST",
  message: `One request can change at most ${RECORDS_PER_REQUEST_MAX} ACLs. Split the changes into smaller requests.`,
};

/** Creates ACLs. Creating an existing ACL succeeds without writing a record. */
export function createAcls(
  { image, random, caller }: ControllerView,
  { creations }: CreateAclsRequestDraft,
): ControllerStep<CreateAclsResponse> {
  const acls = creations.map(({ resourcePatternType = patternTypes.LITERAL, ...rest }) => ({
    ...rest,
    patternType: resourcePatternType,
  }));
  const sharedError = caller.hasAuthorizer ? requestError(acls) : noAuthorizerError;

  const records: MetadataRecordDraft[] = [];
  const entriesByPattern = new Map<string, Set<string>>();
  const results = acls.map((acl) => {
    const error =
      sharedError ?? aclError(acl) ?? hostError(acl.host, image.features.metadataVersion);
    if (error !== undefined) return resultOf(error);

    const entries =
      entriesByPattern.get(patternKey(acl)) ?? new Set(Array.from(image.acls.of(acl), entryKey));
    if (!entries.has(entryKey(acl))) {
      records.push(draftRecord("AccessControlEntryRecord", 0, { ...acl, id: randomUuid(random) }));
    }
    entriesByPattern.set(patternKey(acl), entries.add(entryKey(acl)));
    return { errorCode: 0, errorMessage: "" };
  });

  return { records, response: { throttleTimeMs: 0, results } };
}

/** Deletes the ACLs that match the filters and returns them. */
export function deleteAcls(
  { image, caller }: ControllerView,
  { filters }: DeleteAclsRequestDraft,
): ControllerStep<DeleteAclsResponse> {
  const ids: string[] = [];
  const success = { errorCode: 0, errorMessage: null };
  const filterResults = filters.map((filter) => {
    if (!caller.hasAuthorizer) return { ...resultOf(noAuthorizerError), matchingAcls: [] };
    const found = filterAcls(image.acls, filter);
    if (ids.length + found.length > RECORDS_PER_REQUEST_MAX)
      return { ...resultOf(tooManyAclsError), matchingAcls: [] };
    ids.push(...found.map(({ id }) => id));
    return { ...success, matchingAcls: found.map((acl) => ({ ...acl, ...success })) };
  });
  const records = Array.from(new Set(ids), (id) =>
    draftRecord("RemoveAccessControlEntryRecord", 0, { id }),
  );
  return { records, response: { throttleTimeMs: 0, filterResults } };
}

function requestError(acls: readonly Acl[]): ApiError | undefined {
  if (acls.length > RECORDS_PER_REQUEST_MAX) return tooManyAclsError;
  // Kafka fails the whole request when one ACL has ANY, MATCH or an unknown number.
  const isFilter = (acl: Acl): boolean => Object.values(namedAcl(acl)).includes(undefined);
  return acls.some(isFilter) ? { error: "UNKNOWN_SERVER_ERROR", message: null } : undefined;
}

function aclError({ resourceType, resourceName, principal }: Acl): ApiError | undefined {
  const invalidRequestError = (message: string): ApiError => ({
    error: "INVALID_REQUEST",
    message,
  });
  if (resourceType === resourceTypes.CLUSTER && resourceName !== CLUSTER_NAME) {
    return invalidRequestError(`The only valid name for the CLUSTER resource is ${CLUSTER_NAME}`);
  }
  if (resourceName === "") return invalidRequestError("Invalid empty resource name");
  if (principal.includes(":")) return undefined;
  return invalidRequestError(
    `Could not parse principal from \`${principal}\` ` +
      "(no colon is present separating the principal type from the principal name)",
  );
}

function hostError(host: string, metadataVersion: number): ApiError | undefined {
  if (host === "") {
    return { error: "INVALID_REQUEST", message: "Host pattern cannot be null or empty" };
  }
  if (!isCidr(host)) return undefined;
  if (metadataVersion < METADATA_VERSION_CIDR_ACLS) {
    const required = metadataVersionName(METADATA_VERSION_CIDR_ACLS);
    const message = `CIDR-based ACL host patterns require metadata version ${required} or higher.`;
    return { error: "UNSUPPORTED_VERSION", message };
  }
  const message = cidrProblem(host);
  return message === undefined ? undefined : { error: "INVALID_REQUEST", message };
}

function entryKey({ principal, host, operation, permissionType }: Acl): string {
  return JSON.stringify([principal, host, operation, permissionType]);
}

function resultOf({ error, message }: ApiError): {
  errorCode: number;
  errorMessage: string | null;
} {
  return { errorCode: codeOf(error), errorMessage: message };
}
