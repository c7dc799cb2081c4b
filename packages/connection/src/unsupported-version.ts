import { ProtocolError, type ApiDefinition } from "@naru/protocol";
import type { BrokerVersions } from "./api-call.ts";
import { withBrokerAddress } from "./connection-errors.ts";

/** Returns the error for an API that has no version in common with the broker. */
export function unsupportedApiError(
  broker: string,
  api: ApiDefinition,
  versions: BrokerVersions,
): Error {
  const supported = versions.get(api.key);
  const found =
    supported === undefined ? "does not support it" : `supports ${supported.min}-${supported.max}`;
  return new ProtocolError(
    "UNSUPPORTED_VERSION",
    `${broker}: this client supports ${api.name} versions ` +
      `${api.minVersion}-${api.maxStableVersion}, but the broker ${found}. The request was not ` +
      "sent.",
    { broker },
  );
}

/** Returns the error for a request that could not be encoded in the negotiated version. */
export function encodingError(
  broker: string,
  _api: ApiDefinition,
  _version: number,
  cause: unknown,
): Error {
  return withBrokerAddress(cause, broker);
}
