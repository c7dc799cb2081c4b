import { camelCase, ConfigError, readOptions, type ConfigValues } from "@naru/config";
import type { Logger } from "@naru/runtime";
import { checkedBatchLimit } from "../consumer/consumer-settings.ts";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import type { ShareConsumerKeyOptions } from "../generated/options.ts";
import { connectionHint } from "../options/option-hints.ts";
import { shareConsumerConfigs } from "../options/share-consumer-configs.ts";
import type { Topic } from "../serdes/topic.ts";

/** Kafka's share consumer configuration keys in camel case, plus the topics to consume. */
export interface ShareConsumerOptions<
  T extends string | Topic = string,
> extends ShareConsumerKeyOptions {
  /** The share group to join. It cannot have the id of a consumer group. */
  readonly groupId: string;
  /** Topics to subscribe to, as names or typed topics. */
  readonly topics: readonly T[];
  /** Maximum size of one record batch after decompression. Default: 67,108,864 (64 MiB). */
  readonly maxDecompressedBatchBytes?: number | undefined;
  /** Called with all assigned partitions, after joining the group and after each change. */
  readonly onAssignment?: ((partitions: readonly TopicPartition[]) => void) | undefined;
}

/** The options of a share consumer, with defaults applied. */
export interface ShareSettings extends ConfigValues<typeof shareConsumerConfigs> {
  readonly groupId: string;
  readonly maxDecompressedBatchBytes: number;
  /** Whether the application has set `shareAcknowledgementMode`. */
  readonly isModeExplicit: boolean;
  readonly listenerLogger?: Logger | undefined;
}

const SOURCE = "share consumer options";
const NO_OFFSETS = "A share group acknowledges records instead of committing offsets.";
const BROKER_ASSIGNS = "The group coordinator assigns the partitions.";
const NO_OWNERSHIP = "Members of a share group do not own partitions. Use onAssignment.";

/** Options of a consumer that a share consumer rejects, with the reason or the alternative. */
const consumerOnlyOptions = {
  sessionTimeoutMs: "Set share.session.timeout.ms in the group's configuration.",
  heartbeatIntervalMs: "Set share.heartbeat.interval.ms in the group's configuration.",
  enableAutoCommit: NO_OFFSETS,
  autoCommitIntervalMs: NO_OFFSETS,
  groupInstanceId: "Share groups have no static membership.",
  groupProtocol: "Share groups have only one protocol.",
  partitionAssignmentStrategy: BROKER_ASSIGNS,
  groupRemoteAssignor: BROKER_ASSIGNS,
  pauseWithoutSession: "Members of a share group do not own partitions.",
  maxPollIntervalMs: "Limit the processing time with maxLockRenewalMs.",
  maxPartitionFetchBytes: "Set fetchMaxBytes or maxPollRecords.",
  onPartitionsAssigned: NO_OWNERSHIP,
  onPartitionsRevoked: NO_OWNERSHIP,
  onPartitionsLost: NO_OWNERSHIP,
} as const;

/** Applies the defaults. Throws a ConfigError that names the invalid options. */
export function shareSettings(options: ShareConsumerOptions<string | Topic>): ShareSettings {
  const { topics, onAssignment: _, maxDecompressedBatchBytes, ...keys } = options;
  const problems = Object.entries(consumerOnlyOptions)
    .filter(([key]) => Reflect.get(keys, key) !== undefined)
    .map(([key, reason]) => ({
      key,
      problem: `${key} does not apply to a share group. ${reason}`,
    }));

  if (typeof keys.groupId !== "string" || keys.groupId.trim() === "") {
    problems.push({ key: "groupId", problem: "groupId is required. Name the share group." });
  }
  if (!Array.isArray(topics) || topics.length === 0) {
    const problem = 'topics must be a list such as ["jobs"]. Share groups do not support patterns.';
    problems.push({ key: "topics", problem });
  }
  if (problems.length > 0)
    throw new ConfigError(problems.map((each) => ({ ...each, source: SOURCE })));

  return {
    ...readOptions(shareConsumerConfigs, keys, { place: SOURCE, hintFor: shareOptionHint }).values,
    groupId: keys.groupId,
    isModeExplicit: keys.shareAcknowledgementMode !== undefined,
    maxDecompressedBatchBytes: checkedBatchLimit(maxDecompressedBatchBytes),
  };
}

function shareOptionHint(name: string): string | undefined {
  if (name !== "fromBeginning") return connectionHint(name);
  return 'Use autoOffsetReset: "earliest" or "latest".';
}

/** Returns the consumer defaults of a `Kafka` that also apply to its share consumers. */
export function shareDefaults(defaults: object = {}): object {
  const names = new Set<string>(Object.keys(shareConsumerConfigs).map(camelCase));
  names.delete("groupId");
  // A share group has no committed offset whose absence could be an error.
  if (Reflect.get(defaults, "autoOffsetReset") === "none") names.delete("autoOffsetReset");
  return Object.fromEntries(Object.entries(defaults).filter(([name]) => names.has(name)));
}
