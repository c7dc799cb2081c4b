// Generated from schema/api/alter-configs.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import { callOf } from "../generated-call.ts";
import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";

/**
 * Replaces the whole configuration of resources. See also IncrementalAlterConfigs. Api key 33,
 * versions 0-2.
 */
export interface AlterConfigsRequest {
  resources: AlterConfigsRequestAlterConfigsResource[];
  validateOnly: boolean;
}

export interface AlterConfigsRequestAlterConfigsResource {
  resourceType: number;
  resourceName: string;
  configs: AlterConfigsRequestAlterableConfig[];
}

export interface AlterConfigsRequestAlterableConfig {
  name: string;
  value: string | null;
}

/** The input of `encodeAlterConfigsRequest`. */
export interface AlterConfigsRequestDraft {
  resources: readonly AlterConfigsRequestAlterConfigsResourceDraft[];
  validateOnly: boolean;
}

/** Part of the input of `encodeAlterConfigsRequest`. */
export interface AlterConfigsRequestAlterConfigsResourceDraft {
  resourceType: number;
  resourceName: string;
  configs: readonly AlterConfigsRequestAlterableConfigDraft[];
}

/** Part of the input of `encodeAlterConfigsRequest`. */
export interface AlterConfigsRequestAlterableConfigDraft {
  name: string;
  value: string | null;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeAlterConfigsRequest(
  writer: Writer,
  draft: AlterConfigsRequestDraft,
  version: number,
): void {
  checkVersion("AlterConfigsRequest", version, 0, 2);
  const flexible = version >= 2;
  const resources = draft.resources;
  writer.count(resources.length, flexible);
  for (const element of resources)
    encodeAlterConfigsRequestAlterConfigsResource(writer, element, version);
  writer.bool(draft.validateOnly);
  if (flexible) {
    writer.uvarint(0);
  }
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeAlterConfigsRequest(reader: Reader, version: number): AlterConfigsRequest {
  reader.begin("AlterConfigsRequest", version, 0, 2);
  const flexible = version >= 2;
  const resources: AlterConfigsRequestAlterConfigsResource[] =
    decodeAlterConfigsRequestAlterConfigsResourceArray(
      reader,
      version,
      reader.count("resources", flexible, version >= 2 ? 4 : 7),
    );
  const validateOnly = reader.bool("validateOnly");
  if (flexible) reader.skipTags();
  return { resources, validateOnly };
}

function encodeAlterConfigsRequestAlterConfigsResource(
  writer: Writer,
  draft: AlterConfigsRequestAlterConfigsResourceDraft,
  version: number,
): void {
  const flexible = version >= 2;
  writer.int8(draft.resourceType);
  writer.string(draft.resourceName, flexible);
  const configs = draft.configs;
  writer.count(configs.length, flexible);
  for (const element of configs) encodeAlterConfigsRequestAlterableConfig(writer, element, version);
  if (flexible) {
    writer.uvarint(0);
  }
}

function decodeAlterConfigsRequestAlterConfigsResource(
  reader: Reader,
  version: number,
): AlterConfigsRequestAlterConfigsResource {
  const flexible = version >= 2;
  const resourceType = reader.int8("AlterConfigsResource.resourceType");
  const resourceName = reader.string("AlterConfigsResource.resourceName", flexible);
  const configs: AlterConfigsRequestAlterableConfig[] =
    decodeAlterConfigsRequestAlterableConfigArray(
      reader,
      version,
      reader.count("AlterConfigsResource.configs", flexible, version >= 2 ? 3 : 4),
    );
  if (flexible) reader.skipTags();
  return { resourceType, resourceName, configs };
}

function encodeAlterConfigsRequestAlterableConfig(
  writer: Writer,
  draft: AlterConfigsRequestAlterableConfigDraft,
  version: number,
): void {
  const flexible = version >= 2;
  writer.string(draft.name, flexible);
  writer.nullableString(draft.value, flexible);
  if (flexible) {
    writer.uvarint(0);
  }
}

function decodeAlterConfigsRequestAlterableConfig(
  reader: Reader,
  version: number,
): AlterConfigsRequestAlterableConfig {
  const flexible = version >= 2;
  const name = reader.string("AlterableConfig.name", flexible);
  const value = reader.nullableString("AlterableConfig.value", flexible);
  if (flexible) reader.skipTags();
  return { name, value };
}

function decodeAlterConfigsRequestAlterConfigsResourceArray(
  reader: Reader,
  version: number,
  count: number,
): AlterConfigsRequestAlterConfigsResource[] {
  const elements = new Array<AlterConfigsRequestAlterConfigsResource>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeAlterConfigsRequestAlterConfigsResource(reader, version);
  return elements;
}

function decodeAlterConfigsRequestAlterableConfigArray(
  reader: Reader,
  version: number,
  count: number,
): AlterConfigsRequestAlterableConfig[] {
  const elements = new Array<AlterConfigsRequestAlterableConfig>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeAlterConfigsRequestAlterableConfig(reader, version);
  return elements;
}

/** Api key 33, versions 0-2. */
export interface AlterConfigsResponse {
  throttleTimeMs: number;
  responses: AlterConfigsResponseAlterConfigsResourceResponse[];
}

export interface AlterConfigsResponseAlterConfigsResourceResponse {
  errorCode: number;
  errorMessage: string | null;
  resourceType: number;
  resourceName: string;
}

/** The input of `encodeAlterConfigsResponse`. */
export interface AlterConfigsResponseDraft {
  throttleTimeMs: number;
  responses: readonly AlterConfigsResponseAlterConfigsResourceResponseDraft[];
}

/** Part of the input of `encodeAlterConfigsResponse`. */
export interface AlterConfigsResponseAlterConfigsResourceResponseDraft {
  errorCode: number;
  errorMessage: string | null;
  resourceType: number;
  resourceName: string;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeAlterConfigsResponse(
  writer: Writer,
  draft: AlterConfigsResponseDraft,
  version: number,
): void {
  checkVersion("AlterConfigsResponse", version, 0, 2);
  const flexible = version >= 2;
  writer.int32(draft.throttleTimeMs);
  const responses = draft.responses;
  writer.count(responses.length, flexible);
  for (const element of responses)
    encodeAlterConfigsResponseAlterConfigsResourceResponse(writer, element, version);
  if (flexible) {
    writer.uvarint(0);
  }
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeAlterConfigsResponse(reader: Reader, version: number): AlterConfigsResponse {
  reader.begin("AlterConfigsResponse", version, 0, 2);
  const flexible = version >= 2;
  const throttleTimeMs = reader.int32("throttleTimeMs");
  const responses: AlterConfigsResponseAlterConfigsResourceResponse[] =
    decodeAlterConfigsResponseAlterConfigsResourceResponseArray(
      reader,
      version,
      reader.count("responses", flexible, version >= 2 ? 6 : 7),
    );
  if (flexible) reader.skipTags();
  return { throttleTimeMs, responses };
}

function encodeAlterConfigsResponseAlterConfigsResourceResponse(
  writer: Writer,
  draft: AlterConfigsResponseAlterConfigsResourceResponseDraft,
  version: number,
): void {
  const flexible = version >= 2;
  writer.int16(draft.errorCode);
  writer.nullableString(draft.errorMessage, flexible);
  writer.int8(draft.resourceType);
  writer.string(draft.resourceName, flexible);
  if (flexible) {
    writer.uvarint(0);
  }
}

function decodeAlterConfigsResponseAlterConfigsResourceResponse(
  reader: Reader,
  version: number,
): AlterConfigsResponseAlterConfigsResourceResponse {
  const flexible = version >= 2;
  const errorCode = reader.int16("AlterConfigsResourceResponse.errorCode");
  const errorMessage = reader.nullableString("AlterConfigsResourceResponse.errorMessage", flexible);
  const resourceType = reader.int8("AlterConfigsResourceResponse.resourceType");
  const resourceName = reader.string("AlterConfigsResourceResponse.resourceName", flexible);
  if (flexible) reader.skipTags();
  return { errorCode, errorMessage, resourceType, resourceName };
}

function decodeAlterConfigsResponseAlterConfigsResourceResponseArray(
  reader: Reader,
  version: number,
  count: number,
): AlterConfigsResponseAlterConfigsResourceResponse[] {
  const elements = new Array<AlterConfigsResponseAlterConfigsResourceResponse>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeAlterConfigsResponseAlterConfigsResourceResponse(reader, version);
  return elements;
}

/** AlterConfigs in all stable versions, for `Connection.request`. */
export const alterConfigsCall = /* @__PURE__ */ callOf(
  "AlterConfigs",
  encodeAlterConfigsRequest,
  decodeAlterConfigsResponse,
);
