import { isError, isErrorNamed, messageOf } from "@naru/runtime";
import { HTTPException } from "hono/http-exception";

/** Returns the HTTP status and message for an error. A 403 message names `requiredAcl`. */
export function errorResponse(
  thrown: unknown,
  requiredAcl?: string,
): Pick<HTTPException, "status" | "message"> {
  if (thrown instanceof HTTPException) return { status: thrown.status, message: thrown.message };
  const error = isErrorNamed(thrown, "PartialFailureError") ? thrown.cause : thrown;
  const { code, retriable } = error as { code?: unknown; retriable?: boolean };
  const message = messageOf(error);
  if (isAuthorizationFailure(error)) {
    return {
      status: 403,
      message:
        requiredAcl === undefined
          ? message
          : `Not authorized: this action requires ${requiredAcl}.`,
    };
  }
  return { status: code === undefined ? 500 : retriable === true ? 503 : 400, message };
}

/** A redrive wraps the error of its producer. */
function isAuthorizationFailure(error: unknown): boolean {
  const { code, cause } = error as { code?: unknown; cause?: unknown };
  if (String(code).endsWith("AUTHORIZATION_FAILED")) return true;
  return isError(cause) && isAuthorizationFailure(cause);
}
