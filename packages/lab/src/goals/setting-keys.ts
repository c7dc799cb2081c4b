import { commonConfigs, consumerConfigs, producerConfigs } from "@naru/client/tools";
import {
  ConfigError,
  nearestKey,
  parseConfigValue,
  type ConfigDefinition,
  type ConfigEntry,
  type ConfigTable,
} from "@naru/config";
import type { Scope } from "./goal-settings.ts";
import { everyGoalSetting, type Setting } from "./settings.ts";

/** The keys that brokers take. The lab does not import the broker, so they are handed in. */
export interface ServerKeys {
  readonly topic: Readonly<
    Record<string, ConfigDefinition & { readonly brokerKey: string | null }>
  >;
  readonly group: ConfigTable;
  readonly broker: ConfigTable;
}

/** Keys that say who an application is and where it runs; the lab has its own values for them. */
const IDENTITY = [
  /^(bootstrap\.servers|client\.id|group\.(instance\.)?id|transactional\.id|auto\.offset\.reset)$/,
  /^(ssl|sasl|security|spring|controller)\.|serializer$|^interceptor\.classes$/,
  /^((node|broker)\.id|process\.roles|(metadata\.)?log\.dirs?)$|listener/,
];

export function isIdentityKey(key: string): boolean {
  return IDENTITY.some((pattern) => pattern.test(key));
}

const count = {
  type: "int",
  default: null,
  valid: { kind: "range", min: 1 },
  importance: "high",
  state: "has-effect",
  doc: "Given when a topic is created.",
} as const satisfies ConfigDefinition;

/** Finds out who takes a key, and checks its value. */
export class SettingKeys {
  /** In the order in which a key without a scope is looked up. */
  readonly #tables: readonly (readonly [Scope, ConfigTable])[];
  /** A broker's default for topics is set on the topic, which works on every cluster. */
  readonly #topicKeys = new Map([
    ["default.replication.factor", "replication.factor"],
    ["num.partitions", "partitions"],
  ]);

  constructor({ topic, group, broker }: ServerKeys) {
    this.#tables = [
      ["producer", { ...commonConfigs, ...producerConfigs }],
      ["consumer", { ...commonConfigs, ...consumerConfigs }],
      ["topic", { ...topic, "replication.factor": count, partitions: count }],
      ["group", group],
      ["broker", broker],
    ];
    for (const [key, { brokerKey }] of Object.entries(topic)) {
      if (brokerKey !== null && brokerKey !== key) this.#topicKeys.set(brokerKey, key);
    }
  }

  /**
   * The settings that an entry stands for: two for a key of both clients, none for a key that is
   * unknown or has no effect in Naru's client. `topic/compression.type` names the scope. Throws a
   * ConfigError for a wrong value or a typo.
   */
  resolve({ key: written, value, source }: ConfigEntry): Setting[] {
    // Producers and topics both have compression.type, and only topics have these values.
    const implied = /^(producer|uncompressed)$/.test(value) ? "topic" : undefined;
    const [name = "", wanted = implied] = written.split("/").reverse();
    const key = wanted === "broker" ? name : (this.#topicKeys.get(name) ?? name);
    const tables = this.#tables.filter(([scope]) => wanted === undefined || scope === wanted);
    const found = tables
      .filter(([, table]) => Object.hasOwn(table, key))
      .filter(([scope], index) => index === 0 || scope === "consumer");
    const refuse = (problem: string): never => {
      throw new ConfigError([{ key, source, problem }]);
    };
    if (found.length === 0) {
      const isOfStreams = everyGoalSetting.some(
        (each) => each.scope === "streams" && each.key === key,
      );
      if (isOfStreams) return [{ scope: "streams", key, value }];
      const nearest = nearestKey(
        key,
        this.#tables.flatMap(([, table]) => Object.keys(table)),
      );
      if (nearest === undefined || nearest === key) return [];
      refuse(`${key} is not a configuration of Kafka. Did you mean ${nearest}?`);
    }
    return found.flatMap(([scope, table]) => {
      const definition = table[key]!;
      const isOfClient = scope === "producer" || scope === "consumer";
      if (isOfClient && definition.state !== "has-effect") return [];
      if (value === "" && scope === "topic" && definition !== count) return { scope, key, value };
      const { problem } = parseConfigValue(key, definition, value);
      if (problem !== undefined) refuse(problem);
      return { scope, key, value: normalized(key, value.trim()) };
    });
  }
}

function normalized(key: string, value: string): string {
  if (key === "acks" && value === "-1") return "all";
  return /^(true|false|all|consumer|classic)$/i.test(value) ? value.toLowerCase() : value;
}
