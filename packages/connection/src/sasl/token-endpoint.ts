import { decodeText } from "@naru/config";
import { messageOf, type Clock, type Logger } from "@naru/runtime";
import { download, readWholeFile } from "@naru/runtime/node";
import { cachedValue, type Expiring } from "./cached-value.ts";

const RESPONSE_BYTES_MAX = 1_048_576;
/** Time for a token to reach the server that verifies it. */
const EXPIRY_MARGIN_MS = 5_000;

/** An OAuth 2.0 token endpoint, and the client that authenticates to it. */
export interface TokenEndpoint {
  readonly url: URL;
  readonly clientId: string;
  readonly clientSecret: string;
  readonly scope: string | undefined;
  readonly timeoutMs: number;
  /** The fraction of a token's lifetime after which it is replaced. */
  readonly refreshFactor: number;
}

/** Returns a cached provider of access tokens by the client credentials grant (KIP-768). */
export function endpointTokens(
  endpoint: TokenEndpoint,
): (clock: Clock, logger?: Logger) => Promise<string> {
  return cachedValue({
    name: "the OAuth token",
    expiryMarginMs: EXPIRY_MARGIN_MS,
    async fetch(clock) {
      try {
        return await requestToken(endpoint, clock.nowMs());
      } catch (cause) {
        const { origin, pathname } = endpoint.url;
        const advice = /status 40[013]/.test(messageOf(cause))
          ? ". Check the client ID, secret and scope."
          : "";

        throw new Error(
          `the request to ${origin}${pathname} failed: ${messageOf(cause)}${advice}`,
          {
            cause,
          },
        );
      }
    },
  });
}

/** Reads a token from a `file:` URL. Another process may replace the file at any time. */
export function fileToken(url: URL): string {
  const path = decodeURIComponent(url.pathname).replace(/^\/(?=[a-z]:)/i, "");
  const token = decodeText(readWholeFile(path), path).trim();

  // A file is empty while it is rewritten. Unlike an empty token, this error is retried.
  if (token === "") throw new Error(`${path} is empty`);
  return token;
}

async function requestToken(endpoint: TokenEndpoint, nowMs: number): Promise<Expiring<string>> {
  const { url, clientId, clientSecret, scope, timeoutMs, refreshFactor } = endpoint;
  const form = {
    fields: { grant_type: "client_credentials", ...(scope === undefined ? {} : { scope }) },
    authorization: `Basic ${Buffer.from(`${clientId}:${clientSecret}`).toString("base64")}`,
  };

  const response = fieldsOf(
    await download(url.href, { maxBytes: RESPONSE_BYTES_MAX, timeoutMs, form }),
  );
  const value = response["access_token"];
  if (typeof value !== "string") throw new Error("the response is not JSON with an access_token");

  const claims = fieldsOf(Buffer.from(value.split(".")[1] ?? "", "base64url").toString());
  const lifetimesMs = [
    Number(response["expires_in"]) * 1_000,
    Number(claims["exp"]) * 1_000 - nowMs,
  ].filter(Number.isFinite);
  // A token without a known lifetime is not cached.
  const lifetimeMs = lifetimesMs.length === 0 ? 0 : Math.min(...lifetimesMs);

  return {
    value,
    refreshAtMs: nowMs + lifetimeMs * refreshFactor,
    expiresAtMs: nowMs + lifetimeMs,
  };
}

/** Parses a JSON object. Drops the parse error, because it would quote the token. */
function fieldsOf(json: string): Readonly<Record<string, unknown>> {
  try {
    return { ...(JSON.parse(json) as object) };
  } catch {
    return {};
  }
}
