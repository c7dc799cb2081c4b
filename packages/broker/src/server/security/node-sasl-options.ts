import { endpointTokens, type SaslOptions } from "@naru/connection";
import type { Logger } from "@naru/runtime";
import { download } from "@naru/runtime/node";
import type { BrokerConfig } from "../../config/broker-config.ts";
import { jaasOptions } from "./sasl-mechanisms.ts";
import { validateIssuerUrl, issuerLimits } from "./token-verifier.ts";

/**
 * Returns the SASL options with which this node authenticates to other nodes, or undefined if no
 * credentials are configured for the mechanism.
 */
export function nodeSaslOptions(
  mechanism: string,
  config: BrokerConfig,
  logger: Logger,
): SaslOptions | undefined {
  const options = jaasOptions(config);
  if (mechanism === "OAUTHBEARER") return oauthBearerOptions(config, options, logger);
  const passwordMechanism = (["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"] as const).find(
    (name) => name === mechanism,
  );
  const [username, password] = [options.get("username"), options.get("password")];
  if (passwordMechanism === undefined || username === undefined || password === undefined)
    return undefined;
  return { mechanism: passwordMechanism, username, password };
}

/** Gets tokens from a file or with OAuth client credentials (KIP-768). */
function oauthBearerOptions(
  config: BrokerConfig,
  options: ReadonlyMap<string, string>,
  logger: Logger,
): SaslOptions | undefined {
  if (config.saslOauthbearerTokenEndpointUrl === null) return undefined;
  const url = validateIssuerUrl(
    "sasl.oauthbearer.token.endpoint.url",
    config.saslOauthbearerTokenEndpointUrl,
  );
  const mechanism = "OAUTHBEARER";
  if (url.startsWith("file:")) {
    return {
      mechanism,
      token: async () => ({ value: (await download(url, issuerLimits)).trim() }),
    };
  }
  const id = config.saslOauthbearerClientCredentialsClientId ?? options.get("clientId");
  const secret = config.saslOauthbearerClientCredentialsClientSecret ?? options.get("clientSecret");
  if (id === undefined || secret === undefined) return undefined;

  const getToken = endpointTokens({
    url: new URL(url),
    clientId: id,
    clientSecret: secret,
    scope: config.saslOauthbearerScope ?? options.get("scope"),
    timeoutMs: issuerLimits.timeoutMs,
    // Each authentication starts a refresh, so a revoked token does not lock the node out.
    refreshFactor: 0,
  });
  return { mechanism, token: async ({ clock }) => ({ value: await getToken(clock, logger) }) };
}
