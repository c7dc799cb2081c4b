// ApiVersions, api key 18, versions 0-5.
//   v1  throttleTimeMs in the response
//   v3  flexible versions (but the response's header stays classic); name and version of the
//       client's software (KIP-511); features (KIP-584)
//   v4  features whose lowest level is 0
//   v5  the cluster id and node id that the client expects (KIP-1242)
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeApiVersionsRequest,
  encodeApiVersionsResponse,
  type ApiVersionsRequest,
  type ApiVersionsResponseDraft,
} from "@naru/protocol/messages/api-versions";

import { KRAFT_VERSION, supportedFeatureRanges } from "../metadata/feature-levels.ts";
import { supportedFinalizedFeatures } from "../metadata/features-image.ts";
import type { AnyApi, Api, RequestContext } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/** The ids are absent on a node that does not belong to a cluster yet. */
type Broker = Pick<ApiBroker, "image" | "kraftVersion"> &
  Partial<Pick<ApiBroker, "clusterId" | "nodeId">>;

const KEY = 18;
const MIN_VERSION = 0;
const MAX_VERSION = 5;
const SOFTWARE_SINCE_VERSION = 3;
const LEVEL_ZERO_SINCE_VERSION = 4;
/** Longer values are not stored, or an unauthenticated connection could retain 64 KiB. */
const SOFTWARE_LENGTH_MAX = 512;

/** Kafka's rule for software names and versions: letters and digits, with `-` and `.` inside. */
const softwarePattern = /^[a-zA-Z0-9](?:[a-zA-Z0-9.-]*[a-zA-Z0-9])?$/;

interface Node {
  readonly broker: Broker;
  readonly apis: () => Iterable<AnyApi>;
  readonly role: "broker" | "controller";
}

/**
 * Lists the APIs in `apis` with their versions, and the supported features. A controller also lists
 * finalized features that Naru does not support, because a joining broker must check them.
 */
export function apiVersionsApi(
  broker: Broker,
  apis: Node["apis"],
  role: Node["role"] = "broker",
): Api<ApiVersionsRequest, ApiVersionsResponseDraft> {
  return {
    key: KEY,
    name: "ApiVersions",
    minVersion: MIN_VERSION,
    maxVersion: MAX_VERSION,
    requiredAcls: [],
    decode: decodeApiVersionsRequest,
    handle: (request, context) => handleApiVersions(request, context, { broker, apis, role }),
    encode: encodeApiVersionsResponse,
    errorResponse,
    // Lists only ApiVersions itself, so that the client can retry with a supported version.
    unsupportedVersion: () => ({
      errorCode: codeOf("UNSUPPORTED_VERSION"),
      apiKeys: [{ apiKey: KEY, minVersion: MIN_VERSION, maxVersion: MAX_VERSION }],
    }),
  };
}

function handleApiVersions(
  request: ApiVersionsRequest,
  context: RequestContext,
  { broker, apis, role }: Node,
): ApiVersionsResponseDraft {
  if (context.apiVersion >= SOFTWARE_SINCE_VERSION) {
    const { clientSoftwareName: name, clientSoftwareVersion: version } = request;
    if (!softwarePattern.test(name) || !softwarePattern.test(version)) {
      return errorResponse(request, "INVALID_REQUEST");
    }
    if (name.length + version.length <= SOFTWARE_LENGTH_MAX)
      Object.assign(context.clientSoftware, { name, version });
  }
  const error = identityError(request, { broker, role });
  if (error !== undefined) return errorResponse(request, error);

  const { features, offset } = broker.image();
  const finalized = supportedFinalizedFeatures(features);
  if (role === "controller")
    for (const [name, level] of features.levels) finalized.set(name, level);
  const kraftVersion = broker.kraftVersion();
  if (kraftVersion > 0) finalized.set(KRAFT_VERSION, kraftVersion);

  return {
    errorCode: 0,
    apiKeys: apiKeysOf(apis()),
    throttleTimeMs: 0,
    supportedFeatures: supportedFeatures(context.apiVersion),
    finalizedFeaturesEpoch: offset,
    finalizedFeatures: [...finalized].map(([name, level]) => ({
      name,
      maxVersionLevel: level,
      minVersionLevel: level,
    })),
  };
}

/** Checks the cluster and node that the client expects. As in Kafka, only brokers compare them. */
function identityError(
  { clusterId, nodeId }: ApiVersionsRequest,
  { broker, role }: Omit<Node, "apis">,
): ErrorName | undefined {
  if ((clusterId === null) !== (nodeId === -1)) return "INVALID_REQUEST";
  if (role !== "broker" || clusterId === null || broker.clusterId === undefined) return undefined;
  const isExpected = clusterId === broker.clusterId && nodeId === broker.nodeId;
  return isExpected ? undefined : "REBOOTSTRAP_REQUIRED";
}

function apiKeysOf(apis: Iterable<AnyApi>): ApiVersionsResponseDraft["apiKeys"] {
  return [...apis]
    .toSorted((a, b) => a.key - b.key)
    .map((api) => ({
      apiKey: api.key,
      minVersion: api.advertisedMinVersion ?? api.minVersion,
      maxVersion: api.maxVersion,
    }));
}

function supportedFeatures(
  version: number,
): NonNullable<ApiVersionsResponseDraft["supportedFeatures"]> {
  return [...supportedFeatureRanges]
    // Version 3 clients fail on a minimum level of 0, so those features are omitted.
    .filter(([, { min }]) => min > 0 || version >= LEVEL_ZERO_SINCE_VERSION)
    .map(([name, { min, max }]) => ({ name, minVersion: min, maxVersion: max }));
}

function errorResponse(_request: ApiVersionsRequest, error: ErrorName): ApiVersionsResponseDraft {
  return { errorCode: codeOf(error), apiKeys: [] };
}
