import { isRetriable } from "@naru/client/parts";
import { toError } from "@naru/runtime";
import { KafkaJSNonRetriableError } from "../errors/error-classes.ts";
import { rootCause } from "../errors/translate.ts";

/** A thrown value. An object stays as it is: NestJS throws plain ones. */
export type Failure = Error & { readonly retriable?: boolean };

const REJOIN_TYPES: ReadonlySet<unknown> = new Set([
  "REBALANCE_IN_PROGRESS",
  "ILLEGAL_GENERATION",
  "NOT_COORDINATOR_FOR_GROUP",
  "UNKNOWN_MEMBER_ID",
  "FENCED_MEMBER_EPOCH",
  "STALE_MEMBER_EPOCH",
]);

export function failureOf(thrown: unknown): Failure {
  return typeof thrown === "object" && thrown !== null ? (thrown as Failure) : toError(thrown);
}

/** Whether an error only says that the group has moved on. It is no failure of a handler. */
export function meansRejoin(error: unknown): boolean {
  return REJOIN_TYPES.has((error as { type?: unknown } | null)?.type);
}

/** An error with `retriable: false`, as the CRASH event has it. */
export function nonRetriable(error: Failure): Error {
  if (error.name === "KafkaJSNotImplemented") return error;
  return new KafkaJSNonRetriableError(error, { cause: error.cause ?? error });
}

/** Whether a consumer that crashed with this error may start anew. */
export function mayRestart(error: Error): boolean {
  return (
    error.name === "KafkaJSNumberOfRetriesExceeded" ||
    isRetriable(error) ||
    isRetriable(rootCause(error))
  );
}
