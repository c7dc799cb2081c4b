import { ConnectionError, isProtocolError } from "@naru/protocol";
import { messageOf, type Logger, type Runtime } from "@naru/runtime";
import { bytesOf, loginError, textOf, type Exchange } from "./exchange.ts";
import type { OAuthToken, TokenLogin } from "./sasl-options.ts";

type Broker = Parameters<TokenLogin["token"]>[1];

const SEPARATOR = "\u0001";

/** The last token of each provider that a broker has accepted. */
const acceptedTokens = new WeakMap<TokenLogin["token"], string>();

/**
 * Authenticates with a token from the provider. The rejection of a token that was accepted before
 * is retriable: it has expired in the provider's cache, and a later call may return a new one.
 */
export async function oauthBearerLogin(
  credentials: TokenLogin,
  runtime: Runtime,
  exchange: Exchange,
  broker?: Broker,
  logger?: Logger,
): Promise<void> {
  const token = await tokenOf(credentials, runtime, broker, logger);

  try {
    await sendToken(token, exchange);
    acceptedTokens.set(credentials.token, token.value);
  } catch (cause) {
    if (!isProtocolError(cause) || acceptedTokens.get(credentials.token) !== token.value)
      throw cause;
    throw new ConnectionError(
      `OAUTHBEARER: the token provider returned a token that is no longer accepted. ` +
        `Renew cached tokens before they expire. ${cause.message}`,
    );
  }
}

/**
 * Sends the token (RFC 7628). If it is invalid, the broker responds with JSON and no error code.
 * The client acknowledges with one byte, and the next response has the error code.
 */
async function sendToken(token: OAuthToken, exchange: Exchange): Promise<void> {
  const errorChallenge = await exchange(firstMessage(token));
  if (errorChallenge.length === 0) return;
  const reason = textOf(errorChallenge);
  await exchange(bytesOf(SEPARATOR));
  throw loginError(`OAUTHBEARER: the broker rejected the token: ${reason}`);
}

/** Calls the token provider. Its failures are retriable. */
async function tokenOf(
  login: TokenLogin,
  runtime: Runtime,
  broker: Broker,
  logger: Logger | undefined,
): Promise<OAuthToken> {
  try {
    const token: Partial<OAuthToken> | undefined = await login.token(runtime, broker, logger);
    if (typeof token?.value === "string") return { ...token, value: token.value };
    throw new TypeError("its result has no `value`, expected { value: string }");
  } catch (cause) {
    const message = `OAUTHBEARER: sasl.token did not return a token: ${messageOf(cause)}`;
    throw new ConnectionError(message, { cause });
  }
}

function firstMessage({ value, extensions = {} }: OAuthToken): Uint8Array {
  // The error does not show the token, which is a secret.
  if (!/^[\w~+/.-]+=*$/.test(value)) {
    throw loginError("OAUTHBEARER: the token is empty or contains invalid characters.");
  }
  const pairs = Object.entries(extensions).map(([name, text]) => {
    if (!/^[A-Za-z]+$/.test(name) || name === "auth") {
      throw loginError(`OAUTHBEARER: the extension name '${name}' is invalid. Use only letters.`);
    }
    if (!/^[\x20-\x7e\t\r\n]*$/.test(text)) {
      throw loginError(`OAUTHBEARER: the value of the extension ${name} must be plain ASCII text.`);
    }
    return `${name}=${text}${SEPARATOR}`;
  });
  const prefix = `n,,${SEPARATOR}auth=Bearer ${value}${SEPARATOR}`;
  return bytesOf(`${prefix}${pairs.join("")}${SEPARATOR}`);
}
