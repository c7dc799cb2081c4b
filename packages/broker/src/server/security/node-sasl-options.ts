import type { OAuthToken, SaslOptions } from "@naru/connection";
import { download } from "@naru/runtime/node";
import type { BrokerConfig } from "../../config/broker-config.ts";
import { jaasOptions } from "./sasl-mechanisms.ts";
import { issuerAddress, issuerLimits, jsonOf } from "./token-verifier.ts";

/**
 * Returns the SASL options with which this node authenticates to other nodes, or undefined if no
 * credentials are configured for the mechanism.
 */
export function nodeSaslOptions(mechanism: string, config: BrokerConfig): SaslOptions | undefined {
  const options = jaasOptions(config);
  if (mechanism === "OAUTHBEARER") return tokenLogin(config, options);
  const known = (["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"] as const).find(
    (name) => name === mechanism,
  );
  const [username, password] = [options.get("username"), options.get("password")];
  if (known === undefined || username === undefined || password === undefined) return undefined;
  return { mechanism: known, username, password };
}

/**
 * Gets a fresh token per authentication, from a file or with OAuth client credentials (KIP-768).
 */
function tokenLogin(
  config: BrokerConfig,
  options: ReadonlyMap<string, string>,
): SaslOptions | undefined {
  if (config.saslOauthbearerTokenEndpointUrl === null) return undefined;
  const url = issuerAddress(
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
  const scope = config.saslOauthbearerScope ?? options.get("scope");
  const form = {
    fields: { grant_type: "client_credentials", ...(scope === undefined ? {} : { scope }) },
    authorization: `Basic ${Buffer.from(`${id}:${secret}`).toString("base64")}`,
  };
  const token = async (): Promise<OAuthToken> => {
    const response = jsonOf(await download(url, { ...issuerLimits, form })) as {
      access_token?: unknown;
    };
    if (typeof response.access_token !== "string") throw new Error("found no access_token");
    return { value: response.access_token };
  };
  return { mechanism, token };
}
