import { goals, goalSettings, scopes, type GoalSetting, type Scope } from "./goal-settings.ts";

/** One value for one of Kafka's keys. An empty value leaves the key to the cluster. */
export interface Setting extends Pick<GoalSetting, "scope" | "key" | "value"> {
  /** The user's framework sets it unasked. */
  readonly isImplied?: boolean;
}

/** Values by scope and key. `replication.factor` and `partitions` count as keys of the topic. */
export type Settings = Readonly<Record<Scope, Readonly<Record<string, string>>>>;

/** The settings of all goals. */
export const everyGoalSetting = goals.flatMap((goal): readonly GoalSetting[] => goalSettings[goal]);

/**
 * Kafka's defaults are spelled out. Naru's producer adapts `linger.ms` and `batch.size` unless they
 * are set, and a cluster may have other defaults for topics.
 */
const kafkaDefaults: readonly Setting[] = [
  ...everyGoalSetting
    .filter(({ scope }) => scope === "producer" || scope === "consumer" || scope === "topic")
    .map(({ scope, key, default: value }) => ({ scope, key, value })),
  { scope: "topic", key: "replication.factor", value: 3 },
  { scope: "topic", key: "partitions", value: 12 },
];

/** Kafka's defaults with 3 replicas and 12 partitions, and on top of them each layer in turn. */
export function layeredSettings(...layers: readonly (readonly Setting[])[]): Settings {
  const settings = byScope([...kafkaDefaults, ...layers.flat()]);
  // As in Java's producer, idempotence gives way unless it is asked for together with its obstacle.
  // Then it stays, and the client refuses the two.
  const askedAt = layers.findLastIndex((layer) => layer.some(({ key }) => key === IDEMPOTENCE));
  const endedAt = layers.findLastIndex((layer) => layer.some(endsIdempotence));
  if (endedAt > askedAt && listSettings(settings).some(endsIdempotence)) {
    settings.producer[IDEMPOTENCE] = "false";
  }
  if (settings.consumer["group.protocol"] === "consumer") {
    // With KIP-848 these belong to the group, and the client refuses them.
    delete settings.consumer["session.timeout.ms"];
    delete settings.consumer["heartbeat.interval.ms"];
  }
  return settings;
}

const IDEMPOTENCE = "enable.idempotence";

/** Whether a producer with this setting cannot be idempotent. */
export function endsIdempotence({ key, value }: Setting): boolean {
  return (key === "acks" && value !== "all") || (key === "retries" && Number(value) === 0);
}

/** Of a key that is set twice the last value counts. */
export function byScope(list: readonly Setting[]): Record<Scope, Record<string, string>> {
  const settings: Record<Scope, Record<string, string>> = {
    producer: {},
    consumer: {},
    topic: {},
    broker: {},
    group: {},
    streams: {},
  };
  for (const { scope, key, value } of list) {
    if (value === "") delete settings[scope][key];
    else settings[scope][key] = String(value);
  }
  return settings;
}

export function listSettings(settings: Settings): Setting[] {
  return scopes.flatMap((scope) =>
    Object.entries(settings[scope]).map(([key, value]) => ({ scope, key, value })),
  );
}

export function partitionCountOf({ topic }: Settings): number {
  return Number(topic["partitions"]);
}

export function replicaCountOf({ topic }: Settings): number {
  return Number(topic["replication.factor"]);
}
