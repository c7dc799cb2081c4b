import { brokerConfigs, type BrokerConfigKey } from "./broker-configs.ts";
import {
  brokerSynonyms,
  emptyLayers,
  resolvedText,
  type BrokerConfigLayers,
} from "./config-layers.ts";

/** Returns startup warnings about dynamic values, which outlast a restart with new settings. */
export function describeDynamicOverrides(layers: BrokerConfigLayers, nodeId: string): string[] {
  const { broker, clusterDefault, staticConfig } = layers;
  const keys = [...new Set([...broker.keys(), ...clusterDefault.keys()])].filter(
    (key): key is BrokerConfigKey => Object.hasOwn(brokerConfigs, key),
  );

  return keys.flatMap((key) => {
    const value = resolvedText(layers, key);
    const entity = broker.has(key) ? `--entity-name ${nodeId}` : "--entity-default";
    const alterCommand = `kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type brokers ${entity}`;

    if (key === "max.connections" && value === "0") {
      return (
        `The dynamic value ${key}=0 rejects all clients. Only the inter-broker listener of a ` +
        "broker with several listeners is exempt, so add a listener if necessary. To remove the " +
        `value: ${alterCommand} --delete-config ${key}`
      );
    }

    const staticKey = brokerSynonyms(key).find((synonym) => staticConfig.has(synonym));
    const staticValue = resolvedText({ ...emptyLayers, staticConfig }, key);
    if (staticKey === undefined || staticValue === value) return [];

    // The controller does not allow this key to be removed.
    return key === "min.insync.replicas"
      ? `${key}=${staticValue} has no effect: the cluster has one value for all brokers, ${value}. ` +
          `To change it: ${alterCommand} --add-config ${key}=${staticValue}`
      : `${staticKey} has no effect, because a dynamic value of ${key} overrides it. ` +
          `To remove that value: ${alterCommand} --delete-config ${key}`;
  });
}
