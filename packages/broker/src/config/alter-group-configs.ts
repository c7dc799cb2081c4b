import { parseConfigValue } from "@naru/config";
import {
  applyChanges,
  replaceAll,
  updatesBetween,
  type AlterResult,
  type ChangedConfigs,
  type ConfigChange,
  type ConfigUpdate,
} from "./alter-configs.ts";
import type { BrokerConfigLayers, ConfigTexts } from "./config-layers.ts";
import { boundedGroupKeys, boundsOf, effectiveGroupText } from "./group-config.ts";
import { groupConfigTable } from "./group-configs.ts";
import { parseShareOffsetReset } from "./share-group-config.ts";

/** A group's configuration overrides and the broker defaults. The group need not exist. */
export interface ConfiguredGroup {
  readonly groupId: string;
  readonly current: ConfigTexts;
  readonly layers: BrokerConfigLayers;
}

/** Applies IncrementalAlterConfigs to a group. */
export function alterGroupConfigs(
  group: ConfiguredGroup,
  changes: readonly ConfigChange[],
): AlterResult {
  const changed = applyChanges(group.current, changes, {
    definitionOf: (name) => groupConfigTable.get(name),
    notAListMessage: (name, operation) =>
      `Can't ${operation} to key ${name} because its type is not LIST.`,
  });
  return validateChanges(group, changed);
}

/** Applies AlterConfigs to a group. Keys that the request omits revert to the broker defaults. */
export function replaceGroupConfigs(
  group: ConfiguredGroup,
  entries: readonly ConfigUpdate[],
): AlterResult {
  return validateChanges(group, replaceAll(entries));
}

function validateChanges(
  { groupId, current, layers }: ConfiguredGroup,
  changed: ChangedConfigs,
): AlterResult {
  if (changed.error !== undefined) return changed;
  if (groupId === "") {
    return { error: "INVALID_REQUEST", message: "Default group resources are not allowed." };
  }
  const updates = updatesBetween(current, changed.configs);
  const message = configsError(changed.configs, layers) ?? unsupportedKeyError(updates);
  return message === undefined ? { updates, notes: [] } : { error: "INVALID_CONFIG", message };
}

/**
 * Validates the configuration in Kafka's order and with Kafka's messages: names, values, bounds,
 * then cross-key checks.
 */
function configsError(configs: ConfigTexts, layers: BrokerConfigLayers): string | undefined {
  const unknown = [...configs.keys()].find((name) => !groupConfigTable.has(name));
  if (unknown !== undefined) return `Unknown group config name: ${unknown}`;
  for (const [name, definition] of groupConfigTable) {
    const text = configs.get(name);
    const parsed = text === undefined ? undefined : parseConfigValue(name, definition, text);
    if (parsed?.problem !== undefined) return parsed.problem;
  }
  const reset = effectiveGroupText(configs, layers, "share.auto.offset.reset");
  if (parseShareOffsetReset(reset) === undefined) {
    return (
      `Invalid value ${reset} for configuration share.auto.offset.reset: ` +
      "The value must be earliest, latest or by_duration:<ISO 8601 duration>, such as by_duration:PT1H."
    );
  }
  return boundsError(configs, layers) ?? deadLetterTopicError(configs, layers);
}

function deadLetterTopicError(
  configs: ConfigTexts,
  layers: BrokerConfigLayers,
): string | undefined {
  const key = "errors.deadletterqueue.topic.name";
  const isReserved = effectiveGroupText(configs, layers, key).startsWith("__");
  return isReserved ? `${key}: DLQ topic name must not start with '__'` : undefined;
}

function boundsError(configs: ConfigTexts, layers: BrokerConfigLayers): string | undefined {
  for (const key of boundedGroupKeys.filter((each) => configs.has(each))) {
    const value = Number(effectiveGroupText(configs, layers, key));
    const { min, max, minKey, maxKey } = boundsOf(layers, key);
    if (value < min) return `${key} must be greater than or equal to ${minKey}`;
    if (value > max) return `${key} must be less than or equal to ${maxKey}`;
  }
  for (const type of ["consumer", "share"] as const) {
    const sessionKey = `${type}.session.timeout.ms` as const;
    const heartbeatKey = `${type}.heartbeat.interval.ms` as const;
    if (!configs.has(sessionKey) && !configs.has(heartbeatKey)) continue;
    const sessionMs = Number(effectiveGroupText(configs, layers, sessionKey));
    const heartbeatMs = Number(effectiveGroupText(configs, layers, heartbeatKey));
    if (sessionMs <= heartbeatMs) return `${sessionKey} must be greater than ${heartbeatKey}`;
  }
  return undefined;
}

/**
 * Rejects updates that set an unsupported key. A data directory written by Apache Kafka may already
 * contain such keys, so existing values are not checked.
 */
function unsupportedKeyError(updates: readonly ConfigUpdate[]): string | undefined {
  for (const { name, value } of updates) {
    const definition = groupConfigTable.get(name);
    if (value !== null && definition?.state === "not-yet") {
      return `Configuration ${name} is not supported yet. ${definition.doc}`;
    }
  }
  return undefined;
}
