import { isErrorNamed } from "@naru/runtime";

/** Thrown for bytes from a peer or a file that do not conform to the protocol. */
export class DecodeError extends Error {
  override readonly name = "DecodeError";
  readonly code = "DECODE_FAILED";
  readonly retriable = false;
}

/** Returns whether an error is a `DecodeError`, from any copy of this package. */
export function isDecodeError(error: unknown): error is DecodeError {
  return isErrorNamed(error, "DecodeError");
}
