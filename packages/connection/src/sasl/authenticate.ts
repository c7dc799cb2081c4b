import { ConnectionError, errorByCode, ProtocolError, type ErrorName } from "@naru/protocol";
import { saslAuthenticateCall } from "@naru/protocol/messages/sasl-authenticate";
import { saslHandshakeCall } from "@naru/protocol/messages/sasl-handshake";
import type { Logger, Runtime } from "@naru/runtime";
import type { ApiCall } from "../api-call.ts";
import { loginError, type Exchange } from "./exchange.ts";
import { oauthBearerLogin } from "./oauth-bearer.ts";
import { plainLogin } from "./plain.ts";
import type { CustomLogin, SaslOptions } from "./sasl-options.ts";
import { scramLogin } from "./scram.ts";

const PERMANENT_ERRORS: ReadonlySet<ErrorName> = new Set([
  "SASL_AUTHENTICATION_FAILED",
  "UNSUPPORTED_SASL_MECHANISM",
  "ILLEGAL_SASL_STATE",
]);
/** Amazon MSK reports its connection rate limit and expiring keys as authentication failures. */
const TRANSIENT_REASONS = /Too many connects|Session too short/;

/** Sends one request of the SASL exchange. */
export type SendRequest = <Draft, Response>(
  call: ApiCall<Draft, Response>,
  request: Draft,
) => Promise<Response>;

/** Authenticates a connection. Resolves to the session lifetime in ms, or 0 if it is unlimited. */
export async function authenticate(
  sasl: SaslOptions | CustomLogin,
  runtime: Runtime,
  send: SendRequest,
  broker: { readonly host: string; readonly port: number },
  logger?: Logger,
): Promise<number> {
  const problem = "converse" in sasl ? undefined : problemOf(sasl);
  if (problem !== undefined) throw loginError(problem);
  await handshake(sasl.mechanism, send);

  let sessionMs = 0;
  const exchange: Exchange = async (authBytes) => {
    const response = await send(saslAuthenticateCall, { authBytes });
    const error = errorByCode(response.errorCode);
    if (error !== "NONE") {
      const reason = response.errorMessage ?? error;
      throw authenticationError(error, `the ${sasl.mechanism} login failed: ${reason}`);
    }

    sessionMs = response.sessionLifetimeMs;
    return response.authBytes;
  };

  await ("converse" in sasl
    ? sasl.converse(exchange, broker)
    : runMechanism(sasl, runtime, exchange, broker, logger));
  return sessionMs;
}

async function handshake(mechanism: string, send: SendRequest): Promise<void> {
  const { errorCode, mechanisms } = await send(saslHandshakeCall, { mechanism });
  const error = errorByCode(errorCode);
  if (error === "NONE") return;
  if (error === "ILLEGAL_SASL_STATE") {
    throw new ProtocolError(
      error,
      "this listener does not use SASL. Remove the sasl option, or use another port.",
    );
  }
  const offered = `the listener offers ${mechanisms.join(", ") || "no mechanism"}`;
  throw authenticationError(error, `cannot authenticate with ${mechanism}: ${offered}.`);
}

/** Only an error that proves wrong credentials or a wrong mechanism is permanent. */
function authenticationError(error: ErrorName, message: string): Error {
  const isPermanent = PERMANENT_ERRORS.has(error) && !TRANSIENT_REASONS.test(message);
  return isPermanent ? new ProtocolError(error, message) : new ConnectionError(message);
}

function runMechanism(
  sasl: SaslOptions,
  runtime: Runtime,
  exchange: Exchange,
  broker: { readonly host: string; readonly port: number },
  logger: Logger | undefined,
): Promise<void> {
  switch (sasl.mechanism) {
    case "PLAIN":
      return plainLogin(sasl, exchange);
    case "SCRAM-SHA-256":
    case "SCRAM-SHA-512":
      return scramLogin(sasl, runtime, exchange);
    case "OAUTHBEARER":
      return oauthBearerLogin(sasl, runtime, exchange, broker, logger);
  }
}

const mechanisms: readonly string[] = [
  "PLAIN",
  "SCRAM-SHA-256",
  "SCRAM-SHA-512",
  "OAUTHBEARER",
] satisfies SaslOptions["mechanism"][];

/** Validates credentials from untyped callers. Usually an environment variable is missing. */
function problemOf(sasl: SaslOptions): string | undefined {
  const { mechanism, username, password, token }: Partial<Record<string, unknown>> = { ...sasl };
  if (!mechanisms.includes(String(mechanism))) {
    return `sasl.mechanism is '${String(mechanism)}', expected one of ${mechanisms.join(", ")}.`;
  }
  if (mechanism === "OAUTHBEARER") {
    return typeof token === "function" ? undefined : "sasl.token must be a function.";
  }
  const absent = Object.entries({ username, password }).find(
    ([, text]) => typeof text !== "string",
  );
  if (absent === undefined) return undefined;
  const [name, value] = absent;
  return (
    `sasl.${name} is ${value === undefined ? "undefined" : `a ${typeof value}`}, ` +
    "expected a string. Is its environment variable set?"
  );
}
