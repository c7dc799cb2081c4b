import { endpointTokens } from "@naru/connection";
import { invalidOption, type RegistrySettings } from "./registry-options.ts";

const TOKEN_REFRESH_FACTOR = 0.8;

/** Returns the authentication headers for a request to one of the registry's URLs. */
export type Authenticate = (url: URL) => Promise<Record<string, string>>;

/** Selects basic or bearer authentication. Throws a ConfigError for incomplete credentials. */
export function createAuthenticator(settings: RegistrySettings): Authenticate {
  const {
    basicAuthCredentialsSource: source,
    bearerAuthLogicalCluster: cluster,
    bearerAuthIdentityPoolId: pool,
  } = settings;
  if (source === "USER_INFO") requireSetting(settings, "basicAuthUserInfo");
  const userInfo = source === "URL" ? null : settings.basicAuthUserInfo;
  const token = bearerTokenProvider(settings);
  if (token !== undefined && userInfo !== null)
    throw invalidOption(
      "basicAuthUserInfo",
      "Set either basic or bearer authentication, not both.",
    );

  const headers = {
    ...(cluster !== null && { "target-sr-cluster": cluster }),
    ...(pool !== null && { "confluent-identity-pool-id": pool }),
  };

  return async (url) => {
    if (token !== undefined) return { ...headers, authorization: `Bearer ${await token()}` };
    const credentials = userInfo ?? percentDecode(`${url.username}:${url.password}`);
    if (credentials === ":") return headers;
    return { ...headers, authorization: `Basic ${Buffer.from(credentials).toString("base64")}` };
  };
}

function bearerTokenProvider(settings: RegistrySettings): (() => Promise<string>) | undefined {
  const source = settings.bearerAuthCredentialsSource;
  if (source === "STATIC_TOKEN" || (source === null && settings.bearerAuthToken !== null)) {
    const token = requireSetting(settings, "bearerAuthToken");
    return () => Promise.resolve(token);
  }
  if ((source ?? settings.bearerAuthIssuerEndpointUrl ?? settings.bearerAuthClientId) === null)
    return undefined;

  const key = "bearerAuthIssuerEndpointUrl";
  const url = URL.parse(requireSetting(settings, key));
  if (url === null || !/^https?:$/.test(url.protocol) || url.username !== "")
    throw invalidOption(key, `${key} must be an http: or https: URL without credentials.`);

  const tokens = endpointTokens({
    url,
    clientId: requireSetting(settings, "bearerAuthClientId"),
    clientSecret: requireSetting(settings, "bearerAuthClientSecret"),
    scope: settings.bearerAuthScope ?? undefined,
    timeoutMs: settings.httpConnectTimeoutMs + settings.httpReadTimeoutMs,
    refreshFactor: TOKEN_REFRESH_FACTOR,
  });
  return () => tokens(settings.runtime.clock, settings.logger);
}

function requireSetting(settings: RegistrySettings, key: keyof RegistrySettings): string {
  const value = settings[key];
  if (typeof value === "string") return value;
  throw invalidOption(key, `${key} is required for the configured authentication.`);
}

/** Unlike `decodeURIComponent`, this keeps a `%` that is not followed by two hex digits. */
function percentDecode(text: string): string {
  return text.replace(/(?:%[\da-f]{2})+/gi, (run) =>
    Buffer.from(run.replaceAll("%", ""), "hex").toString(),
  );
}
