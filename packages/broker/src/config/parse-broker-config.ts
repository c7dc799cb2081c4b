import { ConfigError, judgeSetting, type ConfigEntry, type SettingFinding } from "@naru/config";
import { resolveBrokerConfig, type BrokerConfig } from "./broker-config.ts";
import { brokerConfigs, brokerConfigTable } from "./broker-configs.ts";
import {
  defaultReplication,
  isCombinedNode,
  KAFKA_CONTROLLER_KEY,
  quorumConfigOf,
} from "./combined-node.ts";
import { failedChecks } from "./config-checks.ts";
import {
  brokerSynonyms,
  emptyLayers,
  listenerConfigBase,
  type BrokerConfigLayers,
  type ConfigTexts,
} from "./config-layers.ts";
import { isListenerKey } from "./listener-config.ts";
import { resolveListeners, type BrokerListeners, type ListenerProblem } from "./listeners.ts";
import { FULL_REPLICATION, internalTopicSettings, replicationFor } from "./replication-defaults.ts";
import { judgeUnknownKey } from "./unknown-keys.ts";

/** A broker's parsed and validated configuration. */
export interface ParsedBrokerConfig {
  readonly config: BrokerConfig;
  readonly listeners: BrokerListeners;
  /** The unparsed settings, as the static layer. The dynamic layers are empty. */
  readonly layers: BrokerConfigLayers;
  /** Log messages about keys that are unknown or have no effect. */
  readonly notes: readonly string[];
  /** Warnings about listeners that other machines or containers can reach. */
  readonly exposures: readonly string[];
}

/** Parses and validates the settings. The last entry for a key wins. Throws ConfigError. */
export function parseBrokerConfig(entries: readonly ConfigEntry[]): ParsedBrokerConfig {
  const byKey = new Map(entries.map((entry) => [entry.key, entry]));
  const configured = new Map([...byKey.values()].map(({ key, value }) => [key, value.trim()]));
  const isCombined = isCombinedNode(quorumConfigOf((key) => byKey.get(key)?.value));
  const findings = [...byKey.values()].map((entry) =>
    validateEntry(entry, { isCombined, configured }),
  );
  const problems = findings.flatMap(({ problem }) => problem ?? []);
  const notes = findings.flatMap(({ note }) => note ?? []);

  const layers = { ...emptyLayers, staticConfig: withRoleDefaults(withNodeId(configured)) };
  const config = resolveBrokerConfig(layers);
  const sourceOf = (keys: readonly string[]): string =>
    keys.map((key) => byKey.get(key)?.source).find((source) => source !== undefined) ?? "default";
  const addProblem = (keys: readonly string[], problem: string): void => {
    const [key = ""] = keys;
    problems.push({ key, source: sourceOf(keys), problem });
  };

  for (const { keys, problem } of [
    ...conflicts(configured),
    ...failedChecks(config, { dynamic: false }),
  ]) {
    addProblem(keys, problem);
  }
  const listenerProblems: ListenerProblem[] = [];
  const hasProtocolMap = configured.has("listener.security.protocol.map");
  const listeners = resolveListeners(config, { hasProtocolMap, problems: listenerProblems });
  for (const { key, problem } of listenerProblems) addProblem([key], problem);
  if (problems.length > 0) throw new ConfigError(problems);
  for (const { key, source } of byKey.values()) {
    const name = /^listener\.name\.([^.]*)/.exec(key)?.[1]?.toUpperCase();
    if (name !== undefined && !listeners.protocols.has(name))
      notes.push(`${source}: ${key} is ignored: no listener is named ${name}.`);
  }
  return {
    config,
    listeners,
    layers,
    exposures: [],
    notes: [...notes, ...unitNotes(byKey), ...crossKeyNotes(config)],
  };
}

/** Reports the durations that are also set in a smaller unit, which always takes precedence. */
function unitNotes(entries: ReadonlyMap<string, ConfigEntry>): string[] {
  return [...entries.values()].flatMap(({ key, source }) => {
    if (!/^log\..*\.(hours|minutes)$/.test(key)) return [];

    const effectiveKey = brokerSynonyms(key).find((synonym) => entries.has(synonym));
    return effectiveKey === key
      ? []
      : `${source}: ${key} has no effect, because ${effectiveKey} is also set.`;
  });
}

