import { commonConfigs, consumerConfigs, producerConfigs } from "@naru/client/tools";
import {
  ConfigError,
  nearestKey,
  parseConfigValue,
  suggestKey,
  type ConfigDefinition,
  type ConfigEntry,
  type ConfigTable,
} from "@naru/config";
import type { Scope } from "./goal-settings.ts";
import { everyGoalSetting, isStreamsKey, type Setting } from "./settings.ts";

/**
 * Server-side configuration tables. The caller passes them, as the lab cannot import the broker.
 */
export interface ServerKeys {
  readonly topic: Readonly<
    Record<string, ConfigDefinition & { readonly brokerKey: string | null }>
  >;
  readonly group: ConfigTable;
  readonly broker: ConfigTable;
}

/** Identity, connection and serialization keys. The lab uses its own values for these. */
const IDENTITY_KEY_PATTERNS = [
  /^(bootstrap\.servers|client\.id|group\.(instance\.)?id|transactional\.id|auto\.offset\.reset)$/,
  /^(ssl|sasl|security|spring|controller)\.|serializer$|^interceptor\.classes$/,
  /^((node|broker)\.id|process\.roles|(metadata\.)?log\.dirs?)$|listener/,
];

export function isIdentityKey(key: string): boolean {
  return IDENTITY_KEY_PATTERNS.some((pattern) => pattern.test(key));
}

const countDefinition = {
  type: "int",
  default: null,
  valid: { kind: "range", min: 1 },
  importance: "high",
  state: "has-effect",
  doc: "Given when a topic is created.",
} as const satisfies ConfigDefinition;

/** Resolves the scope of a configuration key, and validates its value. */
export class SettingKeys {
  /** Ordered by lookup precedence for keys without an explicit scope. */
  readonly #tables: readonly (readonly [Scope, ConfigTable])[];
  /** Maps broker-level topic defaults to topic keys, which the lab can set on any cluster. */
  readonly #topicKeys = new Map([
    ["default.replication.factor", "replication.factor"],
    ["num.partitions", "partitions"],
  ]);

  constructor({ topic, group, broker }: ServerKeys) {
    this.#tables = [
      ["producer", { ...commonConfigs, ...producerConfigs }],
      ["consumer", { ...commonConfigs, ...consumerConfigs }],
      ["topic", { ...topic, "replication.factor": countDefinition, partitions: countDefinition }],
      ["group", group],
      ["broker", broker],
    ];
    for (const [key, { brokerKey }] of Object.entries(topic)) {
      if (brokerKey !== null) this.#topicKeys.set(brokerKey, key);
    }
  }

  /** Returns whether any component has this key. */
  has(key: string): boolean {
    return isStreamsKey(key) || this.#tables.some(([, table]) => Object.hasOwn(table, key));
  }

  /** Returns whether a key is Kafka's, or is close to one of its tuning keys. */
  resembles(key: string): boolean {
    return this.has(key) || this.suggest(key) !== undefined;
  }

  /** Returns the client tuning key that an unknown key resembles, such as `acks` for `ack`. */
  suggest(key: string): string | undefined {
    if (this.has(key)) return undefined;
    const tuning = everyGoalSetting.filter(
      ({ scope }) => scope === "producer" || scope === "consumer",
    );
    return suggestKey(
      key,
      tuning.map((setting) => setting.key),
    );
  }

  /** Returns the topic key whose default a broker key sets, if there is one. */
  topicKeyOf(brokerKey: string): string | undefined {
    return this.#topicKeys.get(brokerKey);
  }

  /**
   * Converts a configuration entry to settings. Returns two for a key that producers and consumers
   * share, and none for a key that is unknown, holds a password, or has no effect in Naru's client.
   * A prefix selects the scope, as in `topic/compression.type`. Throws a ConfigError for an invalid
   * value or a typo.
   */
  resolve({ key: rawKey, value, source }: ConfigEntry): Setting[] {
    // Producers and topics both have compression.type, and only topics have these values.
    const impliedScope = /^(producer|uncompressed)$/.test(value) ? "topic" : undefined;
    const [name = "", targetScope = impliedScope] = rawKey.split("/").reverse();
    const key = targetScope === "broker" ? name : (this.#topicKeys.get(name) ?? name);
    const tables = this.#tables.filter(
      ([scope]) => targetScope === undefined || scope === targetScope,
    );
    const found = tables
      .filter(([, table]) => Object.hasOwn(table, key))
      .filter(([scope], index) => index === 0 || scope === "consumer");

    const throwConfigError = (problem: string): never => {
      throw new ConfigError([{ key, source, problem }]);
    };
    if (found.length === 0) {
      if (isStreamsKey(key) && (targetScope ?? "streams") === "streams")
        return [{ scope: "streams", key, value: value.trim() }];
      const nearest = nearestKey(
        key,
        tables.flatMap(([, table]) => Object.keys(table)),
      );
      if (nearest === undefined || this.has(key)) return [];
      throwConfigError(`${key} is not a configuration of Apache Kafka 4. Did you mean ${nearest}?`);
    }

    return found.flatMap(([scope, table]) => {
      const definition = table[key]!;
      const isClientScope = scope === "producer" || scope === "consumer";
      if (isClientScope && definition.state !== "has-effect") return [];
      // Settings are printed in reviews and reports.
      if (definition.type === "password") return [];
      if (value === "" && scope === "topic" && definition !== countDefinition)
        return { scope, key, value };

      const { problem } = parseConfigValue(key, definition, value);
      if (problem !== undefined) throwConfigError(problem);
      return { scope, key, value: normalizeValue(key, value.trim()) };
    });
  }
}

function normalizeValue(key: string, value: string): string {
  if (key === "acks" && value === "-1") return "all";
  return /^(true|false|all|consumer|classic)$/i.test(value) ? value.toLowerCase() : value;
}
