// Generated from schema/api/delete-groups.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import { callOf } from "../generated-call.ts";
import type { Reader } from "../reader.ts";
import { readStringArray } from "../reader-arrays.ts";
import type { Writer } from "../writer.ts";

/** Deletes groups that have no members. Api key 42, versions 0-3. */
export interface DeleteGroupsRequest {
  groupsNames: string[];
}

/** The input of `encodeDeleteGroupsRequest`. */
export interface DeleteGroupsRequestDraft {
  groupsNames: readonly string[];
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeDeleteGroupsRequest(
  writer: Writer,
  draft: DeleteGroupsRequestDraft,
  version: number,
): void {
  checkVersion("DeleteGroupsRequest", version, 0, 3);
  const flexible = version >= 2;
  const groupsNames = draft.groupsNames;
  writer.count(groupsNames.length, flexible);
  for (const element of groupsNames) writer.string(element, flexible);
  if (flexible) {
    writer.uvarint(0);
  }
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeDeleteGroupsRequest(reader: Reader, version: number): DeleteGroupsRequest {
  reader.begin("DeleteGroupsRequest", version, 0, 3);
  const flexible = version >= 2;
  const groupsNames: string[] = readStringArray(
    reader,
    "groupsNames",
    reader.count("groupsNames", flexible, version >= 2 ? 1 : 2),
    flexible,
  );
  if (flexible) reader.skipTags();
  return { groupsNames };
}

/** Api key 42, versions 0-3. */
export interface DeleteGroupsResponse {
  throttleTimeMs: number;
  results: DeleteGroupsResponseDeletableGroupResult[];
}

export interface DeleteGroupsResponseDeletableGroupResult {
  groupId: string;
  errorCode: number;
  /** Version 3. */
  errorMessage: string | null;
}

/** The input of `encodeDeleteGroupsResponse`. */
export interface DeleteGroupsResponseDraft {
  throttleTimeMs: number;
  results: readonly DeleteGroupsResponseDeletableGroupResultDraft[];
}

/** Part of the input of `encodeDeleteGroupsResponse`. */
export interface DeleteGroupsResponseDeletableGroupResultDraft {
  groupId: string;
  errorCode: number;
  errorMessage?: string | null | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeDeleteGroupsResponse(
  writer: Writer,
  draft: DeleteGroupsResponseDraft,
  version: number,
): void {
  checkVersion("DeleteGroupsResponse", version, 0, 3);
  const flexible = version >= 2;
  writer.int32(draft.throttleTimeMs);
  const results = draft.results;
  writer.count(results.length, flexible);
  for (const element of results)
    encodeDeleteGroupsResponseDeletableGroupResult(writer, element, version);
  if (flexible) {
    writer.uvarint(0);
  }
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeDeleteGroupsResponse(reader: Reader, version: number): DeleteGroupsResponse {
  reader.begin("DeleteGroupsResponse", version, 0, 3);
  const flexible = version >= 2;
  const throttleTimeMs = reader.int32("throttleTimeMs");
  const results: DeleteGroupsResponseDeletableGroupResult[] =
    decodeDeleteGroupsResponseDeletableGroupResultArray(
      reader,
      version,
      reader.count("results", flexible, version >= 3 ? 5 : 4),
    );
  if (flexible) reader.skipTags();
  return { throttleTimeMs, results };
}

function encodeDeleteGroupsResponseDeletableGroupResult(
  writer: Writer,
  draft: DeleteGroupsResponseDeletableGroupResultDraft,
  version: number,
): void {
  const flexible = version >= 2;
  writer.string(draft.groupId, flexible);
  writer.int16(draft.errorCode);
  if (version >= 3) {
    writer.nullableString(draft.errorMessage ?? null, flexible);
  }
  if (flexible) {
    writer.uvarint(0);
  }
}

function decodeDeleteGroupsResponseDeletableGroupResult(
  reader: Reader,
  version: number,
): DeleteGroupsResponseDeletableGroupResult {
  const flexible = version >= 2;
  const groupId = reader.string("DeletableGroupResult.groupId", flexible);
  const errorCode = reader.int16("DeletableGroupResult.errorCode");
  const errorMessage =
    version >= 3 ? reader.nullableString("DeletableGroupResult.errorMessage", flexible) : null;
  if (flexible) reader.skipTags();
  return { groupId, errorCode, errorMessage };
}

function decodeDeleteGroupsResponseDeletableGroupResultArray(
  reader: Reader,
  version: number,
  count: number,
): DeleteGroupsResponseDeletableGroupResult[] {
  const elements = new Array<DeleteGroupsResponseDeletableGroupResult>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeDeleteGroupsResponseDeletableGroupResult(reader, version);
  return elements;
}

/** DeleteGroups in all stable versions, for `Connection.request`. */
export const deleteGroupsCall = /* @__PURE__ */ callOf(
  "DeleteGroups",
  encodeDeleteGroupsRequest,
  decodeDeleteGroupsResponse,
);
