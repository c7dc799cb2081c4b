/**
 * Tokens for Amazon MSK IAM authentication. A token is a presigned request (AWS Signature Version
 * 4), which the broker forwards to AWS to identify the client. This module makes no requests.
 */
import type { Crypto, Runtime } from "@naru/runtime";
import { SOFTWARE } from "../negotiate.ts";
import { bytesOf } from "./exchange.ts";
import type { OAuthToken } from "./sasl-options.ts";

/** AWS credentials, as returned by the credential providers of the AWS SDK. */
export interface AwsCredentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string | undefined;
}

/** AWS credentials that may be temporary. */
interface ExpiringCredentials extends AwsCredentials {
  /** If this is a `Date`, a token expires no later than that time. Other values are ignored. */
  readonly expiration?: unknown;
}

/** Options of IAM authentication with Amazon MSK. */
export interface MskIamOptions {
  /** The cluster's AWS region, such as `eu-west-1`. */
  readonly region: string;
  /** A function is called for each authentication, so that temporary credentials can be renewed. */
  readonly credentials:
    | ExpiringCredentials
    | (() => ExpiringCredentials | Promise<ExpiringCredentials>);
}

const LIFETIME_SECONDS = 900;
const SERVICE = "kafka-cluster";
const ALGORITHM = "AWS4-HMAC-SHA256";
const USER_AGENT = `naru/${SOFTWARE.clientSoftwareVersion}`;

/** Creates a `sasl.token` provider for Amazon MSK IAM authentication (OAUTHBEARER over TLS). */
export function mskIamToken(options: MskIamOptions): (runtime: Runtime) => Promise<OAuthToken> {
  return async ({ clock, crypto }) => {
    const { credentials } = options;
    const url = presignedUrl(options.region, {
      credentials: typeof credentials === "function" ? await credentials() : credentials,
      nowMs: clock.nowMs(),
      crypto,
    });
    return { value: toBase64Url(url) };
  };
}

function presignedUrl(
  region: string,
  { credentials, nowMs, crypto }: { credentials: AwsCredentials; nowMs: number; crypto: Crypto },
): string {
  const host = `kafka.${region}.amazonaws.com`;
  // 20260102T030405Z
  // oxlint-disable-next-line no-restricted-globals -- only formats a time from the runtime
  const time = new Date(nowMs).toISOString().replace(/[-:]|\.\d+/g, "");
  const day = time.slice(0, 8);
  const scope = `${day}/${region}/${SERVICE}/aws4_request`;
  const { accessKeyId, secretAccessKey, sessionToken } = credentials;

  const query = queryOf({
    Action: `${SERVICE}:Connect`,
    "X-Amz-Algorithm": ALGORITHM,
    "X-Amz-Credential": `${accessKeyId}/${scope}`,
    "X-Amz-Date": time,
    "X-Amz-Expires": `${lifetimeSecondsOf(credentials, nowMs)}`,
    ...(sessionToken === undefined ? {} : { "X-Amz-Security-Token": sessionToken }),
    "X-Amz-SignedHeaders": "host",
  });

  const hashOf = (text: string): string => toHex(crypto.hash("sha256", bytesOf(text)));
  const request = ["GET", "/", query, `host:${host}`, "", "host", hashOf("")].join("\n");
  const toSign = [ALGORITHM, time, scope, hashOf(request)].join("\n");
  const signature = [day, region, SERVICE, "aws4_request", toSign].reduce(
    (key, text) => crypto.hmac("sha256", key, bytesOf(text)),
    bytesOf(`AWS4${secretAccessKey}`),
  );

  // Amazon expects a User-Agent, which is not signed.
  const unsigned = queryOf({ "X-Amz-Signature": toHex(signature), "User-Agent": USER_AGENT });
  return `https://${host}/?${query}&${unsigned}`;
}

function lifetimeSecondsOf(credentials: ExpiringCredentials, nowMs: number): number {
  const expiration = credentials.expiration as { getTime?(): number } | undefined;
  const expiresAtMs = expiration?.getTime?.() ?? Number.NaN;
  if (Number.isNaN(expiresAtMs)) return LIFETIME_SECONDS;

  const leftSeconds = Math.floor((expiresAtMs - nowMs) / 1_000);
  if (leftSeconds < 1)
    throw new Error("the AWS credentials have expired. Use a provider that renews them.");
  return Math.min(leftSeconds, LIFETIME_SECONDS);
}

/** Builds a query string. Signing requires the caller to pass the names in byte order. */
function queryOf(parameters: Readonly<Record<string, string>>): string {
  return Object.entries(parameters)
    .map(([name, value]) => `${name}=${encode(value)}`)
    .join("&");
}

/** Like `encodeURIComponent`, but also escapes `!'()*`. */
function encode(text: string): string {
  return encodeURIComponent(text).replace(
    /[!'()*]/g,
    (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}

function toHex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

function toBase64Url(text: string): string {
  return btoa(text).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
