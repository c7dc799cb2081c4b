import { parseConfigValue, toConfigValues, type ConfigValues } from "@naru/config";
import { brokerConfigTable, type BrokerConfigKey } from "./broker-configs.ts";
import { resolvedText, type BrokerConfigLayers, type ConfigTexts } from "./config-layers.ts";
import { topicConfigs } from "./topic-configs.ts";

/** A key of `topicConfigs`. */
export type TopicConfigKey = keyof typeof topicConfigs;

/** The effective configuration of a topic, from its overrides, the broker and the defaults. */
export type TopicConfig = ConfigValues<typeof topicConfigs>;

/** Returns the effective value of a topic key, in Kafka's string format. Never fails. */
export function effectiveTopicText(
  overrides: ConfigTexts,
  layers: BrokerConfigLayers,
  key: TopicConfigKey,
): string | null {
  const definition = topicConfigs[key];
  const override = overrides.get(key);
  if (override !== undefined) {
    const parsed = parseConfigValue(key, definition, override);
    if (parsed.problem === undefined) return parsed.text;
  }
  const { brokerKey } = definition;
  if (brokerKey === null) return definition.default;
  return resolvedText(layers, brokerKey satisfies BrokerConfigKey) ?? definition.default;
}

/** Returns a topic's effective configuration: its overrides on top of the broker's defaults. */
export function effectiveTopicConfig(
  overrides: ConfigTexts,
  layers: BrokerConfigLayers,
): TopicConfig {
  const values = toConfigValues(topicConfigs, (key) => effectiveTopicText(overrides, layers, key));
  // Kafka's tests use this internal key to get segments below the minimum of segment.bytes.
  const internalBytes = Number(overrides.get("internal.segment.bytes"));
  return Number.isSafeInteger(internalBytes) && internalBytes > 0
    ? { ...values, segmentBytes: internalBytes }
    : values;
}

/** Returns the topic keys that default to a broker key, so that updates can reach open logs. */
export function topicKeysOf(brokerKey: string): readonly TopicConfigKey[] {
  if (!brokerConfigTable.has(brokerKey)) return [];
  const keys = Object.keys(topicConfigs) as TopicConfigKey[];
  return keys.filter((key) => topicConfigs[key].brokerKey === brokerKey);
}
