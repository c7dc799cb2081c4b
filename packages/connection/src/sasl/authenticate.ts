import { apis, errorByCode, ProtocolError } from "@naru/protocol";
import {
  decodeSaslAuthenticateResponse,
  encodeSaslAuthenticateRequest,
} from "@naru/protocol/messages/sasl-authenticate";
import {
  decodeSaslHandshakeResponse,
  encodeSaslHandshakeRequest,
} from "@naru/protocol/messages/sasl-handshake";
import type { Runtime } from "@naru/runtime";
import { apiCall, type ApiCall } from "../api-call.ts";
import { loginError, type Exchange } from "./exchange.ts";
import { oauthBearerLogin } from "./oauth-bearer.ts";
import { plainLogin } from "./plain.ts";
import type { CustomLogin, SaslOptions } from "./sasl-options.ts";
import { scramLogin } from "./scram.ts";

const handshakeCall = apiCall(
  apis.SaslHandshake,
  encodeSaslHandshakeRequest,
  decodeSaslHandshakeResponse,
);
const authenticateCall = apiCall(
  apis.SaslAuthenticate,
  encodeSaslAuthenticateRequest,
  decodeSaslAuthenticateResponse,
);

/** Sends one request of a login. */
export type Ask = <Draft, Response>(
  call: ApiCall<Draft, Response>,
  request: Draft,
) => Promise<Response>;

/** Logs in; resolves to the milliseconds that the session lasts, 0 for one without an end. */
export async function logIn(
  sasl: SaslOptions | CustomLogin,
  runtime: Runtime,
  ask: Ask,
  broker: { readonly host: string; readonly port: number },
): Promise<number> {
  const problem = "converse" in sasl ? undefined : problemOf(sasl);
  if (problem !== undefined) throw loginError(problem);
  await shakeHands(sasl.mechanism, ask);
  let sessionMs = 0;
  const exchange: Exchange = async (authBytes) => {
    const response = await ask(authenticateCall, { authBytes });
    const error = errorByCode(response.errorCode);
    if (error !== "NONE") {
      const reason = response.errorMessage ?? error;
      throw new ProtocolError(error, `the ${sasl.mechanism} login failed: ${reason}`);
    }
    sessionMs = response.sessionLifetimeMs;
    return response.authBytes;
  };
  await ("converse" in sasl ? sasl.converse(exchange, broker) : converse(sasl, runtime, exchange));
  return sessionMs;
}

async function shakeHands(mechanism: string, ask: Ask): Promise<void> {
  const { errorCode, mechanisms } = await ask(handshakeCall, { mechanism });
  const error = errorByCode(errorCode);
  if (error === "NONE") return;
  if (error === "ILLEGAL_SASL_STATE") {
    throw new ProtocolError(
      error,
      "this listener takes no login. Leave sasl out, or use another port.",
    );
  }
  const offered = `the listener offers ${mechanisms.join(", ") || "no mechanism"}`;
  throw new ProtocolError(error, `no login by ${mechanism}: ${offered}.`);
}

function converse(sasl: SaslOptions, runtime: Runtime, exchange: Exchange): Promise<void> {
  switch (sasl.mechanism) {
    case "PLAIN":
      return plainLogin(sasl, exchange);
    case "SCRAM-SHA-256":
    case "SCRAM-SHA-512":
      return scramLogin(sasl, runtime, exchange);
    case "OAUTHBEARER":
      return oauthBearerLogin(sasl, runtime, exchange);
  }
}

const mechanisms: readonly string[] = [
  "PLAIN",
  "SCRAM-SHA-256",
  "SCRAM-SHA-512",
  "OAUTHBEARER",
] satisfies SaslOptions["mechanism"][];

/** Checks credentials of callers without types. Most often an environment variable is missing. */
function problemOf(sasl: SaslOptions): string | undefined {
  const { mechanism, username, password, token }: Partial<Record<string, unknown>> = { ...sasl };
  if (!mechanisms.includes(String(mechanism))) {
    return `sasl.mechanism is '${String(mechanism)}', expected one of ${mechanisms.join(", ")}.`;
  }
  if (mechanism === "OAUTHBEARER") {
    return typeof token === "function" ? undefined : "sasl.token is no function, expected one.";
  }
  const absent = Object.entries({ username, password }).find(
    ([, text]) => typeof text !== "string",
  );
  if (absent === undefined) return undefined;
  const [name, value] = absent;
  return `sasl.${name} is ${value === undefined ? "undefined" : `a ${typeof value}`}, expected a text. Is its environment variable set?`;
}
