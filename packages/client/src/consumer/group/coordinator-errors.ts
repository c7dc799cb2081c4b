import { errors, ProtocolError, type ErrorName } from "@naru/protocol";

/** Returns the error for the error code of a coordinator's response. */
export function coordinatorError(groupId: string, error: ErrorName): ProtocolError {
  return new ProtocolError(
    error,
    `group ${groupId}: the coordinator returned ${error}. ${errors[error].description}`,
  );
}

/**
 * Returns the error for a cluster that lacks the consumer protocol or a requested feature of it.
 */
export function unsupportedProtocolError(groupId: string, cause: Error): ProtocolError {
  return new ProtocolError(
    "UNSUPPORTED_VERSION",
    `group ${groupId}: groupProtocol "consumer" requires Apache Kafka 4.0 or later, with ` +
      'the feature group.version at 1. For this cluster, set groupProtocol to "classic".',
    { cause },
  );
}
