import { ConnectionError, isProtocolError, ProtocolError, TlsError } from "@naru/protocol";
import { isError, toError } from "@naru/runtime";

/** Wraps a connection failure. A TLS failure gets its own class, because it is not retriable. */
export function connectionFailure(
  cause: unknown,
  broker: string,
  problem: string,
): ConnectionError | TlsError {
  const isTls = isError(cause) && "code" in cause && cause.code === "TLS";
  return new (isTls ? TlsError : ConnectionError)(`${broker}: ${problem}`, { cause, broker });
}

/** Adds the broker's address to a `ProtocolError`. */
export function withBrokerAddress(error: unknown, broker: string): Error {
  if (!isProtocolError(error)) return toError(error);
  return new ProtocolError(error.code, `${broker}: ${error.message}`, {
    cause: error.cause,
    broker,
  });
}
