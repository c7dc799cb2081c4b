/** Returns whether the error is UNKNOWN_TOPIC_OR_PARTITION. */
export function isUnknownTopicError(error: unknown): boolean {
  return error instanceof Error && "code" in error && error.code === "UNKNOWN_TOPIC_OR_PARTITION";
}

/** Returns whether the error is GROUP_ID_NOT_FOUND. */
export function isGroupNotFoundError(error: unknown): boolean {
  return error instanceof Error && "code" in error && error.code === "GROUP_ID_NOT_FOUND";
}
