import { parseConfigValue, type ConfigDefinition, type ConfigType } from "@naru/config";
import { brokerConfigs, brokerConfigTable, type BrokerConfigKey } from "./broker-configs.ts";
import { clientMetricsConfigs } from "./client-metrics-configs.ts";
import {
  brokerSynonyms,
  effectiveText,
  listenerConfigBase,
  type BrokerConfigLayers,
  type ConfigTexts,
} from "./config-layers.ts";
import { controllerSettingKeys } from "./controller-settings.ts";
import { effectiveGroupText } from "./group-config.ts";
import { groupConfigs, type GroupConfigDefinition, type GroupConfigKey } from "./group-configs.ts";
import { effectiveTopicText, type TopicConfigKey } from "./topic-config.ts";
import { topicConfigs, type TopicConfigDefinition } from "./topic-configs.ts";
import { internalTopicConfigs } from "./validate-topic-configs.ts";

/** The config sources of DescribeConfigs and their wire values. */
export const configSources = {
  DYNAMIC_TOPIC_CONFIG: 1,
  DYNAMIC_BROKER_CONFIG: 2,
  DYNAMIC_DEFAULT_BROKER_CONFIG: 3,
  STATIC_BROKER_CONFIG: 4,
  DEFAULT_CONFIG: 5,
  DYNAMIC_BROKER_LOGGER_CONFIG: 6,
  CLIENT_METRICS_CONFIG: 7,
  GROUP_CONFIG: 8,
} as const;

const typeCodes: Readonly<Record<ConfigType, number>> = {
  boolean: 1,
  string: 2,
  int: 3,
  short: 4,
  long: 5,
  double: 6,
  list: 7,
  class: 8,
  password: 9,
};
const UNKNOWN_TYPE = 0;

/** One value of a described key or of a synonym, with its source. */
export interface DescribedSynonym {
  readonly name: string;
  readonly value: string | null;
  readonly source: number;
}

/** One entry of a DescribeConfigs response. The field names match the protocol message. */
export interface DescribedConfig {
  readonly name: string;
  /** Null if the key is unset or sensitive. */
  readonly value: string | null;
  readonly readOnly: boolean;
  readonly configSource: number;
  readonly isSensitive: boolean;
  /** In order of precedence. The first entry supplies the value. */
  readonly synonyms: readonly DescribedSynonym[];
  readonly configType: number;
  readonly documentation: string | null;
}

/** Describes all topic keys, plus any unknown keys among the topic's overrides. */
export function describeTopicConfigs(
  overrides: ConfigTexts,
  layers: BrokerConfigLayers,
): DescribedConfig[] {
  const keys = Object.keys(topicConfigs) as TopicConfigKey[];
  const known = keys.map((key) => describeTopicKey(key, overrides, layers));
  const others = [...overrides].filter(([key]) => !Object.hasOwn(topicConfigs, key));
  return [...known, ...others.map(([key, text]) => describeOtherOverride(key, text))];
}

function describeTopicKey(
  name: TopicConfigKey,
  overrides: ConfigTexts,
  layers: BrokerConfigLayers,
): DescribedConfig {
  const definition: TopicConfigDefinition = topicConfigs[name];
  const { brokerKey } = definition;
  const synonyms = brokerKey === null ? [] : synonymsOf(brokerKey, layers);
  const override = overrides.get(name);
  if (override !== undefined) {
    const text = normalizeValue(name, definition, override);
    synonyms.unshift({ name, value: text, source: configSources.DYNAMIC_TOPIC_CONFIG });
  }
  const value = effectiveTopicText(overrides, layers, name);
  return describeConfig({ name, value, synonyms, definition, readOnly: false });
}

/** Describes the keys that a replacement controller inherits, including internal ones. */
export function describeControllerSettings(layers: BrokerConfigLayers): DescribedConfig[] {
  return controllerSettingKeys.map((name) => {
    const [value, synonyms] = [effectiveText(layers, name), synonymsOf(name, layers)];
    return describeConfig({
      name,
      value,
      synonyms,
      definition: brokerConfigs[name],
      readOnly: true,
    });
  });
}

/**
 * Describes all group keys, plus any unknown keys among the overrides. The group need not exist.
 */
export function describeGroupConfigs(
  overrides: ConfigTexts,
  layers: BrokerConfigLayers,
): DescribedConfig[] {
  const keys = Object.keys(groupConfigs) as GroupConfigKey[];
  const known = keys.map((name) => {
    const definition: GroupConfigDefinition = groupConfigs[name];
    const synonyms = groupKeyDefaults(name, definition, layers);
    const isUnset = definition.default === null && !overrides.has(name);
    const value = isUnset ? null : effectiveGroupText(overrides, layers, name);
    if (overrides.has(name)) {
      synonyms.unshift({ name, value, source: configSources.GROUP_CONFIG });
    }
    return describeConfig({ name, value, synonyms, definition, readOnly: false });
  });
  const others = [...overrides].filter(([key]) => !Object.hasOwn(groupConfigs, key));
  return [...known, ...others.map(([key, value]) => describeUnknownGroupKey(key, value))];
}

/** Describes the three keys of a client metrics subscription, which need not exist. */
export function describeClientMetrics(overrides: ConfigTexts): DescribedConfig[] {
  return Object.entries(clientMetricsConfigs).map(([name, definition]) => {
    const value = overrides.get(name) ?? definition.default;
    const source = configSources.CLIENT_METRICS_CONFIG;
    const synonyms = overrides.has(name) ? [{ name, value, source }] : [];
    return describeConfig({ name, value, synonyms, definition, readOnly: false });
  });
}

