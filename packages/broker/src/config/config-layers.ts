import { parseConfigValue } from "@naru/config";
import { brokerConfigs, brokerConfigTable, type BrokerConfigKey } from "./broker-configs.ts";

/** Unparsed configuration values by key, as stored in metadata records and properties files. */
export type ConfigTexts = ReadonlyMap<string, string>;

/**
 * The sources of a broker's configuration, in order of precedence: `broker` (dynamic, per-broker),
 * `clusterDefault` (dynamic, cluster-wide) and `staticConfig` (static, from the file and flags). A
 * key that no layer sets has its default value.
 */
export interface BrokerConfigLayers {
  readonly broker: ConfigTexts;
  readonly clusterDefault: ConfigTexts;
  readonly staticConfig: ConfigTexts;
}

/** Layers in which no key is set. */
export const emptyLayers: BrokerConfigLayers = {
  broker: new Map(),
  clusterDefault: new Map(),
  staticConfig: new Map(),
};

interface Synonym {
  readonly key: BrokerConfigKey;
  readonly unitMs: number;
}

const inMs = (key: BrokerConfigKey): Synonym => ({ key, unitMs: 1 });
const inMinutes = (key: BrokerConfigKey): Synonym => ({ key, unitMs: 60_000 });
const inHours = (key: BrokerConfigKey): Synonym => ({ key, unitMs: 3_600_000 });

/** Groups of keys for the same setting, possibly in different units. The first key set wins. */
const synonymGroups: readonly (readonly Synonym[])[] = [
  [inMs("log.roll.ms"), inHours("log.roll.hours")],
  [inMs("log.roll.jitter.ms"), inHours("log.roll.jitter.hours")],
  [inMs("log.retention.ms"), inMinutes("log.retention.minutes"), inHours("log.retention.hours")],
  [inMs("log.flush.interval.ms"), inMs("log.flush.scheduler.interval.ms")],
];

/** Returns the synonyms that DescribeConfigs considers for a key, in Kafka's order. */
export function brokerSynonyms(name: string): readonly string[] {
  const group = synonymGroups.find((synonyms) => synonyms.some(({ key }) => key === name));
  if (group !== undefined) return group.map(({ key }) => key);
  const base = listenerConfigBase(name);
  return base === undefined ? [name] : [name, base];
}

/**
 * Strips the listener prefix: `listener.name.external.max.connections` becomes `max.connections`.
 * Returns undefined if the name has no such prefix.
 */
export function listenerConfigBase(name: string): string | undefined {
  const base = /^listener\.name\.[^.]*\.(.*)$/.exec(name)?.[1];
  if (base === undefined || brokerConfigTable.has(base)) return base;
  // SASL keys also include the mechanism: `listener.name.internal.plain.sasl.jaas.config`.
  const afterMechanism = base.slice(base.indexOf(".") + 1);
  return brokerConfigTable.has(afterMechanism) ? afterMechanism : base;
}

/**
 * Returns the effective value of a key, in Kafka's string format. Never fails. A value that cannot
 * be parsed is skipped, because an older or newer broker may have written the record.
 */
export function effectiveText(layers: BrokerConfigLayers, key: BrokerConfigKey): string | null {
  const definition = brokerConfigs[key];
  for (const layer of [layers.broker, layers.clusterDefault, layers.staticConfig]) {
    const text = layer.get(key);
    if (text === undefined) continue;
    const parsed = parseConfigValue(key, definition, text);
    if (parsed.problem === undefined) return parsed.text;
  }
  return definition.default;
}

/** The keys whose `resolvedText` may differ from their default. */
export function keysToResolve({
  broker,
  clusterDefault,
  staticConfig,
}: BrokerConfigLayers): string[] {
  const withSynonyms = ["log.dirs", ...synonymGroups.map((synonyms) => synonyms[0]!.key)];
  return [...withSynonyms, ...broker.keys(), ...clusterDefault.keys(), ...staticConfig.keys()];
}

/**
 * Returns the value of the first synonym that is set, converted to the key's unit. A negative
 * retention time becomes -1.
 */
export function resolvedText(layers: BrokerConfigLayers, key: BrokerConfigKey): string | null {
  if (key === "log.dirs") return effectiveText(layers, key) ?? effectiveText(layers, "log.dir");
  const group = synonymGroups.find((synonyms) => synonyms[0]?.key === key);
  if (group === undefined) return effectiveText(layers, key);
  for (const { key: synonym, unitMs } of group) {
    const text = effectiveText(layers, synonym);
    if (text === null) continue;
    if (key === "log.retention.ms" && text.startsWith("-")) return "-1";
    return unitMs === 1 ? text : String(Number(text) * unitMs);
  }
  return null;
}
