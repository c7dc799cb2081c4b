import { codeOf, type ApiError, type ErrorName } from "@naru/protocol";

/** The error for a topic or partition that does not exist, with Kafka's message. */
export const unknownPartition: ApiError = {
  error: "UNKNOWN_TOPIC_OR_PARTITION",
  message: "This server does not host this topic-partition.",
};

/** Returns the error fields of a response, or of one of its topics or partitions. */
export function errorFields(result: {
  readonly error: ErrorName;
  readonly message?: string | null;
}): { errorCode: number; errorMessage: string | null } {
  return { errorCode: codeOf(result.error), errorMessage: result.message ?? null };
}
