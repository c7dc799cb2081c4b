import type { ApiError } from "@naru/protocol";
import { notServed, parseConfigValue, type ConfigDefinition } from "@naru/config";
import {
  applyChanges,
  replaceAll,
  updatesBetween,
  type AlterResult,
  type ChangedConfigs,
  type ConfigChange,
  type ConfigUpdate,
} from "./alter-configs.ts";
import { resolveBrokerConfig } from "./broker-config.ts";
import { brokerConfigTable } from "./broker-configs.ts";
import { failedChecks, cordonedDirsError } from "./config-checks.ts";
import { listenerConfigBase, type BrokerConfigLayers, type ConfigTexts } from "./config-layers.ts";
import { isListenerKey, isAuthenticationKey, isStoreKey } from "./listener-config.ts";

/** The dynamic configuration that a request alters: per-broker, or the cluster-wide default. */
export type BrokerConfigScope = "broker" | "clusterDefault";

/** Listener-prefixed keys that can also be set as a cluster-wide default. */
const clusterWideListenerKeys: readonly string[] = [
  "max.connections",
  "max.connection.creation.rate",
  "num.network.threads",
];

/**
 * Returns an error if the resource name is neither this broker's id nor empty (all brokers). Kafka
 * uses different messages for alter and describe requests.
 */
export function brokerNameError(
  name: string,
  nodeId: number,
  request: "alter" | "describe",
): ApiError | undefined {
  if (name === "" || name === String(nodeId)) return undefined;
  const [nodeLabel, expected] =
    request === "alter" ? ["Node", nodeId] : ["Broker", `${nodeId} or empty string`];
  const message = /^[+-]?\d+$/.test(name)
    ? `Unexpected broker id, expected ${expected}, but received ${name}`
    : `${nodeLabel} id must be an integer, but it is: ${name}`;
  return { error: "INVALID_REQUEST", message };
}

/** Returns an error if an update to `cordoned.log.dirs` names a directory this broker lacks. */
export function cordonsError(
  layers: BrokerConfigLayers,
  updates: readonly ConfigUpdate[],
): ApiError | undefined {
  const { name, value = null } = updates.find((each) => each.name === "cordoned.log.dirs") ?? {};
  if (name === undefined || value === null) return undefined;
  const message = cordonedDirsError(
    resolveBrokerConfig({ ...layers, broker: new Map([[name, value]]) }),
  );
  return message === undefined ? undefined : { error: "INVALID_REQUEST", message };
}

/** Applies IncrementalAlterConfigs to one broker or to the cluster-wide default. */
export function alterBrokerConfigs(
  layers: BrokerConfigLayers,
  scope: BrokerConfigScope,
  changes: readonly ConfigChange[],
): AlterResult {
  const changed = applyChanges(layers[scope], changes, {
    definitionOf: (name) => brokerConfigTable.get(name),
    notAListMessage: (name, operation) =>
      brokerConfigTable.has(name)
        ? `Config value ${operation.toLowerCase()} is not allowed for config key: ${name}`
        : `Unknown config name: ${name}`,
  });
  return validateChanges(layers, scope, changed);
}

/**
 * Applies AlterConfigs to one broker or to the cluster-wide default. Keys that the request omits
 * lose their dynamic value.
 */
export function replaceBrokerConfigs(
  layers: BrokerConfigLayers,
  scope: BrokerConfigScope,
  entries: readonly ConfigUpdate[],
): AlterResult {
  return validateChanges(layers, scope, replaceAll(entries));
}

function validateChanges(
  layers: BrokerConfigLayers,
  scope: BrokerConfigScope,
  changed: ChangedConfigs,
): AlterResult {
  if (changed.error !== undefined) return changed;
  const updates = updatesBetween(layers[scope], changed.configs);
  const names = [...changed.configs.keys()];
  const message =
    scopeError(names, scope) ??
    firstInvalidValue(changed.configs) ??
    firstNewViolation(layers, scope, changed.configs);
  if (message !== undefined) return { error: "INVALID_REQUEST", message };
  const unsupportedMessage = updates.map(unsupportedError).find((found) => found !== undefined);
  if (unsupportedMessage !== undefined)
    return { error: "INVALID_CONFIG", message: unsupportedMessage };
  return { updates, notes: updates.flatMap(noEffectNotes) };
}

