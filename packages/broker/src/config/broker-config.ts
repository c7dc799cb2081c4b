import { toConfigValues } from "@naru/config";
import { brokerConfigs, type BrokerConfigKey, type BrokerConfigValues } from "./broker-configs.ts";
import { keysToResolve, resolvedText, type BrokerConfigLayers } from "./config-layers.ts";

type ResolvedMs = "logRollMs" | "logRollJitterMs" | "logRetentionMs" | "logFlushIntervalMs";

/**
 * The effective broker configuration, with layers and synonyms resolved. `logDirs` and the
 * `ResolvedMs` keys are never null. A `logRetentionMs` of -1 means unlimited retention.
 */
export type BrokerConfig = Omit<BrokerConfigValues, ResolvedMs | "logDirs"> & {
  readonly [Key in ResolvedMs]: number;
} & { readonly logDirs: readonly string[] };

/** Computes the effective configuration. Call it again whenever a dynamic value changes. */
export function resolveBrokerConfig(layers: BrokerConfigLayers): BrokerConfig {
  const textOf = (key: BrokerConfigKey): string | null => resolvedText(layers, key);
  // The last synonym of `logDirs` and of each `ResolvedMs` key has a default, so none is null.
  return toConfigValues(brokerConfigs, textOf, keysToResolve(layers)) as BrokerConfig;
}

/**
 * Parses `max.connections.per.ip.overrides`. Returns undefined unless the format is
 * `address:count,...`.
 */
export function parseConnectionOverrides(text: string): ReadonlyMap<string, number> | undefined {
  const overrides = new Map<string, number>();
  for (const item of text.split(",").map((part) => part.trim())) {
    if (item === "") continue;
    // Split at the last colon, because IPv6 addresses contain colons.
    const match = /^(.+):\s*(\d{1,10})$/.exec(item);
    if (match?.[1] === undefined) return undefined;
    overrides.set(match[1].trim(), Number(match[2]));
  }
  return overrides;
}
