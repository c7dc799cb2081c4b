import { isProtocolError, ProtocolError, type ApiDefinition } from "@naru/protocol";
import type { BrokerVersions } from "./api-call.ts";
import { withBrokerAddress } from "./connection-errors.ts";
import { kafkaReleases } from "./kafka-releases.ts";

/** Clusters with ZooKeeper lack these APIs in every release. */
const KRAFT_APIS: readonly string[] = ["DescribeQuorum", "UnregisterBroker"];

/** Returns the error for an API that has no version in common with the broker. */
export function unsupportedApiError(
  broker: string,
  { key, name, minVersion, maxStableVersion }: ApiDefinition,
  versions: BrokerVersions,
): Error {
  const supported = versions.get(key);
  const request = minVersion === 0 ? name : `${name} version ${minVersion}`;
  const problem =
    supported !== undefined && supported.min > maxStableVersion
      ? `this request requires ${name} version ${maxStableVersion} or earlier`
      : `${request} requires ${requiredRelease(name, minVersion)}`;
  const found =
    supported === undefined
      ? "does not support this API"
      : `supports versions ${supported.min}-${supported.max}`;
  return unsupportedVersion(broker, `${problem}. The broker ${found}.`);
}

/** Returns the error for a request that could not be encoded in the negotiated version. */
export function encodingError(
  broker: string,
  { name }: ApiDefinition,
  version: number,
  cause: unknown,
): Error {
  if (!isUnsupportedField(cause) || cause.firstVersion <= version)
    return withBrokerAddress(cause, broker);

  const { field, firstVersion } = cause;
  return unsupportedVersion(
    broker,
    `${field} requires ${requiredRelease(name, firstVersion)} (${name} version ` +
      `${firstVersion}). The negotiated version is ${version}.`,
  );
}

function isUnsupportedField(error: unknown): error is { field: string; firstVersion: number } {
  return isProtocolError(error) && "firstVersion" in error;
}

function requiredRelease(api: string, version: number): string {
  if (version === 0 && KRAFT_APIS.includes(api)) return "a cluster in KRaft mode";

  const found = Object.entries(kafkaReleases).find(([, added]) => (added[api] ?? -1) >= version);
  return found === undefined ? "a newer broker" : `Apache Kafka ${found[0]} or later`;
}

function unsupportedVersion(broker: string, reason: string): ProtocolError {
  const message = `${broker}: ${reason} The request was not sent.`;
  return new ProtocolError("UNSUPPORTED_VERSION", message, { broker });
}
