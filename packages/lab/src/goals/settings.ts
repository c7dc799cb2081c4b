import { goals, goalSettings, scopes, type GoalSetting, type Scope } from "./goal-settings.ts";

/** A Kafka configuration key and its value. An empty value selects the cluster's default. */
export type Setting = Pick<GoalSetting, "scope" | "key" | "value">;

/** Values by scope and key. `replication.factor` and `partitions` are treated as topic keys. */
export type Settings = Readonly<Record<Scope, Readonly<Record<string, string>>>>;

/** The settings of all goals. */
export const everyGoalSetting = goals.flatMap((goal): readonly GoalSetting[] => goalSettings[goal]);

/**
 * Kafka's defaults are set explicitly, because Naru's producer adapts `linger.ms` and `batch.size`
 * when they are unset, and a cluster may have different topic defaults.
 */
const kafkaDefaults: readonly Setting[] = [
  ...everyGoalSetting
    .filter(({ scope }) => scope === "producer" || scope === "consumer" || scope === "topic")
    .map(({ scope, key, default: value }) => ({ scope, key, value })),
  { scope: "topic", key: "replication.factor", value: 3 },
  { scope: "topic", key: "partitions", value: 12 },
];

/** Applies each layer in order on top of Kafka's defaults, with 3 replicas and 12 partitions. */
export function layeredSettings(...layers: readonly (readonly Setting[])[]): Settings {
  const settings = byScope([...kafkaDefaults, ...layers.flat()]);
  // As in the Java producer, a conflicting setting disables idempotence. If idempotence is set in
  // the same or a later layer, it stays enabled and the client rejects the combination.
  const idempotenceLayer = layers.findLastIndex((layer) =>
    layer.some(({ key }) => key === IDEMPOTENCE),
  );
  const disablingLayer = layers.findLastIndex((layer) => layer.some(disablesIdempotence));
  if (disablingLayer > idempotenceLayer && listSettings(settings).some(disablesIdempotence)) {
    settings.producer[IDEMPOTENCE] = "false";
  }
  if (settings.consumer["group.protocol"] === "consumer") {
    // With the KIP-848 protocol these are group settings, and the client rejects them.
    delete settings.consumer["session.timeout.ms"];
    delete settings.consumer["heartbeat.interval.ms"];
  }
  return settings;
}

const IDEMPOTENCE = "enable.idempotence";

/** Returns whether a key is a goal's setting for Kafka Streams. */
export function isStreamsKey(key: string): boolean {
  return everyGoalSetting.some((each) => each.scope === "streams" && each.key === key);
}

/** Returns whether this setting is incompatible with an idempotent producer. */
function disablesIdempotence({ key, value }: Setting): boolean {
  return (key === "acks" && value !== "all") || (key === "retries" && Number(value) === 0);
}

/** Groups settings by scope. If a key is set twice, the last value wins. */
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