function groupKeyDefaults(
  name: string,
  { brokerKey, default: text }: GroupConfigDefinition,
  layers: BrokerConfigLayers,
): DescribedSynonym[] {
  if (brokerKey !== null) return synonymsOf(brokerKey, layers);
  return [{ name, value: text, source: configSources.DEFAULT_CONFIG }];
}

function describeUnknownGroupKey(name: string, value: string): DescribedConfig {
  const synonyms = [{ name, value, source: configSources.GROUP_CONFIG }];
  return describeConfig({ name, value, synonyms, definition: undefined, readOnly: false });
}

/** Describes an internal or unknown override. An unknown key's value is hidden as sensitive. */
function describeOtherOverride(name: string, value: string): DescribedConfig {
  const synonyms = [{ name, value, source: configSources.DYNAMIC_TOPIC_CONFIG }];
  const definition = internalTopicConfigs.get(name);
  return describeConfig({ name, value, synonyms, definition, readOnly: false });
}

/** Describes all documented broker keys, plus any other keys that are set. */
export function describeBrokerConfigs(layers: BrokerConfigLayers): DescribedConfig[] {
  const documented = [...brokerConfigTable].filter(
    ([, definition]) => definition.internal !== true && definition.dynamicOnly !== true,
  );
  const configuredKeys = [layers.staticConfig, layers.clusterDefault, layers.broker].flatMap(
    (layer) => [...layer.keys()],
  );
  const names = new Set([...documented.map(([name]) => name), ...configuredKeys]);
  return [...names].map((name) => describeBrokerKey(name, layers));
}

/** Describes the cluster-wide dynamic defaults (the broker resource with an empty name). */
export function describeClusterDefaults(layers: BrokerConfigLayers): DescribedConfig[] {
  const source = configSources.DYNAMIC_DEFAULT_BROKER_CONFIG;
  return [...layers.clusterDefault].map(([name, value]) => {
    const synonyms = synonymsOf(name, layers).filter((synonym) => synonym.source === source);
    return describeConfig({ name, value, synonyms, ...brokerKeyMetadata(name) });
  });
}

function describeBrokerKey(name: string, layers: BrokerConfigLayers): DescribedConfig {
  const value = Object.hasOwn(brokerConfigs, name)
    ? effectiveText(layers, name as BrokerConfigKey)
    : (layers.broker.get(name) ??
      layers.clusterDefault.get(name) ??
      layers.staticConfig.get(name) ??
      null);
  return describeConfig({
    name,
    value,
    synonyms: synonymsOf(name, layers),
    ...brokerKeyMetadata(name),
  });
}

interface KeyMetadata {
  readonly definition: ConfigDefinition | undefined;
  readonly readOnly: boolean;
}

function brokerKeyMetadata(name: string): KeyMetadata {
  const exact = brokerConfigTable.get(name);
  const base = listenerConfigBase(name);
  const definition = exact ?? (base === undefined ? undefined : brokerConfigTable.get(base));
  return { definition, readOnly: exact?.dynamic === undefined || exact.dynamic === "read-only" };
}

/**
 * Returns every value of a key and its synonyms, in order of precedence. As in Kafka, entries
 * before the first value of the key itself are omitted. For example, log.retention.hours is not
 * listed for log.retention.ms unless the latter is set.
 */
function synonymsOf(key: string, layers: BrokerConfigLayers): DescribedSynonym[] {
  const names = brokerSynonyms(key);
  const isSensitive = isSecretBrokerKey(key);
  const sources: readonly [number, (name: string) => string | null | undefined][] = [
    [configSources.DYNAMIC_BROKER_CONFIG, (name) => layers.broker.get(name)],
    [configSources.DYNAMIC_DEFAULT_BROKER_CONFIG, (name) => layers.clusterDefault.get(name)],
    [configSources.STATIC_BROKER_CONFIG, (name) => layers.staticConfig.get(name)],
    [configSources.DEFAULT_CONFIG, (name) => brokerConfigTable.get(name)?.default],
  ];
  const all = sources.flatMap(([source, textOf]) =>
    names.flatMap((name) => {
      const value = textOf(name);
      if (value === undefined || value === null) return [];
      return [{ name, value: isSensitive ? null : value, source }];
    }),
  );
  const first = all.findIndex(({ name }) => name === key);
  return first === -1 ? [] : all.slice(first);
}

/** Returns whether the value of a broker key is sensitive and must be hidden. */
export function isSecretBrokerKey(name: string): boolean {
  return isSecret(brokerKeyMetadata(name).definition);
}

/** Treats passwords and unknown keys as sensitive. */
function isSecret(definition: ConfigDefinition | undefined): boolean {
  return definition === undefined || definition.type === "password";
}

function describeConfig({
  name,
  value,
  synonyms,
  definition,
  readOnly,
}: KeyMetadata & {
  readonly name: string;
  readonly value: string | null;
  readonly synonyms: readonly DescribedSynonym[];
}): DescribedConfig {
  const isSensitive = isSecret(definition);
  return {
    name,
    value: isSensitive ? null : normalizeValue(name, definition, value),
    readOnly,
    configSource: synonyms[0]?.source ?? configSources.DEFAULT_CONFIG,
    isSensitive,
    synonyms: isSensitive ? synonyms.map((synonym) => ({ ...synonym, value: null })) : synonyms,
    configType: definition === undefined ? UNKNOWN_TYPE : typeCodes[definition.type],
    documentation: definition?.doc ?? null,
  };
}

function normalizeValue(
  name: string,
  definition: ConfigDefinition | undefined,
  value: string | null,
): string | null {
  if (value === null || definition === undefined) return value;
  const parsed = parseConfigValue(name, definition, value);
  return parsed.problem === undefined ? parsed.text : value;
}
