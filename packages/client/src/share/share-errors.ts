import { errors, ProtocolError, type ErrorName } from "@naru/protocol";

/** Returns the error for a cluster that lacks share groups or has them disabled. */
export function unsupportedError(groupId: string, cause?: unknown): ProtocolError {
  return new ProtocolError(
    "UNSUPPORTED_VERSION",
    `share group ${groupId}: the cluster does not support share groups. A share consumer ` +
      "requires Apache Kafka 4.2 or later, or Naru," +
      " with the feature enabled: kafka-features.sh upgrade --feature share.version=1," +
      " or naru feature upgrade share.version=1.",
    { cause },
  );
}

/** Returns the error for the top-level error code of a response. */
export function groupError(
  groupId: string,
  error: ErrorName,
  detail: string | null,
): ProtocolError {
  const reason =
    error === "GROUP_ID_NOT_FOUND"
      ? "The id belongs to another type of group. Choose another groupId."
      : (detail ?? errors[error].description);
  return new ProtocolError(
    error,
    `share group ${groupId}: the broker returned ${error}. ${reason}`,
  );
}

/** Returns the error for the error code of one partition. */
export function partitionError(
  { topic, partition }: { readonly topic: string; readonly partition: number },
  error: ErrorName,
  detail?: string | null,
): ProtocolError {
  const message = `${topic}-${partition}: ${error}. ${detail ?? errors[error].description}`;
  return new ProtocolError(error, message, { topic, partition });
}
