import type { Clock, Logger } from "@naru/runtime";
import type { TokenLogin } from "../sasl/sasl-options.ts";
import { endpointTokens, fileToken } from "../sasl/token-endpoint.ts";
import { invalidSetting, type SecurityValues } from "./security-configs.ts";

const URL_KEY = "sasl.oauthbearer.token.endpoint.url";
const BUILT_IN_RETRIEVER =
  /^org\.apache\.kafka\..*\.(?:Default|ClientCredentials|File)JwtRetriever$/;
const EXTENSION = "extension_";
const DEFAULT_TIMEOUT_MS = 10_000;

type JaasOptions = ReadonlyMap<string, string>;

/** Returns OAUTHBEARER credentials whose tokens come from the configured endpoint or file. */
export function oauthLogin(
  values: SecurityValues,
  options: JaasOptions,
  warn: (message: string) => void,
): TokenLogin {
  const url = URL.parse(values.saslOauthbearerTokenEndpointUrl ?? "");
  if (url === null || !/^(?:https?|file):$/.test(url.protocol) || url.username !== "") {
    throw invalidSetting(
      URL_KEY,
      "OAUTHBEARER needs an https:, http: or file: URL without credentials here, or a token function in the sasl option.",
    );
  }
  if (!BUILT_IN_RETRIEVER.test(values.saslOauthbearerJwtRetrieverClass)) {
    throw invalidSetting(
      "sasl.oauthbearer.jwt.retriever.class",
      `${values.saslOauthbearerJwtRetrieverClass} is not supported. Set a token function in the sasl option.`,
    );
  }

  const extensions: Record<string, string> = {};
  for (const [name, value] of options) {
    if (name.startsWith(EXTENSION)) extensions[name.slice(EXTENSION.length)] = value;
    else if (name.startsWith("ssl.")) {
      throw invalidSetting(
        "sasl.jaas.config",
        `the option ${name} is not supported. To trust the token endpoint's CA, set NODE_EXTRA_CA_CERTS.`,
      );
    } else if (!["clientId", "clientSecret", "scope"].includes(name)) {
      warn(`sasl.jaas.config: the option ${name} is unknown and is ignored.`);
    }
  }

  const tokenAt =
    url.protocol === "file:" ? () => fileToken(url) : clientCredentials(url, values, options);
  return {
    mechanism: "OAUTHBEARER",
    token: async ({ clock }, _broker, logger) => ({
      value: await tokenAt(clock, logger),
      extensions,
    }),
  };
}

function clientCredentials(
  url: URL,
  values: SecurityValues,
  options: JaasOptions,
): (clock: Clock, logger?: Logger) => Promise<string> {
  const clientId = values.saslOauthbearerClientCredentialsClientId ?? options.get("clientId");
  const secret = values.saslOauthbearerClientCredentialsClientSecret ?? options.get("clientSecret");
  if (!clientId || !secret) {
    const [key, option] = clientId ? ["secret", "clientSecret"] : ["id", "clientId"];
    throw invalidSetting(
      `sasl.oauthbearer.client.credentials.client.${key}`,
      `the token endpoint needs this setting, or the option ${option} in sasl.jaas.config.`,
    );
  }

  const encode = (text: string): string =>
    values.saslOauthbearerHeaderUrlencode
      ? new URLSearchParams({ "": text }).toString().slice(1)
      : text;
  return endpointTokens({
    url,
    clientId: encode(clientId),
    clientSecret: encode(secret),
    scope: (values.saslOauthbearerScope ?? options.get("scope")) || undefined,
    timeoutMs:
      (values.saslLoginConnectTimeoutMs ?? DEFAULT_TIMEOUT_MS) +
      (values.saslLoginReadTimeoutMs ?? DEFAULT_TIMEOUT_MS),
    refreshFactor: values.saslLoginRefreshWindowFactor,
  });
}