/** Checks, in Kafka's order, that each key can be updated dynamically in this scope. */
function scopeError(names: readonly string[], scope: BrokerConfigScope): string | undefined {
  const staticKeys = names.filter((name) => brokerConfigTable.has(name) && !isDynamic(name));
  if (staticKeys.length > 0)
    return `Cannot update these configs dynamically: [${staticKeys.join(", ")}]`;
  const storeKeys = names.filter(isStoreKey);
  if (storeKeys.length > 0) {
    return (
      "These security configs can be dynamically updated only per-listener using the listener " +
      `prefix: [${storeKeys.join(", ")}]`
    );
  }
  const perBroker = names.filter(isPerBroker);
  if (scope === "broker" || perBroker.length === 0) return undefined;
  return (
    "Cannot update these configs at default cluster level, broker id must be specified: " +
    `[${perBroker.join(", ")}]`
  );
}

function isDynamic(name: string): boolean {
  const dynamic = brokerConfigTable.get(name)?.dynamic;
  return dynamic === "cluster-wide" || dynamic === "per-broker";
}

function isPerBroker(name: string): boolean {
  if (brokerConfigTable.has(name)) return brokerConfigTable.get(name)?.dynamic === "per-broker";
  const base = listenerConfigBase(name);
  return base !== undefined && !clusterWideListenerKeys.includes(base);
}

function definitionOf(name: string): ConfigDefinition | undefined {
  return brokerConfigTable.get(name) ?? brokerConfigTable.get(listenerConfigBase(name) ?? "");
}

function firstInvalidValue(configs: ConfigTexts): string | undefined {
  for (const [name, text] of configs) {
    const definition = definitionOf(name);
    const problem = definition && parseConfigValue(name, definition, text).problem;
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** Returns the first cross-key check that this change violates. Ignores existing violations. */
function firstNewViolation(
  layers: BrokerConfigLayers,
  scope: BrokerConfigScope,
  configs: ConfigTexts,
): string | undefined {
  const after = resolveBrokerConfig({ ...layers, [scope]: configs });
  const before = failedChecks(resolveBrokerConfig(layers), { dynamic: true });
  const existingViolations = new Set(before.map(({ problem }) => problem));
  return failedChecks(after, { dynamic: true }).find(
    ({ problem }) => !existingViolations.has(problem),
  )?.problem;
}

function unsupportedError({ name, value }: ConfigUpdate): string | undefined {
  const definition = definitionOf(name);
  if (value === null || definition === undefined) return undefined;
  const parsed = parseConfigValue(name, definition, value);
  return (
    staticOnlyError(name, definition) ??
    (parsed.problem === undefined ? notServed(name, definition, parsed.text) : undefined)
  );
}

/** Returns an error message if the key is dynamic in Kafka but cannot be changed in Naru. */
function staticOnlyError(name: string, definition: ConfigDefinition): string | undefined {
  const base = listenerConfigBase(name) ?? name;
  const applies = definition.state !== "does-not-apply";
  if (applies && base !== name && !isListenerKey(base))
    return `Configuration ${name} cannot be set for one listener.`;
  if (applies && isAuthenticationKey(base)) {
    return (
      `Configuration ${name} controls client authentication and cannot be changed ` +
      "dynamically. Set it in the configuration file and restart the broker."
    );
  }
  if (["listeners", "listener.security.protocol.map", "config.providers"].includes(name)) {
    return `Configuration ${name} cannot be changed at runtime yet. Set it in the configuration file and restart the broker.`;
  }
  return undefined;
}

function noEffectNotes({ name, value }: ConfigUpdate): string[] {
  if (value === null) return [];
  const definition = definitionOf(name);
  if (definition === undefined)
    return [`${name} is not a known broker configuration. It is stored but has no effect.`];
  if (definition.state !== "does-not-apply") return [];
  return [`${name} does not apply here. ${definition.doc}`];
}
