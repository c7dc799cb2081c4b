import { isError } from "@naru/runtime";
import { errors, type ErrorName } from "@naru/protocol";

/** The error that a client gets for an exception. */
export interface HandlerFailure {
  readonly error: ErrorName;
  readonly message: string | null;
  /** True if the exception carries no protocol error code. `stack` is then logged. */
  readonly isUnexpected: boolean;
  readonly stack: string;
}

/**
 * Maps an exception to the protocol error in its `code`. Anything else becomes UNKNOWN_SERVER_ERROR
 * without a message, so that the details of a bug are not exposed to clients.
 */
export function failureOf(exception: unknown): HandlerFailure {
  if (!isError(exception)) return unexpectedFailure(String(exception));
  const code = "code" in exception ? exception.code : undefined;
  if (typeof code === "string" && Object.hasOwn(errors, code)) {
    const stack = exception.stack ?? exception.message;
    return { error: code as ErrorName, message: exception.message, isUnexpected: false, stack };
  }
  return unexpectedFailure(exception.stack ?? exception.message);
}

function unexpectedFailure(stack: string): HandlerFailure {
  return { error: "UNKNOWN_SERVER_ERROR", message: null, isUnexpected: true, stack };
}
