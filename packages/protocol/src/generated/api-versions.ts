// Generated from schema/api/api-versions.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import { callOf } from "../generated-call.ts";
import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";

/**
 * Returns the APIs and versions that the broker supports. Clients send it first. Api key 18,
 * versions 0-5.
 */
export interface ApiVersionsRequest {
  /** Versions 3 and later. */
  clientSoftwareName: string;
  /** Versions 3 and later. */
  clientSoftwareVersion: string;
  /** The cluster and node that the client expects at this address (KIP-1242). Version 5. */
  clusterId: string | null;
  /** Version 5. */
  nodeId: number;
}

/** The input of `encodeApiVersionsRequest`. */
export interface ApiVersionsRequestDraft {
  clientSoftwareName?: string | undefined;
  clientSoftwareVersion?: string | undefined;
  clusterId?: string | null | undefined;
  nodeId?: number | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeApiVersionsRequest(
  writer: Writer,
  draft: ApiVersionsRequestDraft,
  version: number,
): void {
  checkVersion("ApiVersionsRequest", version, 0, 5);
  const flexible = version >= 3;
  if (version >= 3) {
    writer.string(draft.clientSoftwareName ?? "", flexible);
  }
  if (version >= 3) {
    writer.string(draft.clientSoftwareVersion ?? "", flexible);
  }
  if (version >= 5) {
    writer.nullableString(draft.clusterId ?? null, flexible);
  }
  if (version >= 5) {
    writer.int32(draft.nodeId ?? -1);
  }
  if (flexible) {
    writer.uvarint(0);
  }
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeApiVersionsRequest(reader: Reader, version: number): ApiVersionsRequest {
  reader.begin("ApiVersionsRequest", version, 0, 5);
  const flexible = version >= 3;
  const clientSoftwareName = version >= 3 ? reader.string("clientSoftwareName", flexible) : "";
  const clientSoftwareVersion =
    version >= 3 ? reader.string("clientSoftwareVersion", flexible) : "";
  const clusterId = version >= 5 ? reader.nullableString("clusterId", flexible) : null;
  const nodeId = version >= 5 ? reader.int32("nodeId") : -1;
  if (flexible) reader.skipTags();
  return { clientSoftwareName, clientSoftwareVersion, clusterId, nodeId };
}

/** Api key 18, versions 0-5. */
export interface ApiVersionsResponse {
  errorCode: number;
  apiKeys: ApiVersionsResponseApiVersion[];
  /** Versions 1 and later. */
  throttleTimeMs: number;
  /** Versions 3 and later. */
  supportedFeatures: ApiVersionsResponseSupportedFeatureKey[];
  /**
   * The metadata offset at which the features were read, or -1 if unknown. Versions 3 and
   * later.
   */
  finalizedFeaturesEpoch: number;
  /** Versions 3 and later. */
  finalizedFeatures: ApiVersionsResponseFinalizedFeatureKey[];
  /** Versions 3 and later. */
  zkMigrationReady: boolean;
}

export interface ApiVersionsResponseApiVersion {
  apiKey: number;
  minVersion: number;
  maxVersion: number;
}

export interface ApiVersionsResponseSupportedFeatureKey {
  name: string;
  minVersion: number;
  maxVersion: number;
}

export interface ApiVersionsResponseFinalizedFeatureKey {
  name: string;
  maxVersionLevel: number;
  minVersionLevel: number;
}

/** The input of `encodeApiVersionsResponse`. */
export interface ApiVersionsResponseDraft {
  errorCode: number;
  apiKeys: readonly ApiVersionsResponseApiVersionDraft[];
  throttleTimeMs?: number | undefined;
  supportedFeatures?: readonly ApiVersionsResponseSupportedFeatureKeyDraft[] | undefined;
  finalizedFeaturesEpoch?: number | undefined;
  finalizedFeatures?: readonly ApiVersionsResponseFinalizedFeatureKeyDraft[] | undefined;
  zkMigrationReady?: boolean | undefined;
}

/** Part of the input of `encodeApiVersionsResponse`. */
export interface ApiVersionsResponseApiVersionDraft {
  apiKey: number;
  minVersion: number;
  maxVersion: number;
}

/** Part of the input of `encodeApiVersionsResponse`. */
export interface ApiVersionsResponseSupportedFeatureKeyDraft {
  name: string;
  minVersion: number;
  maxVersion: number;
}

/** Part of the input of `encodeApiVersionsResponse`. */
export interface ApiVersionsResponseFinalizedFeatureKeyDraft {
  name: string;
  maxVersionLevel: number;
  minVersionLevel: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeApiVersionsResponse(
  writer: Writer,
  draft: ApiVersionsResponseDraft,
  version: number,
): void {
  checkVersion("ApiVersionsResponse", version, 0, 5);
  const flexible = version >= 3;
  writer.int16(draft.errorCode);
  const apiKeys = draft.apiKeys;
  writer.count(apiKeys.length, flexible);
  for (const element of apiKeys) encodeApiVersionsResponseApiVersion(writer, element, version);
  if (version >= 1) {
    writer.int32(draft.throttleTimeMs ?? 0);
  }
  const supportedFeatures = draft.supportedFeatures ?? [];
  const hasSupportedFeatures = version >= 3 && supportedFeatures.length > 0;
  const finalizedFeaturesEpoch = draft.finalizedFeaturesEpoch ?? -1;
  const hasFinalizedFeaturesEpoch = version >= 3 && finalizedFeaturesEpoch !== -1;
  const finalizedFeatures = draft.finalizedFeatures ?? [];
  const hasFinalizedFeatures = version >= 3 && finalizedFeatures.length > 0;
  const zkMigrationReady = draft.zkMigrationReady ?? false;
  const hasZkMigrationReady = version >= 3 && zkMigrationReady !== false;
  if (flexible) {
    writer.uvarint(
      (hasSupportedFeatures ? 1 : 0) +
        (hasFinalizedFeaturesEpoch ? 1 : 0) +
        (hasFinalizedFeatures ? 1 : 0) +
        (hasZkMigrationReady ? 1 : 0),
    );
    if (hasSupportedFeatures) {
      const mark = writer.beginTag(0);
      writer.count(supportedFeatures.length, true);
      for (const element of supportedFeatures)
        encodeApiVersionsResponseSupportedFeatureKey(writer, element, version);
      writer.endTag(mark);
    }
    if (hasFinalizedFeaturesEpoch) {
      const mark = writer.beginTag(1);
      writer.int64(finalizedFeaturesEpoch);
      writer.endTag(mark);
    }
    if (hasFinalizedFeatures) {
      const mark = writer.beginTag(2);
      writer.count(finalizedFeatures.length, true);
      for (const element of finalizedFeatures)
        encodeApiVersionsResponseFinalizedFeatureKey(writer, element, version);
      writer.endTag(mark);
    }
    if (hasZkMigrationReady) {
      const mark = writer.beginTag(3);
      writer.bool(zkMigrationReady);
      writer.endTag(mark);
    }
  }
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeApiVersionsResponse(reader: Reader, version: number): ApiVersionsResponse {
  reader.begin("ApiVersionsResponse", version, 0, 5);
  const flexible = version >= 3;
  const errorCode = reader.int16("errorCode");
  const apiKeys: ApiVersionsResponseApiVersion[] = decodeApiVersionsResponseApiVersionArray(
    reader,
    version,
    reader.count("apiKeys", flexible, version >= 3 ? 7 : 6),
  );
  const throttleTimeMs = version >= 1 ? reader.int32("throttleTimeMs") : 0;
  let supportedFeatures: ApiVersionsResponseSupportedFeatureKey[] = [];
  let finalizedFeaturesEpoch: number = -1;
  let finalizedFeatures: ApiVersionsResponseFinalizedFeatureKey[] = [];
  let zkMigrationReady: boolean = false;
  if (flexible) {
    for (let tags = reader.tagCount(4); tags > 0; tags -= 1) {
      const tag = reader.uvarint("tag");
      const end = reader.tagEnd();
      if (tag === 0) {
        supportedFeatures = decodeApiVersionsResponseSupportedFeatureKeyArray(
          reader,
          version,
          reader.count("supportedFeatures", true, 6),
        );
        reader.closeTag(tag, end);
      } else if (tag === 1) {
        finalizedFeaturesEpoch = reader.int64("finalizedFeaturesEpoch");
        reader.closeTag(tag, end);
      } else if (tag === 2) {
        finalizedFeatures = decodeApiVersionsResponseFinalizedFeatureKeyArray(
          reader,
          version,
          reader.count("finalizedFeatures", true, 6),
        );
        reader.closeTag(tag, end);
      } else if (tag === 3) {
        zkMigrationReady = reader.bool("zkMigrationReady");
        reader.closeTag(tag, end);
      } else {
        reader.skipTag(end);
      }
    }
  }
  return {
    errorCode,
    apiKeys,
    throttleTimeMs,
    supportedFeatures,
    finalizedFeaturesEpoch,
    finalizedFeatures,
    zkMigrationReady,
  };
}

function encodeApiVersionsResponseApiVersion(
  writer: Writer,
  draft: ApiVersionsResponseApiVersionDraft,
  version: number,
): void {
  const flexible = version >= 3;
  writer.int16(draft.apiKey);
  writer.int16(draft.minVersion);
  writer.int16(draft.maxVersion);
  if (flexible) {
    writer.uvarint(0);
  }
}

function decodeApiVersionsResponseApiVersion(
  reader: Reader,
  version: number,
): ApiVersionsResponseApiVersion {
  const flexible = version >= 3;
  const apiKey = reader.int16("ApiVersion.apiKey");
  const minVersion = reader.int16("ApiVersion.minVersion");
  const maxVersion = reader.int16("ApiVersion.maxVersion");
  if (flexible) reader.skipTags();
  return { apiKey, minVersion, maxVersion };
}

function encodeApiVersionsResponseSupportedFeatureKey(
  writer: Writer,
  draft: ApiVersionsResponseSupportedFeatureKeyDraft,
  _version: number,
): void {
  writer.string(draft.name, true);
  writer.int16(draft.minVersion);
  writer.int16(draft.maxVersion);
  writer.uvarint(0);
}

function decodeApiVersionsResponseSupportedFeatureKey(
  reader: Reader,
  _version: number,
): ApiVersionsResponseSupportedFeatureKey {
  const name = reader.string("SupportedFeatureKey.name", true);
  const minVersion = reader.int16("SupportedFeatureKey.minVersion");
  const maxVersion = reader.int16("SupportedFeatureKey.maxVersion");
  reader.skipTags();
  return { name, minVersion, maxVersion };
}

function encodeApiVersionsResponseFinalizedFeatureKey(
  writer: Writer,
  draft: ApiVersionsResponseFinalizedFeatureKeyDraft,
  _version: number,
): void {
  writer.string(draft.name, true);
  writer.int16(draft.maxVersionLevel);
  writer.int16(draft.minVersionLevel);
  writer.uvarint(0);
}

function decodeApiVersionsResponseFinalizedFeatureKey(
  reader: Reader,
  _version: number,
): ApiVersionsResponseFinalizedFeatureKey {
  const name = reader.string("FinalizedFeatureKey.name", true);
  const maxVersionLevel = reader.int16("FinalizedFeatureKey.maxVersionLevel");
  const minVersionLevel = reader.int16("FinalizedFeatureKey.minVersionLevel");
  reader.skipTags();
  return { name, maxVersionLevel, minVersionLevel };
}

function decodeApiVersionsResponseApiVersionArray(
  reader: Reader,
  version: number,
  count: number,
): ApiVersionsResponseApiVersion[] {
  const elements = new Array<ApiVersionsResponseApiVersion>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeApiVersionsResponseApiVersion(reader, version);
  return elements;
}

function decodeApiVersionsResponseSupportedFeatureKeyArray(
  reader: Reader,
  version: number,
  count: number,
): ApiVersionsResponseSupportedFeatureKey[] {
  const elements = new Array<ApiVersionsResponseSupportedFeatureKey>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeApiVersionsResponseSupportedFeatureKey(reader, version);
  return elements;
}

function decodeApiVersionsResponseFinalizedFeatureKeyArray(
  reader: Reader,
  version: number,
  count: number,
): ApiVersionsResponseFinalizedFeatureKey[] {
  const elements = new Array<ApiVersionsResponseFinalizedFeatureKey>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeApiVersionsResponseFinalizedFeatureKey(reader, version);
  return elements;
}

/** ApiVersions in all stable versions, for `Connection.request`. */
export const apiVersionsCall = /* @__PURE__ */ callOf(
  "ApiVersions",
  encodeApiVersionsRequest,
  decodeApiVersionsResponse,
);
