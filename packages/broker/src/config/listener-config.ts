import { camelCase, parseConfigValue } from "@naru/config";
import type { BrokerConfig } from "./broker-config.ts";
import { brokerConfigTable } from "./broker-configs.ts";
import type { BrokerConfigLayers } from "./config-layers.ts";
import type { Endpoint } from "./listeners.ts";

const SECURITY_KEY = /^(ssl|sasl)\./;
const STORE_KEY = /^ssl\.(?:(?:keystore|truststore)\.|key\.password$)/;
const limitKeys: readonly string[] = ["max.connections", "max.connection.creation.rate"];
const authenticationKeys: readonly string[] = [
  "connections.max.reauth.ms",
  "connection.failed.authentication.delay.ms",
  "naru.login.timeout.ms",
  "principal.builder.class",
];

/** Returns whether a key can be overridden per listener, with the `listener.name.NAME.` prefix. */
export function isListenerKey(key: string): boolean {
  return SECURITY_KEY.test(key) || limitKeys.includes(key) || authenticationKeys.includes(key);
}

/** Returns whether a key configures a keystore or a truststore. */
export function isStoreKey(key: string): boolean {
  return STORE_KEY.test(key);
}

/** Returns whether a key controls client authentication. Such keys cannot be set dynamically. */
export function isAuthenticationKey(key: string): boolean {
  return isListenerKey(key) && !isStoreKey(key) && !limitKeys.includes(key);
}

/**
 * Returns the overrides of one listener. Mechanism-specific values, such as
 * `listener.name.external.plain.sasl.jaas.config`, take precedence over listener-wide values.
 */
export function listenerOverrides(
  layers: BrokerConfigLayers,
  listenerName: string,
  mechanism?: string,
): Partial<BrokerConfig> {
  const prefix = `listener.name.${listenerName.toLowerCase()}.`;
  const listenerValues = valuesWithPrefix(prefix, layers);
  return mechanism === undefined
    ? listenerValues
    : { ...listenerValues, ...valuesWithPrefix(`${prefix}${mechanism.toLowerCase()}.`, layers) };
}

function valuesWithPrefix(prefix: string, layers: BrokerConfigLayers): Partial<BrokerConfig> {
  const values: Record<string, unknown> = {};
  for (const layer of [layers.staticConfig, layers.clusterDefault, layers.broker]) {
    for (const [name, text] of layer) {
      const key = name.startsWith(prefix) ? name.slice(prefix.length) : "";
      const definition = brokerConfigTable.get(key);
      if (definition === undefined || (layer !== layers.staticConfig && isAuthenticationKey(key)))
        continue;
      const parsed = parseConfigValue(name, definition, text);
      if (parsed.problem === undefined) values[camelCase(key)] = parsed.value;
    }
  }
  return values;
}

/**
 * Returns a listener's `ssl.client.auth`. As in Kafka, a SASL_SSL listener uses only the
 * listener-prefixed key.
 */
export function clientAuthOf(
  { config, layers }: { readonly config: BrokerConfig; readonly layers: BrokerConfigLayers },
  { listenerName, securityProtocol }: Pick<Endpoint, "listenerName" | "securityProtocol">,
): BrokerConfig["sslClientAuth"] {
  const defaultClientAuth = securityProtocol === "SSL" ? config.sslClientAuth : "none";
  return listenerOverrides(layers, listenerName).sslClientAuth ?? defaultClientAuth;
}
