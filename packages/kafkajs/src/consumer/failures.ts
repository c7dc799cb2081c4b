import { isRetriable } from "@naru/client/parts";
import { toError } from "@naru/runtime";
import { KafkaJSNonRetriableError } from "../errors/error-classes.ts";
import { rootCause } from "../errors/translate.ts";

/** A thrown value. Objects are not converted to errors, because NestJS throws plain objects. */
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

/** Returns whether an error only signals a rebalance, and so is not a handler failure. */
export function meansRejoin(error: unknown): boolean {
  return REJOIN_TYPES.has((error as { type?: unknown } | null)?.type);
}

/** Wraps an error with `retriable: false`, as the CRASH event reports it. */
export function nonRetriable(error: Failure): Error {
  if (error.name === "KafkaJSNotImplemented") return error;
  return new KafkaJSNonRetriableError(error, { cause: error.cause ?? error });
}

/** Returns whether a consumer that crashed with this error may restart. */
export function mayRestart(error: Error): boolean {
  return (
    error.name === "KafkaJSNumberOfRetriesExceeded" ||
    isRetriable(error) ||
    isRetriable(rootCause(error))
  );
}