/** Sets node.id and broker.id to the same value, so that DescribeConfigs matches Kafka. */
function withNodeId(configured: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const nodeId =
    configured.get("node.id") ?? configured.get("broker.id") ?? brokerConfigs["node.id"].default;
  return new Map([...configured, ["node.id", nodeId], ["broker.id", nodeId]]);
}

/**
 * Applies cluster defaults, such as the replication factors of internal topics, to a broker-only or
 * combined node. A standalone node keeps the default of 1 until it grows.
 */
function withRoleDefaults(configured: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const quorum = quorumConfigOf((key) => configured.get(key));
  const isCombined = isCombinedNode(quorum);
  if (configured.get("process.roles") !== "broker" && !isCombined) return configured;
  const replication = isCombined ? defaultReplication(quorum) : replicationFor(FULL_REPLICATION);
  return new Map([
    ...internalTopicSettings(replication),
    ["naru.share.groups.auto.enable", String(isCombined)],
    ...configured,
  ]);
}

/** Validates one setting in isolation. */
function validateEntry(
  entry: ConfigEntry,
  { isCombined, configured }: { readonly isCombined: boolean; readonly configured: ConfigTexts },
): SettingFinding {
  const definition = brokerConfigTable.get(entry.key);
  const isKnown = definition !== undefined && !definition.dynamicOnly;
  if (!isKnown) return validateOtherEntry(entry, configured);
  const isForKafkaController = isCombined && KAFKA_CONTROLLER_KEY.test(entry.key);
  return judgeSetting(
    entry,
    isForKafkaController ? { ...definition, state: "has-effect" } : definition,
  );
}

/** Validates a key that is not a static broker key: either listener-prefixed or unknown. */
function validateOtherEntry(entry: ConfigEntry, configured: ConfigTexts): SettingFinding {
  const { key, source } = entry;
  const base = listenerConfigBase(key);
  const definition = base === undefined ? undefined : brokerConfigTable.get(base);
  if (definition === undefined) return judgeUnknownKey(entry, configured);

  const isSupported = isListenerKey(base ?? "") || definition.state === "does-not-apply";
  if (isSupported && key === key.toLowerCase()) return judgeSetting(entry, definition);
  // Kafka silently ignores an upper-case prefix, which can leave the listener unprotected.
  const problem = isSupported
    ? `${key}: found capitals, expected ${key.toLowerCase()}.`
    : `Configuration ${key} cannot be set for one listener. Set ${base} for all of them.`;
  return { problem: { key, source, problem } };
}

/** Returns errors for keys that are mutually exclusive or must have the same value. */
function conflicts(
  staticConfig: ReadonlyMap<string, string>,
): { keys: string[]; problem: string }[] {
  const found: { keys: string[]; problem: string }[] = [];
  const [nodeId, brokerId] = [staticConfig.get("node.id"), staticConfig.get("broker.id")];
  if (nodeId !== undefined && brokerId !== undefined && nodeId !== brokerId) {
    const problem = "You must set `node.id` to the same value as `broker.id`.";
    found.push({ keys: ["node.id"], problem });
  }
  const interBrokerKeys = ["inter.broker.listener.name", "security.inter.broker.protocol"];
  if (interBrokerKeys.every((key) => staticConfig.has(key))) {
    found.push({
      keys: interBrokerKeys,
      problem: `Only one of ${interBrokerKeys.join(" and ")} should be set.`,
    });
  }
  return found;
}

function crossKeyNotes(config: BrokerConfig): string[] {
  const notes: string[] = [];
  const { brokerHeartbeatIntervalMs: heartbeatMs, brokerSessionTimeoutMs: sessionMs } = config;
  if (heartbeatMs > sessionMs / 2) {
    notes.push(
      `broker.heartbeat.interval.ms (${heartbeatMs} ms) is more than half of ` +
        `broker.session.timeout.ms (${sessionMs} ms), so a single late heartbeat fences the ` +
        "broker.",
    );
  }
  return notes;
}
