import {
  oauthBearerLogin,
  scramLogin,
  type CustomLogin,
  type Exchange,
  type TokenLogin,
} from "@naru/connection";
import { ConnectionError, isConnectionError } from "@naru/protocol";
import { messageOf, type Runtime } from "@naru/runtime";
import type {
  AuthenticationProviderArgs,
  KafkaConfig,
  Logger,
  Mechanism,
  SASLMechanismOptionsMap,
} from "../../types/index.js";
import { KafkaJSSASLAuthenticationError } from "../errors/error-classes.ts";
import { translate } from "../errors/translate.ts";

/**
 * The fields of all mechanisms. Each mechanism validates its own, because they often come from
 * unset environment variables.
 */
type Credentials = Partial<
  Mechanism &
    SASLMechanismOptionsMap["plain"] &
    SASLMechanismOptionsMap["aws"] &
    SASLMechanismOptionsMap["oauthbearer"]
>;
type BuiltIn = (sasl: Credentials, exchange: Exchange, runtime: Runtime) => Promise<void>;

type TokenProvider = NonNullable<Credentials["oauthBearerProvider"]>;
type SaslAuthenticate = AuthenticationProviderArgs["saslAuthenticate"];

const LENGTH_BYTES = 4;

/** Token state per provider, so that a restarted consumer still recognizes an expired token. */
const tokenLogins = new WeakMap<TokenProvider, TokenLogin>();

/** Converts KafkaJS's `sasl` option to the client's SASL options. */
export function loginOf(
  sasl: NonNullable<KafkaConfig["sasl"]>,
  runtime: Runtime,
  rootLogger: Logger,
): CustomLogin {
  const credentials: Credentials = sasl;
  requireValue(credentials.mechanism, "SASL: Missing mechanism");
  const mechanism = sasl.mechanism.toUpperCase();
  const logger = rootLogger.namespace(`SaslAuthenticator-${mechanism}`);

  return {
    mechanism,
    async converse(exchange, { host, port }) {
      if (credentials.authenticationProvider) {
        return customLogin(exchange, (saslAuthenticate) =>
          credentials.authenticationProvider!({
            host,
            port,
            logger,
            saslAuthenticate,
          }).authenticate(),
        );
      }

      const login = builtIn[mechanism];
      requireValue(login, `SASL ${mechanism}: Missing authenticationProvider`);
      return login(credentials, exchange, runtime);
    },
  };
}

const builtIn: Readonly<Record<string, BuiltIn>> = {
  async PLAIN({ authorizationIdentity = "", username, password }, exchange) {
    for (const part of [username, password])
      requireValue(part, "SASL Plain: Invalid username or password");
    await withMechanismErrors(
      "PLAIN",
      exchange(joinWithNul([authorizationIdentity, username, password])),
    );
  },
  "SCRAM-SHA-256": scram(256),
  "SCRAM-SHA-512": scram(512),
  async OAUTHBEARER({ oauthBearerProvider }, exchange, runtime) {
    requireValue(oauthBearerProvider, "SASL OAUTHBEARER: Missing OAuth bearer token provider");
    const login = tokenLogins.get(oauthBearerProvider) ?? tokenLoginOf(oauthBearerProvider);
    tokenLogins.set(oauthBearerProvider, login);
    await withMechanismErrors("OAUTHBEARER", oauthBearerLogin(login, runtime, exchange));
  },
  async AWS(sasl, exchange) {
    const fields = ["authorizationIdentity", "accessKeyId", "secretAccessKey"] as const;
    for (const field of fields)
      requireValue(sasl[field] || undefined, `SASL AWS-IAM: Missing ${field}`);
    await withMechanismErrors(
      "AWS-IAM",
      exchange(joinWithNul([...fields.map((field) => sasl[field]), sasl.sessionToken])),
    );
  },
};

function tokenLoginOf(provider: TokenProvider): TokenLogin {
  return {
    mechanism: "OAUTHBEARER",
    async token() {
      const token = await provider();
      requireValue(token.value, "SASL OAUTHBEARER: Invalid OAuth bearer token");
      return token;
    },
  };
}

/**
 * Runs a custom mechanism, which may wrap errors in any way. Its failure is retriable if the
 * exchange failed with a retriable error, or if it failed before it sent any credentials.
 */
async function customLogin(
  exchange: Exchange,
  authenticate: (saslAuthenticate: SaslAuthenticate) => Promise<void>,
): Promise<void> {
  let lastExchange: Promise<Uint8Array> | undefined;
  try {
    await authenticate(withLengthPrefix((message) => (lastExchange = exchange(message))));
  } catch (cause) {
    if (lastExchange === undefined && !isMarkedPermanent(cause))
      throw new ConnectionError(`authenticationProvider failed: ${messageOf(cause)}`, { cause });
    const failure = await lastExchange?.catch((error: unknown) => error);
    throw isConnectionError(failure) ? failure : cause;
  }
}

function isMarkedPermanent(error: unknown): boolean {
  return (error as { retriable?: unknown } | null | undefined)?.retriable === false;
}

function scram(bits: 256 | 512): BuiltIn {
  const name = `SCRAM SHA${bits}`;
  const missingMessage = `SASL ${name} authentication: Invalid username or password`;
  return async ({ username, password }, exchange, runtime) => {
    requireValue(username, missingMessage);
    requireValue(password, missingMessage);
    await withMechanismErrors(
      name,
      scramLogin({ mechanism: `SCRAM-SHA-${bits}`, username, password }, runtime, exchange),
    );
  };
}

/** KafkaJS's mechanisms write and expect a length prefix on each message. */
function withLengthPrefix(exchange: Exchange): SaslAuthenticate {
  return async ({ request, response }) => {
    const message = (await request.encode()).subarray(LENGTH_BYTES);
    const result = await exchange(message).catch((error: unknown) => {
      throw Object.assign(translate(error), { message: reasonOf(error) });
    });
    if (!response) return undefined;
    const framed = Buffer.alloc(LENGTH_BYTES + result.length);
    framed.set(result, framed.writeInt32BE(result.length));
    return response.parse(await response.decode(framed));
  };
}

async function withMechanismErrors(mechanism: string, login: Promise<unknown>): Promise<void> {
  try {
    await login;
  } catch (error) {
    if (isConnectionError(error)) throw isMarkedPermanent(error.cause) ? error.cause : error;
    throw new KafkaJSSASLAuthenticationError(
      `SASL ${mechanism} authentication failed: ${reasonOf(error)}`,
    );
  }
}

/** Returns the broker's message without the prefix that the connection adds. */
function reasonOf(error: unknown): string {
  return messageOf(error).replace(/^the \S+ login failed: /, "");
}

function joinWithNul(parts: readonly (string | undefined)[]): Buffer {
  return Buffer.from(parts.join("\0"));
}

function requireValue<Value>(value: Value, message: string): asserts value is NonNullable<Value> {
  if (value === undefined || value === null) throw new KafkaJSSASLAuthenticationError(message);
}
