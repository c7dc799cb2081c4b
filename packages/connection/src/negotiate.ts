import { apis, codeOf, Reader } from "@naru/protocol";
import {
  decodeApiVersionsResponse,
  encodeApiVersionsRequest,
  type ApiVersionsResponse,
} from "@naru/protocol/messages/api-versions";
import { apiCall, type BrokerVersions } from "./api-call.ts";
import type { BrokerConnection } from "./broker-connection.ts";

/** The software name and version in ApiVersions. */
export const SOFTWARE = { clientSoftwareName: "naru", clientSoftwareVersion: "0.11.0" };

/**
 * Version 5 only adds an optional identity check. Sending it first would cost every connection to
 * a broker older than Kafka 4.4 a second round trip.
 */
const VERSION = 4;

/** The ApiVersions call. It also decodes the response of a broker that rejects its version. */
export const apiVersionsCall = apiCall(
  { ...apis.ApiVersions, maxStableVersion: VERSION },
  encodeApiVersionsRequest,
  // A broker that does not support the request's version responds with version 0.
  (reader, version): ApiVersionsResponse => {
    const isVersionRejected =
      version > 0 && reader.peekInt16("errorCode") === codeOf("UNSUPPORTED_VERSION");
    return isVersionRejected
      ? decodeVersionError(reader)
      : decodeApiVersionsResponse(reader, version);
  },
);

/**
 * Treats the malformed API list of librdkafka's mock broker as empty, so the retry uses version 0.
 */
function decodeVersionError(reader: Reader): ApiVersionsResponse {
  try {
    return decodeApiVersionsResponse(reader, 0);
  } catch {
    const withoutApis = Uint8Array.of(0, codeOf("UNSUPPORTED_VERSION"), 0, 0, 0, 0);
    return decodeApiVersionsResponse(new Reader(withoutApis), 0);
  }
}

/** Requests the broker's API versions, and falls back to an older ApiVersions if necessary. */
export async function negotiate(
  connection: BrokerConnection,
  maxVersion: number = VERSION,
): Promise<ApiVersionsResponse> {
  let response = await connection.request(apiVersionsCall, SOFTWARE, { version: maxVersion });
  if (response.errorCode === codeOf("UNSUPPORTED_VERSION")) {
    const supported = response.apiKeys.find(({ apiKey }) => apiKey === apis.ApiVersions.key);
    const version = Math.min(supported?.maxVersion ?? 0, maxVersion);
    response = await connection.request(apiVersionsCall, SOFTWARE, { version });
  }
  connection.versions = versionsOf(response);
  return response;
}

/**
 * Connections share identical version tables, because a process may have hundreds of connections.
 */
let lastVersions: BrokerVersions = new Map();

function versionsOf({ apiKeys }: ApiVersionsResponse): BrokerVersions {
  const isKnown = apiKeys.every(({ apiKey, minVersion, maxVersion }) => {
    const known = lastVersions.get(apiKey);
    return known?.min === minVersion && known.max === maxVersion;
  });
  if (isKnown && apiKeys.length === lastVersions.size) return lastVersions;
  lastVersions = new Map(
    apiKeys.map(({ apiKey, minVersion, maxVersion }) => [
      apiKey,
      { min: minVersion, max: maxVersion },
    ]),
  );
  return lastVersions;
}
