import { messageOf, type Clock, type Logger } from "@naru/runtime";
import { download, dateAt } from "@naru/runtime/node";
import type { JSONWebKeySet, JWTPayload, JWTVerifyGetKey, JWTVerifyOptions } from "jose";
import type { BrokerConfig } from "../../config/broker-config.ts";
import { isLoopbackHost } from "../../config/listeners.ts";
import type { VerifyToken } from "../../security/sasl/oauth-bearer-exchange.ts";
import { KeySet } from "./key-set.ts";

/** Asymmetric algorithms only. With HS256, an attacker could use the public key as the secret. */
const algorithms = [
  "RS256",
  "RS384",
  "RS512",
  "PS256",
  "PS384",
  "PS512",
  "ES256",
  "ES384",
  "ES512",
  "EdDSA",
  "Ed25519",
];
/** Tokens with hundreds of groups are about 16 KB. */
const TOKEN_LENGTH_MAX = 65_536;

/** Size and time limits for requests to a token issuer. */
export const issuerLimits = { maxBytes: 1_048_576, timeoutMs: 5_000 } as const;

/**
 * Creates the OAUTHBEARER token verifier. Throws unless the JWKS URL, issuer and audience are set.
 */
export function tokenVerifier(config: BrokerConfig, clock: Clock, logger: Logger): VerifyToken {
  const url = validateIssuerUrl(
    "sasl.oauthbearer.jwks.endpoint.url",
    config.saslOauthbearerJwksEndpointUrl,
  );
  const issuer = config.saslOauthbearerExpectedIssuer ?? "";
  const audience = [...config.saslOauthbearerExpectedAudience];
  if (issuer === "" || audience.length === 0) {
    throw new Error(
      "OAUTHBEARER needs sasl.oauthbearer.expected.issuer and " +
        "sasl.oauthbearer.expected.audience. Without them, tokens issued for other services " +
        "would be accepted.",
    );
  }

  const keySet = new KeySet<JWTVerifyGetKey>({
    clock,
    logger,
    load: async () =>
      (await import("jose")).createLocalJWKSet(
        parseJson(await download(url, issuerLimits)) as JSONWebKeySet,
      ),
    refreshMs: config.saslOauthbearerJwksEndpointRefreshMs,
    backoffMs: config.saslOauthbearerJwksEndpointRetryBackoffMs,
    backoffMaxMs: config.saslOauthbearerJwksEndpointRetryBackoffMaxMs,
  });
  // Fetch now, so that a wrong URL is reported at startup instead of at the first authentication.
  void keySet.current();

  const clockTolerance = config.saslOauthbearerClockSkewSeconds;
  const expected = { algorithms, issuer, audience, clockTolerance, requiredClaims: ["exp", "iat"] };

  return async (token) => {
    if (token.length > TOKEN_LENGTH_MAX)
      return `the token is longer than ${TOKEN_LENGTH_MAX} bytes`;
    try {
      const nowMs = clock.nowMs();
      const claims = await verifyJwt(token, keySet, { ...expected, currentDate: dateAt(nowMs) });
      const claim = config.saslOauthbearerSubClaimName;
      const user = claims[claim];
      if (typeof user !== "string" || user.trim() === "")
        return `the token has no name in its "${claim}" claim`;

      const expiresAtMs = Math.floor(claims.exp! * 1_000);
      return {
        user,
        expiresAtMs: expiresAtMs > nowMs ? expiresAtMs : expiresAtMs + clockTolerance * 1_000,
      };
    } catch (error) {
      return messageOf(error);
    }
  };
}

/** Validates an issuer URL. It must use a scheme that prevents tampering in transit. */
export function validateIssuerUrl(key: string, text: string | null): string {
  const url = URL.parse(text ?? "");
  const isLocal =
    url?.protocol === "http:" && isLoopbackHost(url.hostname.replaceAll(/[[\]]/g, ""));
  const isSafe = isLocal || /^(https|file):$/.test(url?.protocol ?? "");
  if (isSafe && url?.username === "" && url.password === "") return url.href;
  const found = url === null ? "no address" : `${url.protocol}//${url.host}`;
  throw new Error(
    `${key}: found ${found}, expected an https:, file: or loopback http: URL without credentials.`,
  );
}

/** Parses JSON. Hides the error of JSON.parse, which quotes text that may be secret. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new Error("the response is not JSON");
  }
}

async function verifyJwt(
  token: string,
  keySet: KeySet<JWTVerifyGetKey>,
  options: JWTVerifyOptions,
): Promise<JWTPayload> {
  const { jwtVerify, errors } = await import("jose");
  const verify = async (keys: JWTVerifyGetKey | undefined): Promise<JWTPayload> => {
    if (keys === undefined) throw new Error("the issuer's keys are not available");
    return (await jwtVerify(token, keys, options)).payload;
  };
  try {
    return await verify(await keySet.current());
  } catch (error) {
    if (!(error instanceof errors.JWKSNoMatchingKey)) throw error;
    return verify(await keySet.refreshForUnknownKey());
  }
}
