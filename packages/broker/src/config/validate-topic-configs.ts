import { notServed, parseConfigValue, type ConfigDefinition } from "@naru/config";
import { topicConfigs } from "./topic-configs.ts";

/** The topic key definitions as a map, for looking up names that may be unknown. */
export const topicConfigTable: ReadonlyMap<string, ConfigDefinition> = new Map(
  Object.entries(topicConfigs),
);

/** Undocumented topic keys that Kafka uses in its tests. A data directory may contain them. */
export const internalTopicConfigs: ReadonlyMap<string, ConfigDefinition> = new Map([
  [
    "internal.segment.bytes",
    {
      type: "int",
      default: null,
      importance: "low",
      state: "has-effect",
      doc: "Segments smaller than segment.bytes allows, for tests.",
    } satisfies ConfigDefinition,
  ],
]);

const definitions: ReadonlyMap<string, ConfigDefinition> = new Map([
  ...topicConfigTable,
  ...internalTopicConfigs,
]);

/** The keys in Kafka's definition order, which determines the first error that Kafka reports. */
export const validationOrder: readonly string[] = [
  "segment.bytes",
  "segment.ms",
  "segment.jitter.ms",
  "segment.index.bytes",
  "flush.messages",
  "flush.ms",
  "retention.bytes",
  "retention.ms",
  "max.message.bytes",
  "max.decompressed.message.bytes",
  "index.interval.bytes",
  "delete.retention.ms",
  "min.compaction.lag.ms",
  "max.compaction.lag.ms",
  "file.delete.delay.ms",
  "min.cleanable.dirty.ratio",
  "cleanup.policy",
  "unclean.leader.election.enable",
  "min.insync.replicas",
  "compression.type",
  "compression.gzip.level",
  "compression.lz4.level",
  "compression.zstd.level",
  "preallocate",
  "message.timestamp.type",
  "message.timestamp.before.max.ms",
  "message.timestamp.after.max.ms",
  "leader.replication.throttled.replicas",
  "follower.replication.throttled.replicas",
  "remote.storage.enable",
  "local.retention.ms",
  "local.retention.bytes",
  "remote.log.copy.disable",
  "remote.copy.lag.ms",
  "remote.copy.lag.bytes",
  "remote.log.delete.on.disable",
  "errors.deadletterqueue.group.enable",
  "internal.segment.bytes",
];

/**
 * Validates a topic's overrides and returns the errors, with Kafka's messages and in Kafka's order:
 * unknown names, then each value in `validationOrder`, then cross-key checks. A response contains
 * only the first error.
 *
 * Only keys in `changed` are rejected as unsupported, so a topic that already has an unsupported
 * value can still have its other keys altered.
 */
export function validateTopicConfigs(
  configs: ReadonlyMap<string, string | null>,
  changed: Iterable<string> = configs.keys(),
): readonly string[] {
  const withoutValue = [...configs].filter(([, text]) => text === null).map(([key]) => key);
  if (withoutValue.length > 0) {
    return [`Null value not supported for topic configs: ${withoutValue.join(",")}`];
  }

  const changedKeys = new Set(changed);
  const unknown = [...configs.keys()].filter((key) => !definitions.has(key));
  const errors = unknown.map((key) => `Unknown topic config name: ${key}`);

  const numbers = new Map<string, bigint>();
  const unsupportedErrors: string[] = [];
  for (const key of validationOrder) {
    const definition = definitions.get(key);
    const text = configs.get(key);
    if (definition === undefined || text === undefined || text === null) continue;

    const parsed = parseConfigValue(key, definition, text);
    if (parsed.problem !== undefined) {
      errors.push(parsed.problem);
      continue;
    }
    if (definition.type === "long") numbers.set(key, BigInt(parsed.text));

    const unsupported = changedKeys.has(key)
      ? unsupportedError(key, definition, parsed.text)
      : undefined;
    if (unsupported !== undefined) unsupportedErrors.push(unsupported);
  }

  const conflict = compactionLagConflict(numbers);
  return conflict === undefined
    ? [...errors, ...unsupportedErrors]
    : [...errors, conflict, ...unsupportedErrors];
}

function unsupportedError(
  key: string,
  definition: ConfigDefinition,
  text: string,
): string | undefined {
  if (key === "remote.storage.enable" && text === "true") {
    // The message of a Kafka broker without remote storage.
    return "Tiered Storage functionality is disabled in the broker. Topic cannot be configured with remote log storage.";
  }
  return notServed(key, definition, text);
}

function compactionLagConflict(numbers: ReadonlyMap<string, bigint>): string | undefined {
  const [minKey, maxKey] = ["min.compaction.lag.ms", "max.compaction.lag.ms"] as const;
  const min = numbers.get(minKey) ?? BigInt(topicConfigs[minKey].default);
  const max = numbers.get(maxKey) ?? BigInt(topicConfigs[maxKey].default);
  if (min <= max) return undefined;
  return `conflict topic config setting ${minKey} (${min}) > ${maxKey} (${max})`;
}
